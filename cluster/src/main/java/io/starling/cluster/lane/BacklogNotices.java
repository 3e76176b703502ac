package io.starling.cluster.lane;

import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Tells the other end of a data connection which realms have a backlog of events here, and
 * remembers which have one there. A receiver keeps reading, so the sender could not notice this
 * otherwise, and would not pause the publishers that can wait.
 *
 * <p>Threads: confined to the connection's loop, except for {@link #hasBacklogThere}.
 */
final class BacklogNotices {

  private static final Uri BEGUN = Uri.of("starling.nodes.backlog");
  private static final Uri ENDED = Uri.of("starling.nodes.backlog_end");
  private static final Uri NO_REALM = Uri.of("");

  private final Consumer<NodeMessage> output;
  private final Set<Integer> here = new HashSet<>();
  private final Set<Integer> there = ConcurrentHashMap.newKeySet();

  BacklogNotices(Consumer<NodeMessage> output) {
    this.output = output;
  }

  /** Reports the backlog of a queue, unless the other end knows it. */
  void begin(int key) {
    if (here.add(key)) {
      send(BEGUN, key);
    }
  }

  /** Reports the end of a queue's backlog, if it had one. */
  void end(int key) {
    if (here.remove(key)) {
      send(ENDED, key);
    }
  }

  /** A notice names no realm, so that it does not wait behind that realm's messages. */
  private void send(Uri notice, int key) {
    output.accept(new Asked(numberOf(key), NO_REALM, notice, Payload.EMPTY));
  }

  private static long numberOf(int key) {
    return LinkOrder.number(key, 0, 0);
  }

  /** Applies a notice of the other end. Returns false for any other message. */
  boolean take(NodeMessage message) {
    if (!(message instanceof Asked asked)) {
      return false;
    }
    if (asked.procedure().equals(BEGUN)) {
      there.add(LinkOrder.keyIn(asked.question()));
    } else if (asked.procedure().equals(ENDED)) {
      there.remove(LinkOrder.keyIn(asked.question()));
    } else {
      return false;
    }
    return true;
  }

  boolean hasBacklogThere(Uri realm) {
    return !there.isEmpty() && there.contains(LinkOrder.keyOf(realm));
  }
}
