package io.starling.transport.link;

import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The links that wait for a turn. Realms alternate, so a realm gains nothing by having many links.
 * Links without a session count as one realm.
 *
 * <p>Threads: belongs to one loop.
 */
final class WaitingLinks {

  /** In the order of the realms' next turns. No queue is empty. */
  private final SequencedMap<@Nullable Uri, Deque<ReadingLink>> byRealm = new LinkedHashMap<>();

  boolean isEmpty() {
    return byRealm.isEmpty();
  }

  void addLast(ReadingLink link) {
    queueOf(link.realm()).addLast(link);
  }

  /** Adds a link before those of all realms. */
  void addFirst(ReadingLink link) {
    Uri realm = link.realm();
    Deque<ReadingLink> queue = queueOf(realm);
    queue.addFirst(link);
    byRealm.putFirst(realm, queue);
  }

  ReadingLink removeFirst() {
    var first = byRealm.pollFirstEntry();
    ReadingLink link = first.getValue().removeFirst();
    if (!first.getValue().isEmpty()) {
      byRealm.putLast(first.getKey(), first.getValue());
    }
    return link;
  }

  /** Searches all realms, because the link's session may have begun or ended while it waited. */
  void remove(ReadingLink link) {
    byRealm.values().removeIf(queue -> queue.removeLastOccurrence(link) && queue.isEmpty());
  }

  private Deque<ReadingLink> queueOf(@Nullable Uri realm) {
    return byRealm.computeIfAbsent(realm, _ -> new ArrayDeque<>());
  }
}
