package io.starling.kit.log;

import io.starling.router.port.RemoteNode;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to get stored entries onto enough other nodes. For each range, it asks how far the
 * nodes have it, skips what enough nodes have, sends one page, and asks again. A node that refuses
 * entries, for example because its disk is full, is skipped.
 *
 * <p>Threads: its steps run one after another in {@link LogScheduler#maintain}, and none of them
 * waits for another node.
 */
final class RepairPass {

  /** Lists what to replicate. */
  @FunctionalInterface
  interface Source {
    List<LogRange> ranges() throws IOException;
  }

  /** How far a node has a sequence without a gap, from the number that it was asked for. */
  private record Answer(RemoteNode node, long last) {

    boolean has(long number) {
      return last >= number || last == ReplicationBatch.OWNED;
    }
  }

  private final LogContext context;
  private final Executor steps;
  private final List<RemoteNode> others;
  private final KnownHolders holders;
  private final int wanted;

  /** Null for a hand-over, after which this node no longer stores the entries. */
  private final @Nullable Runnable onShortage;

  /** The names of the nodes that have refused. They get no more entries in this pass. */
  private final Set<String> refusing = new TreeSet<>();

  /** The sequences that their origins still write. */
  private final Set<Long> leftToOrigin = new TreeSet<>();

  private boolean isComplete = true;

  private RepairPass(
      LogContext context,
      List<RemoteNode> others,
      KnownHolders holders,
      int wanted,
      @Nullable Runnable onShortage) {
    this.context = context;
    this.steps = context.scheduler()::maintain;
    this.others = others;
    this.holders = holders;
    this.wanted = wanted;
    this.onShortage = onShortage;
  }

  /**
   * Returns a pass that leaves a sequence to its origin, if the origin still writes it.
   *
   * @param wanted how many of the other nodes need each entry
   * @param onShortage runs when entries turn out to have too few replicas
   */
  static RepairPass ofRepair(
      LogContext context,
      List<RemoteNode> others,
      KnownHolders holders,
      int wanted,
      Runnable onShortage) {
    return new RepairPass(context, others, holders, wanted, onShortage);
  }

  /** Returns a pass for a node that leaves. The origin of a sequence counts as one replica. */
  static RepairPass ofHandOver(
      LogContext context, List<RemoteNode> others, KnownHolders holders, int wanted) {
    return new RepairPass(context, others, holders, wanted, null);
  }

  /** Gets entries onto enough other nodes, or onto as many as accept them. */
  CompletableFuture<?> replicate(Source source) {
    CompletableFuture<?> all = CompletableFuture.completedFuture(null);
    try {
      for (LogRange range : source.ranges()) {
        all = all.thenComposeAsync(_ -> replicate(range), steps);
      }
    } catch (IOException | RuntimeException failure) {
      return CompletableFuture.failedFuture(failure);
    }
    return all;
  }

  boolean hasLeftToOrigin(long sequence) {
    return leftToOrigin.contains(sequence);
  }

  /** Throws if some entries are still on too few nodes. */
  void requireComplete() {
    if (!isComplete) {
      String names = String.join(", ", refusing);
      throw new CompletionException(
          new IOException("these nodes are full, busy or unreachable: " + names));
    }
  }

  private CompletableFuture<?> replicate(LogRange rest) {
    LocalLog log = rest.log();
    if (rest.first() > rest.last()) {
      return CompletableFuture.completedFuture(null);
    }
    return ask(log.sequence(), rest.first())
        .thenCompose(answers -> advance(rest, answers))
        .thenApply(next -> Math.max(next, log.oldest())) // Entries may have expired since.
        .thenComposeAsync(next -> replicate(new LogRange(log, next, rest.last())), steps);
  }

  /** Returns the number at which to continue. */
  private CompletableFuture<Long> advance(LogRange rest, List<Answer> answers) {
    if (isLeftToOrigin(answers)) {
      leftToOrigin.add(rest.log().sequence());
      return compareWithOrigin(rest, answers).thenApply(_ -> rest.last() + 1);
    }
    List<Long> ends =
        answers.stream()
            .map(answer -> answer.last == ReplicationBatch.OWNED ? rest.last() : answer.last)
            .filter(last -> last >= rest.first())
            .sorted(Comparator.reverseOrder())
            .toList();
    if (ends.size() >= wanted) {
      return CompletableFuture.completedFuture(ends.get(wanted - 1) + 1);
    }
    if (onShortage != null) {
      onShortage.run();
    }
    List<Answer> targets =
        ReplicaPlacement.spreadOverZones(answers, Answer::node, onShortage != null);
    long skipped =
        (ends.isEmpty() ? rest.last() : ends.getLast()) + 1; // Holders may lack the rest.
    return sendPage(rest, targets.iterator()).thenApply(isSent -> isSent ? rest.first() : skipped);
  }

  /**
   * Shows the origin the end of a repaired replica, which it never compares by itself. An origin
   * that has reused the number ends its sequence, and the next pass replicates the entries.
   */
  private CompletableFuture<?> compareWithOrigin(LogRange rest, List<Answer> answers) {
    LocalLog log = rest.log();
    if (!context.local().repairsOf(log.sequence()).contains(log)) {
      return CompletableFuture.completedFuture(null);
    }
    RemoteNode origin =
        answers.stream()
            .filter(it -> it.last == ReplicationBatch.OWNED)
            .findAny()
            .orElseThrow()
            .node;
    try {
      return send(
              origin, ReplicationBatch.ofRepair(log.sequence(), rest.last(), log.only(rest.last())))
          .thenAcceptAsync(
              answer -> {
                if (answer.last != ReplicationBatch.OWNED) {
                  refusing.add(origin.name());
                  isComplete = false;
                }
              },
              steps);
    } catch (IOException unreadable) {
      return CompletableFuture.failedFuture(unreadable);
    }
  }

  private boolean isLeftToOrigin(List<Answer> answers) {
    return onShortage != null && answers.stream().anyMatch(it -> it.last == ReplicationBatch.OWNED);
  }

  /** Sends one page to the first node that lacks it. Returns false if every such node refuses. */
  private CompletableFuture<Boolean> sendPage(LogRange rest, Iterator<Answer> targets) {
    while (targets.hasNext()) {
      Answer target = targets.next();
      String name = target.node.name();
      if (target.has(rest.first())) {
        continue;
      }
      if (target.last != LogNetwork.REFUSED && !refusing.contains(name)) {
        return sendPage(rest, target.node)
            .thenComposeAsync(
                isSent -> {
                  if (isSent) {
                    return CompletableFuture.completedFuture(true);
                  }
                  refusing.add(name);
                  return sendPage(rest, targets);
                },
                steps);
      }
      refusing.add(name);
    }
    isComplete = false;
    return CompletableFuture.completedFuture(false);
  }

  private CompletableFuture<Boolean> sendPage(LogRange rest, RemoteNode to) {
    long first = rest.first();
    try {
      List<JournalEntry> page =
          rest.log().page(first).stream().limit(rest.last() - first + 1).toList();
      long throttled =
          onShortage == null ? 0 : page.stream().mapToLong(it -> it.bytes().length).sum();
      return first < rest.log().oldest()
          ? CompletableFuture.completedFuture(true)
          : send(to, batchOf(rest.log(), first, page))
              .thenCombine(context.host().throttle(throttled), (answer, _) -> answer.last >= first);
    } catch (IOException unreadable) {
      return CompletableFuture.failedFuture(unreadable);
    }
  }

  private ReplicationBatch batchOf(LocalLog log, long first, List<JournalEntry> page)
      throws IOException {
    boolean hasEarlier =
        log.startsLateAt(first)
            || log.firstUnexpired(context.local().expiredBeforeMillis()) < first;
    return hasEarlier
        ? ReplicationBatch.ofLaterRepair(log.sequence(), first, page)
        : ReplicationBatch.ofRepair(log.sequence(), first, page);
  }

  /** Asks the known holders of an entry, and then all other nodes unless enough holders have it. */
  private CompletableFuture<List<Answer>> ask(long sequence, long number) {
    ReplicationBatch question = ReplicationBatch.ofRepair(sequence, number, List.of());
    Map<Boolean, List<RemoteNode>> isKnown =
        others.stream().collect(Collectors.partitioningBy(it -> holders.contains(sequence, it)));
    List<Answer> answers = new ArrayList<>();
    return ask(isKnown.getOrDefault(true, List.of()), question, answers)
        .thenCompose(
            _ -> {
              long found = answers.stream().filter(answer -> answer.has(number)).count();
              boolean isEnough = found >= wanted || isLeftToOrigin(answers);
              return ask(
                  isEnough ? List.of() : isKnown.getOrDefault(false, List.of()), question, answers);
            })
        .thenApplyAsync(_ -> ranked(answers, sequence, number), steps);
  }

  private CompletableFuture<?> ask(
      List<RemoteNode> nodes, ReplicationBatch question, List<Answer> answers) {
    List<CompletableFuture<Answer>> asked = nodes.stream().map(it -> send(it, question)).toList();
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenRunAsync(() -> asked.forEach(answer -> answers.add(answer.resultNow())), steps);
  }

  /** Remembers the holders, and puts the nodes that have the most entries first. */
  private List<Answer> ranked(List<Answer> answers, long sequence, long number) {
    answers.stream()
        .filter(answer -> answer.has(number))
        .forEach(answer -> holders.add(sequence, answer.node.name()));
    answers.sort(
        Comparator.comparingLong(Answer::last)
            .reversed()
            .thenComparingInt(answer -> ReplicaPlacement.rank(answer.node, sequence)));
    return answers;
  }

  private CompletableFuture<Answer> send(RemoteNode to, ReplicationBatch batch) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    context.send(to, batch.encode(), last -> answer.complete(new Answer(to, last)));
    return context.scheduler().withTimeout(answer, Duration.ofMinutes(1));
  }
}
