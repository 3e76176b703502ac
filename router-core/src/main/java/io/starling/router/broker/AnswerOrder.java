package io.starling.router.broker;

import io.starling.router.loop.Peer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Keeps each session's acknowledgements in order while one of them {@linkplain
 * Confirmation#awaitInOrder waits briefly}. Any other wait can be overtaken.
 *
 * <p>Threads: belongs to one loop.
 */
final class AnswerOrder {

  private final Map<Peer, Queue<Confirmation>> queues = new HashMap<>();

  /** Queues an acknowledgement if it must wait for its turn. Returns whether it was queued. */
  boolean holds(Peer publisher, Confirmation answer) {
    if (!answer.holdsLaterOnes() && (queues.isEmpty() || !queues.containsKey(publisher))) {
      return false;
    }
    return queues.computeIfAbsent(publisher, _ -> new ArrayDeque<>()).add(answer);
  }

  /** Releases the acknowledgements that are no longer blocked. */
  void advance(Peer publisher) {
    Queue<Confirmation> queue = queues.get(publisher);
    while (queue != null && !queue.isEmpty() && !queue.element().holdsLaterOnes()) {
      queue.remove().takeTurn();
    }
    if (queue != null && queue.isEmpty()) {
      queues.remove(publisher);
    }
  }
}
