package io.starling.router.session;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;

import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the sessions to close when the heap is full. It descends the accounts: the realm whose
 * sessions hold the most memory, that realm's largest user, and that user's largest session.
 * Comparing only sessions would spare a user who has spread the memory over many of them.
 */
final class HeaviestSessions {

  /** One round frees an eighth of the sessions' memory. */
  private static final int PART = 8;

  /** An idle session with a few subscriptions holds less. */
  private static final long SMALL_SESSION = 16 << 10;

  private static final List<Function<Weight, Object>> LEVELS =
      List.of(Weight::realm, Weight::user, weight -> weight.session.id());

  /** A session's memory at the time of the measurement. */
  record Weight(Session session, Uri realm, String user, long bytes) {
    static Weight of(Session session) {
      return new Weight(
          session,
          session.realm().settings().uri(),
          session.principal().authid(),
          session.weight());
    }
  }

  private final List<Weight> sessions;
  private final int level;
  private long bytes;

  /** Only the accounts that lose a session are divided further, because memory is short. */
  private @Nullable Queue<HeaviestSessions> children;

  private HeaviestSessions(List<Weight> sessions, int level) {
    this.sessions = sessions;
    this.level = level;
    this.bytes = sessions.stream().mapToLong(Weight::bytes).sum();
  }

  /**
   * Returns the sessions to close in one round.
   *
   * @param negligibleBytes the small sessions of a realm that holds less are never chosen
   */
  static List<Weight> of(List<Weight> all, long negligibleBytes) {
    Map<Uri, Long> byRealm =
        all.stream().collect(groupingBy(Weight::realm, summingLong(Weight::bytes)));
    List<Weight> candidates =
        all.stream()
            .filter(
                it ->
                    it.bytes >= SMALL_SESSION
                        || byRealm.getOrDefault(it.realm, 0L) >= negligibleBytes)
            .toList();
    HeaviestSessions node = new HeaviestSessions(candidates, 0);
    long target = node.bytes - node.bytes / PART;
    List<Weight> chosen = new ArrayList<>();
    while (node.bytes > target) {
      chosen.add(node.removeHeaviest());
    }
    return chosen;
  }

  private Weight removeHeaviest() {
    Weight removed = sessions.getFirst();
    if (sessions.size() > 1) {
      Queue<HeaviestSessions> largestFirst = children();
      HeaviestSessions largest = largestFirst.remove();
      removed = largest.removeHeaviest();
      largestFirst.add(largest);
    }
    bytes -= removed.bytes;
    return removed;
  }

  private Queue<HeaviestSessions> children() {
    if (children == null) {
      children = new PriorityQueue<>(Comparator.comparingLong(child -> -child.bytes));
      for (List<Weight> group : sessions.stream().collect(groupingBy(LEVELS.get(level))).values()) {
        children.add(new HeaviestSessions(group, level + 1));
      }
    }
    return children;
  }
}
