package io.starling.router.broker;

import io.starling.router.loop.SessionIds;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.RemoteNode;
import io.starling.router.routing.Matches;
import io.starling.wamp.message.Receivers;
import java.util.Set;

/**
 * Decides whether durable histories store an event that excludes sessions.
 *
 * <p>A node before cluster protocol 10 assumes that no history has such an event. Its followers
 * would get the event twice: live, and from the history. That node therefore gets the live event
 * without the list. If it needs the list, the event is not stored, as in that node's version.
 *
 * <p>Threads: belongs to one loop.
 */
record DurableExclusions(Topics topics, Recorder recorder) {

  /** Returns a new publication of this node, marked if it excludes sessions and will be stored. */
  Publication mark(Publication publication) {
    Set<Long> excluded = publication.receivers().exclude();
    return excluded != null
            && publication.isForLater()
            && recorder.isDurable(publication.topic())
            && !olderNodeNeedsList(publication, excluded)
        ? publication.asDurableExclusion()
        : publication;
  }

  private boolean olderNodeNeedsList(Publication publication, Set<Long> excluded) {
    Matches<Subscription> matches = new Matches<>();
    topics.match(publication.topic(), matches);
    for (int i = 0; i < matches.size(); i++) {
      for (RemoteNode node : matches.get(i).nodes()) {
        if (!node.knowsDurableExclusions()
            && needsList(node, excluded, publication.retained() != null)) {
          return true;
        }
      }
    }
    return false;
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
    if (excluded == null || !event.isDurableExclusion() || node.knowsDurableExclusions()) {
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
