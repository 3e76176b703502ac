package io.starling.events;

import io.starling.events.Repair.Stretch;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.port.RemoteNode;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * One attempt to get stored events onto enough other nodes. A node that refuses events, for example
 * because its disk is full, is skipped, and the other nodes get them.
 *
 * <p>Threads: belongs to one thread, which waits for the disk and for other nodes.
 */
final class RepairPass {

  /** Nodes answer much sooner, or the link does for them. */
  private static final long ANSWER_MINUTES = 1;

  /** How far a node has a sequence without a gap, from the number on that it was asked for. */
  private record Answer(RemoteNode node, long last) {
    boolean has(long number) {
      return last >= number || last == Repair.OWNED;
    }
  }

  private final Copying.Nodes nodes;
  private final List<RemoteNode> others;
  private final KnownHolders holders;
  private final int wanted;
  private final boolean trustsOwner;
  private final Runnable onShortage;

  /** The names of the nodes that have refused. They get no more events in this pass. */
  private final Set<String> refusing = new TreeSet<>();

  private boolean isComplete = true;

  private RepairPass(
      Copying.Nodes nodes,
      List<RemoteNode> others,
      KnownHolders holders,
      int wanted,
      boolean trustsOwner,
      Runnable onShortage) {
    this.nodes = nodes;
    this.others = others;
    this.holders = holders;
    this.wanted = wanted;
    this.trustsOwner = trustsOwner;
    this.onShortage = onShortage;
  }

  /**
   * Returns a pass that leaves a sequence to its owner, if the owner still writes it.
   *
   * @param wanted how many of the other nodes need each event; at least 1
   * @param onShortage runs when events turn out to have too few replicas
   */
  static RepairPass ofRepair(
      Copying.Nodes nodes,
      List<RemoteNode> others,
      KnownHolders holders,
      int wanted,
      Runnable onShortage) {
    return new RepairPass(nodes, others, holders, wanted, true, onShortage);
  }

  /** Returns a pass for a node that leaves. The owner of a sequence counts as one replica. */
  static RepairPass ofHandOver(
      Copying.Nodes nodes, List<RemoteNode> others, KnownHolders holders, int wanted) {
    return new RepairPass(nodes, others, holders, wanted, false, () -> {});
  }

  /** Gets these events onto enough other nodes, or onto as many as accept them. */
  void replicate(Stretch events) throws IOException {
    EventLog log = events.log();
    long next = events.first();
    while (next <= events.last()) {
      List<Answer> answers = ask(log.sequence(), next);
      if (isLeftToOwner(answers)) {
        return;
      }
      long first = next;
      List<Long> ends =
          answers.stream()
              .map(answer -> answer.last == Repair.OWNED ? events.last() : answer.last)
              .filter(last -> last >= first)
              .sorted(Comparator.reverseOrder())
              .toList();
      if (ends.size() >= wanted) {
        next = ends.get(wanted - 1) + 1;
      } else if (!send(log, first, events.last(), answers)) {
        isComplete = false;
        next = (ends.isEmpty() ? events.last() : ends.getLast()) + 1; // Holders may lack the rest.
      }
      next = Math.max(next, log.oldest()); // The oldest events may have expired since.
    }
  }

  /** Throws if some events are still on too few nodes. */
  void requireComplete() throws IOException {
    if (!isComplete) {
      throw new IOException(
          "these nodes are full, busy or unreachable: " + String.join(", ", refusing));
    }
  }

  private boolean isLeftToOwner(List<Answer> answers) {
    return trustsOwner && answers.stream().anyMatch(answer -> answer.last == Repair.OWNED);
  }

  /**
   * Asks the known holders of an event, and then all other nodes unless enough holders have it.
   * Each sequence prefers other nodes in the order of the answers.
   */
  private List<Answer> ask(long sequence, long number) {
    CopyPage question = CopyPage.ofRepair(sequence, number, List.of());
    List<RemoteNode> known =
        others.stream().filter(node -> holders.contains(sequence, node)).toList();
    List<Answer> answers = new ArrayList<>(ask(known, question));
    long found = answers.stream().filter(answer -> answer.has(number)).count();
    if (found < wanted && !isLeftToOwner(answers)) {
      answers.addAll(ask(others.stream().filter(node -> !known.contains(node)).toList(), question));
    }
    answers.stream()
        .filter(answer -> answer.has(number))
        .forEach(answer -> holders.add(sequence, answer.node.name()));
    answers.sort(
        Comparator.comparingLong(Answer::last)
            .reversed()
            .thenComparingInt(answer -> Copying.rank(answer.node, sequence)));
    return answers;
  }

  private List<Answer> ask(List<RemoteNode> asked, CopyPage question) {
    List<CompletableFuture<Answer>> answers =
        asked.stream().map(node -> send(node, question)).toList();
    return answers.stream().map(CompletableFuture::join).toList();
  }

  /** Sends one page to a node that lacks it. Returns false if every such node refuses. */
  private boolean send(EventLog log, long first, long last, List<Answer> answers)
      throws IOException {
    onShortage.run();
    for (Answer answer : ZoneSpread.order(answers, Answer::node, trustsOwner)) {
      if (answer.has(first)) {
        continue;
      }
      if (answer.last != HistoryStorage.REFUSED && !refusing.contains(answer.node.name())) {
        List<JournalEntry> events = log.page(first).stream().limit(last - first + 1).toList();
        CopyPage page = CopyPage.ofRepair(log.sequence(), first, events);
        if (first < log.oldest() || send(answer.node, page).join().last >= first) {
          return true;
        }
      }
      refusing.add(answer.node.name());
    }
    return false;
  }

  private CompletableFuture<Answer> send(RemoteNode to, CopyPage page) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    nodes.send(to, page.write(), last -> answer.complete(new Answer(to, last)));
    return answer.orTimeout(ANSWER_MINUTES, TimeUnit.MINUTES);
  }
}
