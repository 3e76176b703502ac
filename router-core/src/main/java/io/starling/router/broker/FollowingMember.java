package io.starling.router.broker;

import io.starling.router.broker.Members.Membership;
import io.starling.router.history.Follower;
import io.starling.router.history.Gap;
import io.starling.router.history.HistoryTail;
import io.starling.router.history.HistoryTails;
import io.starling.router.history.NextEvent;
import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.loop.Broadcast;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.EventReceivers;
import io.starling.router.port.Fate;
import io.starling.router.port.PageGate;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;

/**
 * A subscriber that reads a durable topic at its client's pace. The next page is read when the
 * outbound queue is less than half full.
 *
 * <p>Threads: belongs to the subscriber's loop.
 */
final class FollowingMember extends Follower {

  private static final long DELAY_NANOS_MIN = 10_000_000;
  private static final long DELAY_NANOS_MAX = 16 * DELAY_NANOS_MIN;

  private final Membership membership;
  private final HistoryTails tails;
  private final Rules rules;
  private final Subscriptions subscriptions;
  private final Peer peer;
  private final Loop loop;
  private final Uri realm;
  private final boolean isHandedOver;
  private long delay = DELAY_NANOS_MIN;
  private Gap gap;
  private Place beforeGap;
  private boolean isAllowed;

  /**
   * Where a subscriber starts reading.
   *
   * @param gap the events that it is known to have missed
   * @param beforeGap a position from which a resuming client is notified of that gap
   * @param isHandedOver whether the position is from a history that has ended, whose unread events
   *     must still be added to the gap
   */
  record Beginning(
      HistoryTail tail, Place position, Gap gap, Place beforeGap, boolean isHandedOver) {}

  FollowingMember(
      HistoryTails tails,
      Membership membership,
      Beginning beginning,
      Rules rules,
      Subscriptions subscriptions) {
    super(beginning.tail, membership.members.match, membership.members.uri, beginning.position);
    this.membership = membership;
    this.tails = tails;
    this.gap = beginning.gap;
    this.beforeGap = beginning.beforeGap;
    this.isHandedOver = beginning.isHandedOver;
    this.rules = rules;
    this.subscriptions = subscriptions;
    this.peer = membership.subscriber.peer;
    this.loop = peer.loop();
    this.realm = rules.settings().uri();
  }

  /** Returns a position from which a resuming client misses no event or gap notice. */
  Place resumePosition() {
    return gap.isNone() ? place() : beforeGap;
  }

  @Override
  protected String user() {
    return peer.principal().authid();
  }

  @Override
  protected void proceed() {
    if (isHandedOver) {
      tails.resume(tail, place(), this::resume, _ -> retryLater());
    } else if (hasRoom()) {
      delay = DELAY_NANOS_MIN;
      tail.read(this);
    } else {
      retryLater();
    }
  }

  private void resume(Place position, Gap unread) {
    if (isCurrent()) {
      continueAt(new Beginning(tail, position, gap.plus(unread), beforeGap, false));
    }
  }

  private void retryLater() {
    if (isCurrent()) {
      loop.timers().schedule(this, loop.now() + delay);
      delay = Math.min(2 * delay, DELAY_NANOS_MAX);
    }
  }

  /** Returns false once the subscription has ended, or has moved to another history. */
  private boolean isCurrent() {
    return equals(membership.follower());
  }

  private void continueAt(Beginning next) {
    membership.follow(new FollowingMember(tails, membership, next, rules, subscriptions));
  }

  private boolean hasRoom() {
    PageGate gate = peer.link().pageGate();
    return canSend(loop.limits().outboundSoft() / 2) && (gate == null || gate.isOpen());
  }

  /** Retained events come first, or one of them could follow a newer event of its topic. */
  private boolean canSend(long queuedBytesMax) {
    return membership.replay() == null
        && peer.link().isAttached()
        && peer.link().queuedBytes() < queuedBytesMax;
  }

  /** Checks for room again, because other subscriptions may have filled the queue. */
  @Override
  protected boolean begin(EventPage page) {
    if (!hasRoom()) {
      return false;
    }
    checkPermission();
    if (!isAdmitted(page, peer.link().pageGate())) {
      return false;
    }
    beforeGap = resumePosition();
    gap = gap.plus(page.missed());
    return true;
  }

  /** A gate leases memory for a whole page, and expects the page in one piece. */
  @Override
  protected boolean takesSlices() {
    return peer.link().pageGate() == null;
  }

  /** The limit leaves room for one page, which is at most a quarter of the queue. */
  @Override
  protected boolean beginSlice() {
    checkPermission();
    return canSend(loop.limits().outboundSoft() / 4 * 3);
  }

  private void checkPermission() {
    isAllowed =
        switch (rules.decide(peer, Action.SUBSCRIBE, uri, match)) {
          case ALLOW -> true;
          case DENY -> false;
          case ASK -> {
            reviewIfExpired();
            yield true; // A refusal ends the membership.
          }
        };
  }

  private void reviewIfExpired() {
    Members.Permit permit = membership.permit();
    if (permit != null && permit.decision().hasExpired(loop.now())) {
      rules.review(peer, permit.request());
    }
  }

  @Override
  protected boolean mayReceive(PlacedEvent placed) {
    return isAllowed
        && (membership.includesOwn
            ? placed.event().isAddressedTo(peer.id(), peer.principal())
            : placed.event().isFor(peer.id(), peer.principal()));
  }

  @Override
  protected void take(NextEvent next) {
    if (loop.isObserved(realm)) {
      loop.tell(next.placed.event().passage(realm, peer.party(), fateOf(next.placed)));
    }
    if (mayReceive(next.placed)) {
      Gap due = gap.reaching(next.placed.unixMillis());
      Broadcast message = next.message(membership.members.id, membership.members.match, due);
      if (peer.link().wantsReceiverLists()) {
        peer.send(
            EventReceivers.attach(message.event(), next.placed.event().receivers(), peer.link()));
      } else {
        peer.send(message);
      }
      gap = due.reported();
    } else if (isAllowed && !next.placed.event().isAddressedTo(peer.id(), peer.principal())) {
      peer.link().skippedEvent(next.placed.event().topic());
    }
  }

  private Fate fateOf(PlacedEvent placed) {
    if (mayReceive(placed)) {
      return Fate.DELIVERED;
    }
    if (!isAllowed) {
      return Fate.NOT_AUTHORIZED;
    }
    return placed.event().isAddressedTo(peer.id(), peer.principal())
        ? Fate.PUBLISHER_EXCLUDED
        : Fate.NOT_LISTED;
  }

  @Override
  protected boolean isPassive() {
    return gap.reaching(Long.MAX_VALUE).isNone();
  }

  /** Reports a gap that no event follows. The topic may stay quiet for a long time. */
  @Override
  protected void caughtUp() {
    Gap due = gap.reaching(Long.MAX_VALUE);
    if (membership.wantsHistoryGaps && isAllowed && !due.isNone()) {
      Map<String, Object> details = due.details(place().text());
      details.put(SubscribeOptions.GAP, true);
      String reason = due.deleted().isPresent() ? "deleted" : "expired";
      peer.send(
          new Event(
              membership.members.id,
              loop.drawPublicationId(),
              EventDetails.of(null, null, -1, false, null, details),
              Payload.of(List.of(), Map.of("gap", true, "reason", reason))));
      gap = Gap.NONE;
    }
  }

  /**
   * Continues in another history that covers the subscription, like a client that resumes. Without
   * one, the subscription ends: live events have no position, and the client would lose them
   * unnoticed at its next reconnect.
   */
  @Override
  protected void ended() {
    if (tails.isClosed() || membership.subscriber.hasLeft()) {
      membership.follow(null);
      return;
    }
    HistoryTail next = tails.of(match, uri);
    if (next == null) {
      subscriptions.end(
          membership, WampUris.NO_SUCH_HISTORY, "the durable history of " + uri + " was removed");
    } else {
      continueAt(new Beginning(next, place(), gap, resumePosition(), true));
    }
  }
}
