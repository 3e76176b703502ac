package io.starling.events.consumer.running;

import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Backlog;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Missed;
import io.starling.events.consumer.progress.Report;
import io.starling.router.loop.GuardedWork;
import io.starling.router.port.RemoteRoutes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Takes a {@link Census} of each consumer that this node owns, one after the other. It pauses
 * between rounds, so that counting takes at most a fifth of one thread. A consumer with nothing to
 * count leaves the rounds until it changes.
 *
 * <p>Threads: has its own thread, and reads and updates consumers on theirs.
 */
final class CensusRounds implements AutoCloseable {

  private static final Duration PAUSE_MIN = Duration.ofSeconds(1);
  private static final Duration PAUSE_MAX = Duration.ofMinutes(1);
  private static final int PAUSE_PER_WORK = 4;
  private static final Duration LETTER_SEARCH_INTERVAL = Duration.ofMinutes(1);

  private final Consumers consumers;
  private final Executor consumerThread;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("consumers-census").factory());

  private final GuardedWork rounds = new GuardedWork("consumers-census", thread::isShutdown);

  private final class Counter {
    private final Census census = new Census(consumers.source());
    private final CensusRest rest = new CensusRest();

    /** The revision of the dead-letter history at the last search for late dead letters. */
    private OptionalLong lettersRevision = OptionalLong.empty();
  }

  private final Set<DurableConsumer> candidates = ConcurrentHashMap.newKeySet();
  private final Map<DurableConsumer, Counter> counters = new HashMap<>();
  private long letterSearchNanos = System.nanoTime();

  CensusRounds(Consumers consumers, Executor consumerThread) {
    this.consumers = consumers;
    this.consumerThread = consumerThread;
  }

  void start() {
    scheduleAfter(PAUSE_MIN.toNanos());
  }

  /** Includes a consumer in the next round. Call it after each change, from any thread. */
  void consider(DurableConsumer consumer) {
    candidates.add(consumer);
  }

  private void scheduleAfter(long nanos) {
    if (!thread.isShutdown()) {
      Future<?> _ = thread.schedule(this::round, nanos, TimeUnit.NANOSECONDS);
    }
  }

  private void round() {
    long start = System.nanoTime();
    rounds.attempt(
        () -> {
          if (start - letterSearchNanos >= LETTER_SEARCH_INTERVAL.toNanos()) {
            letterSearchNanos = start;
            considerLateLetters();
          }
          List.copyOf(candidates).forEach(this::visit);
        });
    long pause = PAUSE_PER_WORK * (System.nanoTime() - start);
    scheduleAfter(Math.clamp(pause, PAUSE_MIN.toNanos(), PAUSE_MAX.toNanos()));
  }

  private void visit(DurableConsumer consumer) {
    candidates.remove(consumer); // Before the checks, so that a concurrent change adds it again.
    if (thread.isShutdown() || !isOurs(consumer) || !needsCount(consumer)) {
      counters.remove(consumer);
      return;
    }
    boolean isSettled = false;
    try {
      isSettled = take(consumer, counters.computeIfAbsent(consumer, _ -> new Counter()));
    } finally {
      if (!isSettled) {
        candidates.add(consumer);
      }
    }
  }

  /**
   * Dead letters from a node that was unreachable arrive without a change of their consumer. So a
   * consumer that has left the rounds searches again if its dead-letter history has changed.
   */
  private void considerLateLetters() {
    Map<Scan.Target, OptionalLong> revisions = new HashMap<>();
    counters.forEach(
        (consumer, counter) -> {
          Definition definition = consumer.definition();
          if (definition == null
              || definition.document().deadLetter() == null
              || candidates.contains(consumer)) {
            return;
          }
          OptionalLong revision =
              revisions.computeIfAbsent(
                  Scan.Target.deadLettersOf(definition, consumers.source()), this::revision);
          if (revision.isEmpty() || !revision.equals(counter.lettersRevision)) {
            counter.lettersRevision = revision;
            counter.census.scanLettersNext();
            candidates.add(consumer);
          }
        });
  }

  /** A deleted consumer can keep its last lease, because the scheduler no longer updates it. */
  private static boolean isOurs(DurableConsumer consumer) {
    return consumer.definition() != null && consumer.local().isOwned();
  }

  private static boolean needsCount(DurableConsumer consumer) {
    Dispatch dispatch = consumer.local().dispatch();
    Report saved = consumer.latest();
    return dispatch == null
        || !dispatch.isCaughtUp()
        || saved == null
        || saved.letters() != null
        || !saved.acknowledged().open().isEmpty()
        || !saved.backlog().equals(Backlog.NONE);
  }

  /** Returns whether the consumer has no waiting events and no dead letters, which could expire. */
  private boolean take(DurableConsumer consumer, Counter counter) {
    LocalConsumer local = consumer.local();
    Census.Input input = CompletableFuture.supplyAsync(local::censusInput, consumerThread).join();
    if (input == null || !isDue(input, counter.rest)) {
      return false;
    }
    Census.Count count = counter.census.count(input);
    Census.LetterCount letters = counter.census.countLetters(input);
    boolean isComplete = count.isComplete() && (letters == null || letters.isComplete());
    counter.rest.counted(isComplete, System.nanoTime());
    Runnable apply =
        () -> {
          Definition definition = input.definition();
          long lost = local.counted(input, count.backlog(), count.lost());
          consumers.lostAhead(definition.subject(), lost, count.lost() - lost);
          Letters current = letters == null ? null : consumer.letters(definition);
          if (letters != null && current != null) {
            local.foundLetters(letters.letters());
            consumers.lost(definition.subject(), Missed.DEAD_LETTER_EXPIRED, letters.lost());
          }
          if (local.differsFromSaved()) {
            consumers.scheduler().save(consumer);
          }
        };
    CompletableFuture.runAsync(apply, consumerThread).join();
    boolean hasLetters = letters != null && !letters.letters().dead().open().isEmpty();
    return isComplete && input.reader().isFinished() && !hasLetters;
  }

  private boolean isDue(Census.Input input, CensusRest rest) {
    int nodes = consumers.clusterSize();
    if (RemoteRoutes.isSmallCluster(nodes - 1)) {
      return true;
    }
    List<OptionalLong> revisions = new ArrayList<>();
    revisions.add(revision(Scan.Target.topicOf(input.definition(), consumers.source())));
    if (input.definition().document().deadLetter() != null) {
      revisions.add(revision(Scan.Target.deadLettersOf(input.definition(), consumers.source())));
    }
    return rest.isDue(input, revisions, nodes, System.nanoTime());
  }

  /** Returns an empty revision if the loop does not answer in time. */
  private OptionalLong revision(Scan.Target target) {
    CompletableFuture<OptionalLong> revision = new CompletableFuture<>();
    consumers
        .router()
        .client()
        .historyRevision(target.realm(), target.match(), target.topic(), revision::complete);
    return revision
        .completeOnTimeout(OptionalLong.empty(), PAUSE_MIN.toNanos(), TimeUnit.NANOSECONDS)
        .join();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
