package io.starling.router.broker;

import io.starling.router.broker.Members.Membership;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SubscribeOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The unsent notice that a subscriber has missed events. It is sent before the subscription's next
 * event, or when it is due and the subscriber has room. One notice covers all drops until then.
 *
 * <p>Threads: belongs to the subscriber's loop.
 */
final class GapNotice extends Timer {

  enum Reason {
    /** A queue on the way to the subscriber was full. */
    OVERFLOW,
    /** The event is too large for the subscriber, or its serializer cannot encode the event. */
    UNDELIVERABLE,
    /** The publishers on another node could not reach the subscriber's node. */
    DISCONNECTED
  }

  private static final long DELAY_MIN = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long DELAY_MAX = TimeUnit.SECONDS.toNanos(1);

  private static final EventDetails DETAILS =
      EventDetails.of(null, null, -1, false, null, Map.of(SubscribeOptions.GAP, true));

  private final Membership membership;
  private final Loop loop;
  private final Reason reason;
  private long missed;
  private boolean isCountKnown = true;
  private long delay = DELAY_MIN;

  private GapNotice(Membership membership, Reason reason) {
    this.membership = membership;
    this.loop = membership.subscriber.peer.loop();
    this.reason = reason;
  }

  /** Records that a member has missed one event. */
  static void missedOne(Membership membership, Reason reason) {
    if (membership.wantsGaps) {
      of(membership, reason, NoticeSpread.NONE).missed++;
    }
  }

  /** Records that a group may have missed events. Members that read a history miss none. */
  static void missedSome(Members group, Reason reason, NoticeSpread spread) {
    for (int i = 0; i < group.size(); i++) {
      Membership membership = group.member(i);
      if (membership.wantsGaps && membership.follower() == null) {
        of(membership, reason, spread).isCountKnown = false;
      }
    }
    group.separate().forEach(separate -> missedSome(separate, reason, spread));
  }

  /** A pending notice keeps its time, so repeated failures cannot postpone it. */
  private static GapNotice of(Membership membership, Reason reason, NoticeSpread spread) {
    GapNotice notice = membership.gap;
    if (notice == null) {
      notice = new GapNotice(membership, reason);
      membership.gap = notice;
      notice.schedule(spread.delayNanos(membership.subscriber.peer.id()));
    }
    return notice;
  }

  private void schedule(long extraNanos) {
    loop.timers().schedule(this, loop.now() + delay + extraNanos);
    delay = Math.min(2 * delay, DELAY_MAX);
  }

  @Override
  public void expired(long nowNanos) {
    if (membership.subscriber.isAbove(loop.limits().outboundSoft())) {
      schedule(0);
    } else {
      send();
    }
  }

  void send() {
    cancel();
    Replay replay = membership.replay();
    if (replay == null) {
      membership.subscriber.peer.send(event());
    } else {
      membership.subscriber.replays().hold(replay, event());
    }
  }

  void cancel() {
    membership.gap = null;
    loop.timers().cancel(this);
  }

  /** The payload repeats the mark, because Autobahn|JS hides custom details from its handlers. */
  private Event event() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("gap", true);
    fields.put("reason", reason.name().toLowerCase(Locale.ROOT));
    if (isCountKnown) {
      fields.put("missed", missed);
    }
    return new Event(
        membership.members.id, loop.drawPublicationId(), DETAILS, Payload.of(List.of(), fields));
  }
}
