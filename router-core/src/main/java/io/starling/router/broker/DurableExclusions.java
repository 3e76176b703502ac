package io.starling.router.broker;

import io.starling.router.loop.SessionIds;
import io.starling.router.port.Capability;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.Receivers;
import java.util.Set;

/**
 * Marks the stored events that exclude sessions, and adapts them for older nodes.
 *
 * <p>A node before cluster protocol 10 assumes that no history has such an event. Its followers
 * would get the event twice: live, and from the history. That node therefore gets the live event
 * without the list. If it needs the list, its followers get the duplicate, which is better than not
 * storing an acknowledged event.
 *
 * <p>Threads: belongs to one loop.
 */
record DurableExclusions(Recorder recorder) {

  /** Returns a new publication of this node, marked if it excludes sessions and will be stored. */
  Publication mark(Publication publication) {
    return publication.receivers().exclude() != null
            && publication.isForLater()
            && recorder.isDurable(publication.topic())
        ? publication.asDurableExclusion()
        : publication;
  }

  /** A node passes its retained events on to other nodes, so these must keep their lists. */
  private static boolean needsList(RemoteNode node, Set<Long> excluded, boolean isRetained) {
    return isRetained
        || node.tag() < 0
        || excluded.stream().anyMatch(session -> SessionIds.tagOf(session) == node.tag());
  }

  /** Returns a live event in a form that a node understands. */
  static Published adapt(Published event, RemoteNode node) {
    Receivers lists = event.receivers();
    Set<Long> excluded = lists.exclude();
    if (excluded == null
        || !event.isDurableExclusion()
        || node.has(Capability.DURABLE_EXCLUSIONS)) {
      return event;
    }
    return new Published(
        event.realm(),
        event.id(),
        event.topic(),
        new Receivers(
            needsList(node, excluded, event.retained() != null) ? excluded : null,
            lists.excludeAuthid(),
            lists.excludeAuthrole(),
            lists.eligible(),
            lists.eligibleAuthid(),
            lists.eligibleAuthrole()),
        event.told(),
        event.retained(),
        event.awaited(),
        event.payload());
  }
}
