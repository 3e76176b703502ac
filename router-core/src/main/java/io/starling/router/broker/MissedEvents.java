package io.starling.router.broker;

import io.starling.router.loop.LongMap;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Fate;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Informs the subscribers on one loop that events did not reach that loop.
 *
 * <p>Threads: belongs to one loop.
 */
record MissedEvents(Loop loop, Uri realm, LongMap<Members> members) {

  /** Reports that a subscription's events were dropped on their way here. */
  void dropped(long subscription) {
    Members group = members.get(subscription);
    if (group != null) {
      GapNotice.missedSome(group, GapNotice.Reason.OVERFLOW, NoticeSpread.NONE);
    }
  }

  /**
   * Reports that any subscription may have missed the events of another node.
   *
   * @param sessions the realm's sessions on this node. The other nodes are assumed to have as many
   */
  void disconnected(long sessions) {
    NoticeSpread spread = NoticeSpread.over(sessions * (1 + loop.nodes().nodes().size()));
    members.forEach(
        (_, group) -> GapNotice.missedSome(group, GapNotice.Reason.DISCONNECTED, spread));
  }

  /** Returns false if no subscriber has lost the events, because all have stored queues. */
  boolean report(long subscription, Party from, long events) {
    Members group = members.get(subscription);
    if (group == null) {
      return true;
    }
    Event event = new Event(subscription, Ids.MAX, EventDetails.DEFAULT, Payload.EMPTY);
    String detail = "events missed while " + from + " was unreachable: " + events;
    List<Peer> peers = IntStream.range(0, group.size()).mapToObj(i -> group.get(i).peer).toList();
    boolean areLost = false;
    for (Peer peer : peers) {
      if (peer.link().missedEvents(subscription)) {
        areLost = true;
        loop.lost(
            new Passage(realm, group.uri, event, from, peer.party(), Fate.NETWORK_FAILURE, detail));
      }
    }
    return areLost;
  }
}
