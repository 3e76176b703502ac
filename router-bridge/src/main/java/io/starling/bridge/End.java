package io.starling.bridge;

import io.starling.client.SessionInfo;
import io.starling.client.Subscription;
import io.starling.client.WampClient;
import io.starling.client.transport.Relay;
import io.starling.wamp.message.Receivers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One end of a bridge: a session in a realm.
 *
 * @param realm what tells the realm from all others
 * @param receivers who gets the events that the bridge publishes there
 * @param clock that of its router, as far as it has told
 * @param messageSize the largest message that its router accepts
 * @param pace is told of the subscriptions whose events come from disk
 */
record End(
    WampClient client,
    Object realm,
    Receivers receivers,
    InstantSource clock,
    long messageSize,
    Consumer<Subscription> pace) {

  /** Behind which event a subscription can begin again, in the details of events from disk. */
  static final String PLACE = "x_place";

  /** How many events before this one were forgotten. */
  static final String MISSED = "x_missed";

  /** Where a router tells the id of a realm, in the details of WELCOME. */
  private static final String REALM_ID = "x_realm_id";

  /** Where a router tells its time, in milliseconds since 1970, in the details of WELCOME. */
  private static final String TIME = "x_time";

  /** The realms that an event or a call has passed, as a custom option. */
  private static final String VIA = "x_via";

  /** Ends a loop through routers that do not pass the option on, sooner or later. */
  private static final int VIA_MAX = 8;

  /**
   * Returns the end of a client that has joined.
   *
   * @param place names the realm when the router has no id for it
   */
  static End of(WampClient client, String place, int messageSize, Consumer<Subscription> pace) {
    SessionInfo session =
        client
            .session()
            .orElseThrow(() -> new IllegalStateException("the session has ended at once"));
    Object id = session.details().get(REALM_ID);
    long size =
        session.details().get(Relay.MESSAGE_SIZE) instanceof Long announced
            ? Math.min(announced, messageSize)
            : messageSize;
    // Such a router does not tell either what an event has passed, so the bridge's own are refused.
    return id == null
        ? new End(client, place, exceptFor(session.authid()), clock(session), size, pace)
        : new End(client, id, Receivers.ALL, clock(session), size, pace);
  }

  private static InstantSource clock(SessionInfo session) {
    InstantSource own = InstantSource.system();
    return session.details().get(TIME) instanceof Long millis
        ? InstantSource.offset(own, Duration.between(own.instant(), Instant.ofEpochMilli(millis)))
        : own;
  }

  private static Receivers exceptFor(String authid) {
    return new Receivers(null, Set.of(authid), null, null, null, null);
  }

  /**
   * Returns the custom options of an event or call that comes from here and goes to another end;
   * null when it has been there.
   *
   * @param attributes those that it has come with
   */
  @Nullable Map<String, Object> attributesTo(End other, Map<String, Object> attributes) {
    List<Object> via = new ArrayList<>(via(attributes));
    if (other.hasSeen(attributes) || via.size() >= VIA_MAX) {
      return null;
    }
    via.add(realm);
    Map<String, Object> next = new HashMap<>(attributes);
    next.remove(PLACE);
    next.remove(MISSED);
    next.put(VIA, via);
    return next;
  }

  /** Returns whether an event or call with these custom options has been in this realm. */
  boolean hasSeen(Map<String, Object> attributes) {
    return via(attributes).contains(realm);
  }

  private static List<?> via(Map<String, Object> attributes) {
    return attributes.get(VIA) instanceof List<?> passed ? passed : List.of();
  }
}
