package io.starling.router.port;

import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.Unstored;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes what clients of this node publish to another system as well, such as Kafka: the port of
 * bridges. It gets each publication once, on the node of its publisher, before the subscribers get
 * it. What a bridge has brought in itself, with {@link
 * io.starling.router.InternalClient#publish(Uri, int, java.util.List, java.time.Duration,
 * Consumer)}, comes only to an outlet that {@link #wantsRelayed} it.
 *
 * <p>Threads: called from any loop; must not block.
 */
public interface Outlet {

  /** Takes nothing. */
  Outlet NONE =
      new Outlet() {
        @Override
        public boolean wants(Uri realm, Uri topic) {
          return false;
        }

        @Override
        public Taken take(Outgoing event, Consumer<@Nullable Failure> then) {
          return Taken.AT_ONCE;
        }
      };

  /** What has become of an event. */
  enum Taken {
    /** The publisher may be answered. */
    AT_ONCE,
    /** Like {@link #LATER}, but so briefly that the publisher's later answers wait as well. */
    SOON,
    /** The publisher is answered when the other system has confirmed it. */
    LATER,
    /** There is no room for it: the publication is refused, and nobody gets it. */
    REFUSED
  }

  /**
   * Why the other system has not confirmed an event.
   *
   * @param error tells programs
   * @param reason tells people
   * @param kwargs tell apart the {@linkplain RefusalKind kinds} that share an error
   */
  record Failure(Uri error, String reason, Map<String, Object> kwargs) {

    /** An acknowledged retained event was refused. */
    public static final Failure NO_ROOM_TO_RETAIN =
        new Failure(
            WampUris.LIMIT_EXCEEDED,
            "the realm has no room for the value; see limits.retained-events, limits.retained-size"
                + " and the memory budget",
            Map.of(RefusalKind.RETAINED, false));

    /** An acknowledged retained event with receiver lists was refused. */
    public static final Failure TOO_MANY_ADDRESSED =
        new Failure(
            WampUris.LIMIT_EXCEEDED,
            "the topic already retains eight events for other receivers; give each receiver its"
                + " own topic",
            Map.of(RefusalKind.RETAINED, false));

    /** The node has handed its data over. */
    public static final Failure LEAVING =
        new Failure(
            WampUris.UNAVAILABLE, "this node is leaving the cluster; connect to another node");

    /** The event has reached its subscribers, so a repetition would only duplicate it. */
    public static final Failure NOT_RETAINED =
        new Failure(
            WampUris.LIMIT_EXCEEDED,
            "the message was delivered, but the realm has no room to retain it",
            Map.of(RefusalKind.RETAINED, false, RefusalKind.DELIVERED, true));

    /** Creates a failure without keyword arguments. */
    public Failure(Uri error, String reason) {
      this(error, reason, Map.of());
    }

    /** Returns the failure of a delivered event that is not on enough disks yet. */
    public static Failure unstored(String reason) {
      return new Failure(WampUris.DEFERRED, reason, Map.of(Unstored.KEYWORD, false));
    }

    /** Returns whether the event should be offered again. */
    public boolean isRetryable() {
      return RefusalKind.of(error.text(), kwargs).isTransient();
    }

    /** Returns the payload of the publisher's ERROR. */
    public Payload payload() {
      return Payload.of(List.of(reason), kwargs);
    }
  }

  /**
   * A publication that was accepted.
   *
   * @param id of the publication
   * @param session of the publisher
   * @param payload borrowed: it may be released when the call has returned
   * @param told what subscribers are told of it
   * @param isAcknowledged whether the publisher or the source system waits for an answer
   * @param isRetained whether it changes its topic's retained event
   * @param incarnation of the realm in which it was published. The node may already know of a later
   *     one; see {@link ClusterNames}
   */
  record Outgoing(
      Uri realm,
      Uri topic,
      long id,
      long session,
      Payload payload,
      Told told,
      boolean isAcknowledged,
      Receivers receivers,
      Source source,
      boolean isRetained,
      int incarnation) {

    /** Creates a publication that is not retained, in a realm that was never deleted. */
    public Outgoing(
        Uri realm,
        Uri topic,
        long id,
        long session,
        Payload payload,
        Told told,
        boolean isAcknowledged,
        Receivers receivers,
        Source source) {
      this(realm, topic, id, session, payload, told, isAcknowledged, receivers, source, false, 0);
    }

    /** Creates a client's publication without receiver lists. */
    public Outgoing(
        Uri realm,
        Uri topic,
        long id,
        long session,
        Payload payload,
        Told told,
        boolean isAcknowledged) {
      this(realm, topic, id, session, payload, told, isAcknowledged, Receivers.ALL, Source.CLIENT);
    }
  }

  /** Where a publication entered this node. */
  enum Source {
    CLIENT,
    BRIDGE
  }

  /** Like {@link #wants}, for the publications of bridges. */
  default boolean wantsRelayed(Uri realm, Uri topic) {
    return false;
  }

  /** Returns whether events of a topic are to be taken. It is asked for each publication. */
  boolean wants(Uri realm, Uri topic);

  /**
   * Takes an event that is wanted.
   *
   * @param then is called once after {@link Taken#SOON} or {@link Taken#LATER}, from any thread:
   *     with null, or with why the other system does not have the event
   */
  Taken take(Outgoing event, Consumer<@Nullable Failure> then);
}
