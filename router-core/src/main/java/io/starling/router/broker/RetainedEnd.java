package io.starling.router.broker;

import io.starling.router.broker.Members.Membership;
import io.starling.router.loop.Mail;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SubscribeOptions;
import java.util.List;
import java.util.Map;

/**
 * The notice that a subscriber has received all retained events.
 *
 * <p>A replay skips a topic whose event has been replaced, because the newer event arrives live.
 * That event may still be in the loop's mailbox, or in the replay's queue. The notice therefore
 * passes through both, so that the subscriber has every topic's value when it arrives.
 *
 * @param count the number of retained events that were sent
 * @param omitted the number of older ones beyond {@code limits.retained-replay}
 */
record RetainedEnd(Membership membership, long count, long omitted) implements Mail {

  private static final EventDetails DETAILS =
      EventDetails.of(null, null, -1, false, null, Map.of(SubscribeOptions.RETAINED_END, true));

  @Override
  public void deliver() {
    Subscriber subscriber = membership.subscriber;
    if (membership.hasEnded()) {
      return;
    }
    Replay replay = membership.replay();
    if (replay == null) {
      subscriber.peer.send(event());
    } else if (!replay.owesEnd()) { // A restarted replay sends its own notice.
      subscriber.replays().hold(replay, event());
    }
  }

  /** The payload repeats the mark, because Autobahn|JS hides custom details from its handlers. */
  private Event event() {
    return new Event(
        membership.members.id,
        membership.subscriber.peer.loop().drawPublicationId(),
        DETAILS,
        Payload.of(List.of(), Map.of("retained_end", true, "count", count, "omitted", omitted)));
  }
}
