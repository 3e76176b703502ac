package io.starling.bridge.crossing;

import io.starling.client.SessionInfo;
import io.starling.client.Subscription;
import io.starling.client.WampClient;
import io.starling.client.transport.Relay;
import io.starling.router.port.EventReceivers;
import io.starling.wamp.message.Receivers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One end of a bridge: a session in a realm.
 *
 * @param realm the realm's unique identity
 * @param receivers the receiver lists for the events that the bridge publishes there
 * @param clock its router's clock, if the router has reported its time
 * @param messageSize the largest message that its router accepts
 * @param deduplicates whether its router drops an event whose deduplication id it knows
 * @param local null for the remote end
 */
public record End(
    WampClient client,
    Object realm,
    Receivers receivers,
    InstantSource clock,
    long messageSize,
    boolean deduplicates,
    @Nullable Local local) {

  /** The detail of a stored event with the position from which a subscription can resume. */
  static final String PLACE = "x_place";

  /** How many events before this one were evicted. */
  static final String MISSED = "x_missed";

  /** How many of the missed events were deleted with their history; present after a deletion. */
  static final String DELETED = "x_deleted";

  /** The WELCOME detail with the realm's id. */
  public static final String REALM_ID = "x_realm_id";

  /** The WELCOME detail with the router's time, in milliseconds since 1970. */
  private static final String TIME = "x_time";

  /**
   * The parts that only the local end has.
   *
   * @param backlog tracks the subscriptions whose events come from disk
   * @param onClone runs when a message comes from another cluster with this realm's id
   */
  public record Local(OutgoingBacklog backlog, RunIds runs, Runnable onClone) {}

  /**
   * Returns the end of a client that has joined.
   *
   * @param name identifies the realm if the router has no id for it
   * @param local null for the remote end
   */
  public static End of(WampClient client, String name, int messageSize, @Nullable Local local) {
    SessionInfo session =
        client
            .session()
            .orElseThrow(() -> new IllegalStateException("the session ended immediately"));
    Object id = session.details().get(REALM_ID);
    long size =
        session.details().get(Relay.MESSAGE_SIZE) instanceof Long announced
            ? Math.min(announced, messageSize)
            : messageSize;
    boolean isLoggedIn = !session.authmethod().equals("anonymous");
    // A router without ids does not pass on x_via either, so the bridge excludes its own user.
    return id == null
        ? new End(client, name, exceptFor(session.authid()), clock(session), size, false, local)
        : new End(client, id, Receivers.ALL, clock(session), size, isLoggedIn, local);
  }

  boolean isStarling() {
    return client.session().filter(session -> session.details().containsKey(REALM_ID)).isPresent();
  }

  /** Limits the reading of a local subscription's history to the rate of forwarding. */
  void pace(Subscription subscription, EventSender sender) {
    if (local != null) {
      local.backlog().add(subscription, sender);
    }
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
   * Returns the custom options with which to forward an event or call to the other end; null if it
   * has already been there, or has crossed too many bridges.
   *
   * @param attributes the options that it arrived with
   */
  @Nullable Map<String, Object> attributesTo(End other, Map<String, Object> attributes) {
    Route route = Route.of(attributes);
    if (other.hasSeen(attributes) || route.isTooLong()) {
      return null;
    }
    Map<String, Object> next = new HashMap<>(attributes);
    next.remove(EventReceivers.DETAIL);
    next.remove(PLACE);
    next.remove(MISSED);
    next.remove(DELETED);
    next.remove(RetainedMirror.OPTION);
    Optional<String> runId = local == null ? Optional.empty() : local.runs().own();
    next.put(Route.OPTION, route.through(realm, runId).elements());
    return next;
  }

  /** Returns whether an event or call has been in this realm, and not just in a clone of it. */
  boolean hasSeen(Map<String, Object> attributes) {
    Route route = Route.of(attributes);
    if (local != null && route.startsInCloneOf(realm, local.runs())) {
      local.onClone().run();
      return false;
    }
    return route.contains(realm);
  }
}
