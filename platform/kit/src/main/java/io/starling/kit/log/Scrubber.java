package io.starling.kit.log;

import io.starling.kit.log.Ranges.Range;
import io.starling.router.port.RemoteNode;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the damaged entries of one log, and replaces them from other nodes.
 *
 * <p>Readers report damage to their log. A scrub reads all logs after the start and once a day, so
 * damage in entries that no client reads is found too. This node then asks its peers for the
 * damaged ranges. A peer that has them sends them to all nodes, because a batch does not name its
 * sender. Nodes with that damage store them in a small log of their own, and the damaged file stays
 * as is.
 *
 * <p>Threads: one thread at a time calls {@link #step}; the other methods are safe for all. All but
 * {@link #damagedEntries} wait for the disk.
 */
final class Scrubber {

  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

  private static final long SCRUB_NANOS = TimeUnit.DAYS.toNanos(1);

  /** The limit of the exponential backoff between unanswered requests, in steps. */
  private static final int PAUSE_MAX = 32;

  /** Maximum number of ranges requested in one step. */
  private static final int REQUESTS_MAX = 16;

  private final LogContext context;

  private final Deque<LogRange> unscrubbed = new ArrayDeque<>();
  private long nextScrub;
  private int pause;
  private int stepsToWait;
  private volatile long damagedEntries;

  Scrubber(LogContext context) {
    this.context = context;
    this.nextScrub = context.scheduler().nanoTime();
  }

  /** Returns the number of damaged entries that have no replacement on this node. */
  long damagedEntries() {
    return damagedEntries;
  }

  /**
   * Continues the scrub, requests replacements, and indexes segments that have become full.
   *
   * @param bytes about how much the scrub may read
   * @return how much of that is left
   */
  long step(long bytes) {
    try {
      List<LocalLog> logs = context.local().all();
      long left = scrub(logs, bytes);
      requestReplacements(logs);
      for (LocalLog log : logs) {
        log.indexNext();
      }
      return left;
    } catch (IOException | RuntimeException failure) { // Writers and readers report a bad disk.
      context
          .named(LOG.atDebug())
          .setCause(failure)
          .log("the periodic check of a durable history for damaged events failed");
      return bytes;
    }
  }

  private long scrub(List<LocalLog> logs, long bytes) throws IOException {
    if (unscrubbed.isEmpty() && context.scheduler().nanoTime() - nextScrub >= 0) {
      nextScrub = context.scheduler().nanoTime() + SCRUB_NANOS;
      logs.forEach(log -> unscrubbed.add(new LogRange(log, log.oldest(), log.latest())));
    }
    long left = bytes;
    while (left > 0 && !unscrubbed.isEmpty()) {
      LogRange rest = unscrubbed.removeFirst();
      LocalLog log = rest.log();
      long first = Math.max(rest.first(), log.oldest());
      List<JournalEntry> entries =
          first <= rest.last() && logs.contains(log) ? log.page(first) : List.of();
      if (!entries.isEmpty()) {
        unscrubbed.addFirst(new LogRange(log, first + entries.size(), rest.last()));
        left -= entries.stream().mapToLong(entry -> entry.bytes().length).sum();
      }
    }
    return left;
  }

  private void requestReplacements(List<LocalLog> logs) throws IOException {
    List<ReplicationBatch> requests = new ArrayList<>();
    long count = 0;
    for (LocalLog log : logs) {
      // The files of a log that was deleted during the scrub only seem to be damaged.
      for (Range range : log.isClosed() ? List.<Range>of() : unreplaced(log, logs)) {
        requests.add(ReplicationBatch.ofDamage(log.sequence(), range));
        count += range.size();
      }
    }
    if (count != damagedEntries) {
      report(count);
      damagedEntries = count;
      pause = 0;
      stepsToWait = 0;
    }
    if (count > 0 && stepsToWait-- == 0) {
      pause = Math.clamp(2L * pause, 1, PAUSE_MAX);
      stepsToWait = pause;
      // Entries that no node has must not starve the others.
      Collections.shuffle(requests, context.scheduler().random());
      requests.stream().limit(REQUESTS_MAX).forEach(this::sendToAll);
    }
  }

  private void report(long count) {
    if (count > damagedEntries) {
      context
          .named(LOG.atError())
          .addKeyValue("entries", count)
          .log("a durable history has damaged events; requesting intact replicas from other nodes");
    } else if (count == 0) {
      context
          .named(LOG.atInfo())
          .log("all damaged events of a durable history have been repaired or have expired");
    }
  }

  /** Returns the damaged entries of a log that have not expired and that no other log here has. */
  private List<Range> unreplaced(LocalLog log, List<LocalLog> logs) throws IOException {
    List<Range> damaged = log.damaged();
    if (damaged.isEmpty()) {
      return damaged;
    }
    Ranges left = new Ranges();
    damaged.forEach(range -> left.add(range.first(), range.last()));
    left.remove(0, log.firstUnexpired(context.local().expiredBeforeMillis()) - 1);
    for (LocalLog other : logs) {
      if (other.sequence() == log.sequence()) {
        intact(other).forEach(range -> left.remove(range.first(), range.last()));
      }
    }
    return left.list();
  }

  private static List<Range> intact(LocalLog log) {
    Ranges intact = new Ranges();
    intact.add(log.oldest(), log.latest());
    log.damaged().forEach(range -> intact.remove(range.first(), range.last()));
    return intact.list();
  }

  private void sendToAll(ReplicationBatch batch) {
    byte[] bytes = batch.encode();
    for (RemoteNode node : context.network().reachable()) {
      context.send(node, bytes, _ -> {}); // The request is repeated until the damage is gone.
    }
  }

  /**
   * Handles a batch of another node that {@linkplain ReplicationBatch#isAboutDamage is about
   * damage}.
   */
  void handle(ReplicationBatch batch, long generation) throws IOException {

    List<LocalLog> logs =
        context.local().all().stream().filter(log -> log.sequence() == batch.sequence()).toList();
    for (LocalLog log : logs) {
      if (batch.entries().isEmpty()) {
        if (supply(log, batch.first(), batch.latest())) {
          return;
        }
      } else if (isNeeded(batch, unreplaced(log, logs))) {
        context.replicas().storeApart(batch, batch.entries().size(), generation);
        return;
      }
    }
  }

  private static boolean isNeeded(ReplicationBatch batch, List<Range> damaged) {
    return damaged.stream()
        .anyMatch(range -> range.first() <= batch.latest() && batch.first() <= range.last());
  }

  /** Sends the first intact entries of a range; returns false if the log has none. */
  private boolean supply(LocalLog log, long first, long last) throws IOException {
    for (Range intact : intact(log)) {
      long from = Math.max(first, intact.first());
      if (from <= Math.min(last, intact.last())) {
        List<JournalEntry> entries =
            log.page(from).stream()
                .limit(last - from + 1)
                .takeWhile(entry -> !LocalLog.isLost(entry))
                .toList();
        if (!entries.isEmpty()) {
          sendToAll(ReplicationBatch.ofReplacements(log.sequence(), from, entries));
          return true;
        }
      }
    }
    return false;
  }
}
