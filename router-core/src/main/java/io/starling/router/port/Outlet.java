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
 * Exports this node's publications to another system, such as Kafka. It gets each publication once,
 * on the publisher's node, before the subscribers do. Events that a bridge has imported with {@link
 * io.starling.router.InternalClient#publish(Uri, int, java.util.List, java.time.Duration,
 * Consumer)} reach an outlet only if it {@link #wantsRelayed} them.
 *
 * <p>Threads: called from any loop; must not block.
 */
public interface Outlet {

  /** Exports nothing. */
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

  /** How the outlet has handled an event. */
  enum Taken {
    /** The publication can be acknowledged immediately. */
    AT_ONCE,
    /** Like {@link #LATER}, but so briefly that the publisher's later answers wait as well. */
    SOON,
    /** The publisher is answered when the other system has confirmed it. */
    LATER,
    /** There is no room: the publication is refused, and not delivered. */
    REFUSED
  }

  /**
   * Why the other system has not confirmed an event.
   *
   * @param reason a human-readable message
   * @param kwargs distinguish the {@linkplain RefusalKind kinds} that share an error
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
   * An accepted publication.
   *
   * @param id the publication id
   * @param session the publisher
   * @param payload borrowed: it may be released when the call has returned
   * @param told the details that subscribers get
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

  /** Returns whether a topic's events are exported. Called for each publication. */
  boolean wants(Uri realm, Uri topic);

  /**
   * Takes an event of a wanted topic.
   *
   * @param then called once after {@link Taken#SOON} or {@link Taken#LATER}, from any thread, with
   *     the failure, or null on success
   */
  Taken take(Outgoing event, Consumer<@Nullable Failure> then);
}
