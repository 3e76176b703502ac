package io.starling.events;

import io.starling.events.Ranges.Range;
import io.starling.events.Repair.Stretch;
import io.starling.router.port.HistorySettings;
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
 * Finds the damaged events of one history, and replaces them from other nodes.
 *
 * <p>Readers report damage to their log. A scrub reads all logs after the start and once a day, so
 * damage in events that no client reads is found too. This node then asks its peers for the damaged
 * ranges. A peer that has them sends them to all nodes, because a page does not name its sender.
 * Nodes with that damage store them in a small log of their own, and the damaged file stays as is.
 *
 * <p>Threads: one thread at a time calls {@link #step}; the other methods are safe for all. All but
 * {@link #damagedEvents} wait for the disk.
 */
final class Scrubbing {

  private static final Logger LOG = LoggerFactory.getLogger(Scrubbing.class);

  private static final long SCRUB_NANOS = TimeUnit.DAYS.toNanos(1);

  /** Requests that bring nothing are repeated after twice as many steps, up to this number. */
  private static final int PAUSE_MAX = 32;

  /** Maximum number of ranges requested in one step. */
  private static final int REQUESTS_MAX = 16;

  private final String name;
  private final EventFiles files;
  private final Recording recording;
  private final Copying.Nodes nodes;

  private final Deque<Stretch> unscrubbed = new ArrayDeque<>();
  private long nextScrub = System.nanoTime();
  private int pause;
  private int stepsToWait;
  private volatile long damagedEvents;

  Scrubbing(String name, EventFiles files, Recording recording, Copying.Nodes nodes) {
    this.name = name;
    this.files = files;
    this.recording = recording;
    this.nodes = nodes;
  }

  /** Returns the number of damaged events that have no replacement on this node. */
  long damagedEvents() {
    return damagedEvents;
  }

  /**
   * Continues the scrub, requests replacements, and indexes segments that have become full.
   *
   * @param bytes about how much the scrub may read
   * @return how much of that is left
   */
  long step(long bytes) {
    try {
      List<EventLog> logs = files.all(recording.settings());
      long left = scrub(logs, bytes);
      requestReplacements(logs);
      for (EventLog log : logs) {
        log.index().buildNext();
      }
      return left;
    } catch (IOException | RuntimeException failure) { // Writers and readers report a bad disk.
      LOG.atDebug().addKeyValue("history", name).setCause(failure).log("a scrub step has failed");
      return bytes;
    }
  }

  private long scrub(List<EventLog> logs, long bytes) throws IOException {
    if (unscrubbed.isEmpty() && System.nanoTime() - nextScrub >= 0) {
      nextScrub = System.nanoTime() + SCRUB_NANOS;
      logs.forEach(log -> unscrubbed.add(new Stretch(log, log.oldest(), log.latest())));
    }
    long left = bytes;
    while (left > 0 && !unscrubbed.isEmpty()) {
      Stretch rest = unscrubbed.removeFirst();
      EventLog log = rest.log();
      long first = Math.max(rest.first(), log.oldest());
      List<JournalEntry> events =
          first <= rest.last() && logs.contains(log) ? log.page(first) : List.of();
      if (!events.isEmpty()) {
        unscrubbed.addFirst(new Stretch(log, first + events.size(), rest.last()));
        left -= events.stream().mapToLong(event -> event.bytes().length).sum();
      }
    }
    return left;
  }

  private void requestReplacements(List<EventLog> logs) throws IOException {
    List<CopyPage> requests = new ArrayList<>();
    long count = 0;
    for (EventLog log : logs) {
      for (Range range : unreplaced(log, logs)) {
        requests.add(CopyPage.ofDamage(log.sequence(), range));
        count += range.size();
      }
    }
    if (count != damagedEvents) {
      report(count);
      damagedEvents = count;
      pause = 0;
      stepsToWait = 0;
    }
    if (count > 0 && stepsToWait-- == 0) {
      pause = Math.clamp(2L * pause, 1, PAUSE_MAX);
      stepsToWait = pause;
      Collections.shuffle(requests); // Events that no node has must not starve the others.
      requests.stream().limit(REQUESTS_MAX).forEach(this::sendToAll);
    }
  }

  private void report(long count) {
    if (count > damagedEvents) {
      LOG.atError()
          .addKeyValue("history", name)
          .addKeyValue("events", count)
          .log("events are damaged; requesting them from other nodes");
    } else if (count == 0) {
      LOG.atInfo().addKeyValue("history", name).log("all damaged events are replaced or expired");
    }
  }

  /** Returns the damaged events of a log that have not expired and that no other log here has. */
  private List<Range> unreplaced(EventLog log, List<EventLog> logs) throws IOException {
    List<Range> damaged = log.damaged();
    if (damaged.isEmpty()) {
      return damaged;
    }
    Ranges left = new Ranges();
    damaged.forEach(range -> left.add(range.first(), range.last()));
    left.remove(0, log.firstShown(recording.oldestMillis()) - 1);
    for (EventLog other : logs) {
      if (other.sequence() == log.sequence()) {
        intact(other).forEach(range -> left.remove(range.first(), range.last()));
      }
    }
    return left.list();
  }

  private static List<Range> intact(EventLog log) {
    Ranges intact = new Ranges();
    intact.add(log.oldest(), log.latest());
    log.damaged().forEach(range -> intact.remove(range.first(), range.last()));
    return intact.list();
  }

  private void sendToAll(CopyPage page) {
    byte[] bytes = page.write();
    for (RemoteNode node : nodes.reachable()) {
      if (node.replacesDamagedEvents()) {
        nodes.send(node, bytes, _ -> {}); // The request is repeated until the damage is gone.
      }
    }
  }

  /** Handles a page of another node that {@linkplain CopyPage#isAboutDamage is about damage}. */
  void handle(CopyPage page, long generation) throws IOException {
    HistorySettings settings = recording.settings();
    List<EventLog> logs =
        files.all(settings).stream().filter(log -> log.sequence() == page.sequence()).toList();
    for (EventLog log : logs) {
      if (page.events().isEmpty()) {
        if (supply(log, page.first(), page.latest())) {
          return;
        }
      } else if (isNeeded(page, unreplaced(log, logs))) {
        files.keepReplacements(page, generation, settings);
        return;
      }
    }
  }

  private static boolean isNeeded(CopyPage page, List<Range> damaged) {
    return damaged.stream()
        .anyMatch(range -> range.first() <= page.latest() && page.first() <= range.last());
  }

  /** Sends the first intact events of a range; returns false if the log has none. */
  private boolean supply(EventLog log, long first, long last) throws IOException {
    for (Range intact : intact(log)) {
      long from = Math.max(first, intact.first());
      if (from <= Math.min(last, intact.last())) {
        List<JournalEntry> events =
            log.page(from).stream()
                .limit(last - from + 1)
                .takeWhile(event -> !EventLog.isLost(event))
                .toList();
        if (!events.isEmpty()) {
          sendToAll(CopyPage.ofReplacements(log.sequence(), from, events));
          return true;
        }
      }
    }
    return false;
  }
}
