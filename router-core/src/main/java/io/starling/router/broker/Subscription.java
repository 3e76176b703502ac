package io.starling.router.broker;

import io.starling.router.port.RemoteNode;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;

/**
 * A realm's routing entry for one topic or pattern, shared by all its subscribers.
 *
 * @param id the id that all subscribers on this node share
 * @param uri the topic or pattern
 * @param match the match policy
 * @param created when the first subscriber joined, in milliseconds since 1970
 * @param loops a bit set of the loops that have subscribers
 * @param nodes the other nodes that have subscribers, usually none
 */
public record Subscription(
    long id, Uri uri, MatchPolicy match, long created, long loops, List<RemoteNode> nodes) {

  Subscription withLoop(long bit) {
    return new Subscription(id, uri, match, created, loops | bit, nodes);
  }

  Subscription withoutLoop(long bit) {
    return new Subscription(id, uri, match, created, loops & ~bit, nodes);
  }

  Subscription withNode(RemoteNode node, long since) {
    List<RemoteNode> more = new ArrayList<>(nodes);
    more.add(node);
    return new Subscription(id, uri, match, Math.min(created, since), loops, List.copyOf(more));
  }

  Subscription withoutNode(RemoteNode node) {
    return new Subscription(
        id,
        uri,
        match,
        created,
        loops,
        nodes.stream().filter(present -> !present.equals(node)).toList());
  }

  boolean isOn(long bit) {
    return (loops & bit) != 0;
  }

  /** Returns whether it has no subscribers on any node. */
  boolean isEmpty() {
    return loops == 0 && nodes.isEmpty();
  }
}
