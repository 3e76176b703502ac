package io.starling.router.broker;

import io.starling.router.port.RemoteNode;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the acknowledged events that the subscriptions of unreachable nodes miss in one realm. A
 * node that links again collects its counts, and can then warn its subscribers.
 *
 * <p>Threads: safe for all.
 */
public final class Outages {

  /** The number of events that one subscription of another node has missed. */
  public record Gap(MatchPolicy match, Uri uri, long events) {}

  private record Counted(MatchPolicy match, Uri uri, AtomicLong events) {}

  /** The subscriptions that a process had when its link ended. Changed under the lock. */
  private static final class Outage {
    final List<Counted> all = new ArrayList<>();
    volatile PatternTable<Counted> table = PatternTable.empty();

    void add(MatchPolicy match, Uri uri) {
      PatternTable<Counted> before = table;
      if (before.get(match, uri) == null) {
        all.add(new Counted(match, uri, new AtomicLong()));
        table = before.put(match, uri, all.getLast());
      }
    }

    Gap removeLast() {
      Counted last = all.removeLast();
      PatternTable<Counted> before = table;
      table = before.remove(last.match, last.uri);
      return new Gap(last.match, last.uri, last.events.get());
    }

    void missed(Uri topic) {
      Matches<Counted> matches = new Matches<>();
      table.matchAll(topic, matches);
      for (int i = 0; i < matches.size(); i++) {
        matches.get(i).events.incrementAndGet();
      }
    }
  }

  private final Topics topics;
  private final Map<UUID, Outage> byProcess = new ConcurrentHashMap<>();

  Outages(Topics topics) {
    this.topics = topics;
  }

  /** Records the subscriptions of a node whose link has ended, before they are removed. */
  synchronized void begin(RemoteNode node) {
    topics.forEach(
        subscription -> {
          if (subscription.nodes().contains(node)) {
            byProcess
                .computeIfAbsent(node.process(), _ -> new Outage())
                .add(subscription.match(), subscription.uri());
          }
        });
  }

  /** Counts an event for the unreachable nodes. It was routed to the given subscriptions. */
  void published(Uri topic, Matches<Subscription> routed) {
    if (!byProcess.isEmpty()) {
      byProcess.forEach(
          (process, outage) -> {
            if (!reaches(routed, process)) {
              outage.missed(topic);
            }
          });
    }
  }

  private static boolean reaches(Matches<Subscription> routed, UUID process) {
    for (int i = 0; i < routed.size(); i++) {
      if (routed.get(i).nodes().stream().anyMatch(node -> node.process().equals(process))) {
        return true;
      }
    }
    return false;
  }

  /** Counts events that a node had not confirmed when its link ended. */
  void unconfirmed(RemoteNode node, List<Uri> events) {
    if (!byProcess.containsKey(node.process())) {
      begin(node); // The link's thread has not got there yet.
    }
    synchronized (this) {
      Outage outage = byProcess.get(node.process());
      if (outage != null) {
        events.forEach(outage::missed);
      }
    }
  }

  /** Removes and returns at most {@code limit} gaps of a process that has linked again. */
  public synchronized List<Gap> take(UUID process, int limit) {
    List<Gap> gaps = new ArrayList<>();
    Outage outage = byProcess.get(process);
    while (outage != null && !outage.all.isEmpty() && gaps.size() < limit) {
      Gap gap = outage.removeLast();
      if (gap.events > 0) {
        gaps.add(gap);
      }
    }
    if (outage != null && outage.all.isEmpty()) {
      discard(process);
    }
    return gaps;
  }

  /** Discards the counts for a process that will not collect them. */
  public synchronized void discard(UUID process) {
    byProcess.remove(process);
  }
}
