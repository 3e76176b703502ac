package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.Replica;
import io.starling.wamp.message.Receivers;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;

/**
 * Holds a publication whose receiver lists have session ids until this node has passed a barrier.
 * Not all nodes learn of a new connection at once, so its session id may be unknown here before.
 * Only the same publisher's later publications wait too.
 */
final class SessionListGate {

  private record Publisher(String realm, long session) {}

  private static final class Held {
    final Runnable next;
    boolean isAtBarrier;

    Held(Runnable next) {
      this.next = next;
    }
  }

  private final Replica replica;
  private final Map<Publisher, Queue<Held>> byPublisher = new HashMap<>();

  SessionListGate(Replica replica) {
    this.replica = replica;
  }

  /** Runs {@code next} when a publication can be matched, which is usually at once. */
  void pass(Publication publication, Runnable next) {
    boolean needsBarrier =
        replica.peers().placement().isPartial() && hasSessionIds(publication.receivers());
    Publisher publisher = new Publisher(publication.realm(), publication.publisher());
    if (!needsBarrier && (byPublisher.isEmpty() || !byPublisher.containsKey(publisher))) {
      next.run();
      return;
    }
    Held held = new Held(next);
    byPublisher.computeIfAbsent(publisher, _ -> new ArrayDeque<>()).add(held);
    if (needsBarrier) {
      held.isAtBarrier = true;
      replica.barrier(_ -> release(publisher, held));
    }
  }

  private static boolean hasSessionIds(Receivers lists) {
    return (lists.eligible() != null && !lists.eligible().isEmpty())
        || (lists.exclude() != null && !lists.exclude().isEmpty());
  }

  private void release(Publisher publisher, Held passed) {
    passed.isAtBarrier = false;
    Queue<Held> line = Objects.requireNonNull(byPublisher.get(publisher));
    while (!line.isEmpty() && !line.element().isAtBarrier) {
      line.remove().next.run();
    }
    if (line.isEmpty()) {
      byPublisher.remove(publisher);
    }
  }
}
