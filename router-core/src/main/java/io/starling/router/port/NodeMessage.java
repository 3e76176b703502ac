package io.starling.router.port;

import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * The messages about calls and events between the nodes of a cluster.
 *
 * <pre>
 *   caller's node                                 callee's node
 *   Offered -----------------------------------> invokes, or
 *       <------------------------------- Rejected, with the arguments: another callee may take them
 *       <------------------------------- Accepted, when more chunks follow
 *   Continued ---------------------------------> the next chunk
 *   Released ----------------------------------> the caller does not wait any more
 *       <------------------------------- Yielded, Failed
 * </pre>
 *
 * <p>The number of a call is chosen by the caller's node and elsewhere only selects a queue; see
 * {@link LinkOrder}. A payload is borrowed from the code that passes the message.
 */
public sealed interface NodeMessage {

  /** Returns the payload, empty for messages without one. */
  default Payload payload() {
    return Payload.EMPTY;
  }

  /**
   * An event for the receiving node's current subscribers. It is never forwarded to a third node.
   *
   * @param id the publication id
   * @param receivers the receiver lists, applied on the subscribers' node
   * @param retained how it is retained for later subscribers, or null
   * @param awaited how the sender waits for slow subscribers, or null
   * @param isDurableExclusion whether it excludes sessions, and its durable histories store it
   */
  record Published(
      Uri realm,
      long id,
      Uri topic,
      Receivers receivers,
      Told told,
      @Nullable Retained retained,
      @Nullable IngressWait awaited,
      boolean isDurableExclusion,
      Payload payload)
      implements NodeMessage {

    /** An event that is not a durable exclusion. */
    public Published(
        Uri realm,
        long id,
        Uri topic,
        Receivers receivers,
        Told told,
        @Nullable Retained retained,
        @Nullable IngressWait awaited,
        Payload payload) {
      this(realm, id, topic, receivers, told, retained, awaited, false, payload);
    }

    /** An event that is neither retained nor awaited. */
    public Published(
        Uri realm, long id, Uri topic, Receivers receivers, Told told, Payload payload) {
      this(realm, id, topic, receivers, told, null, null, payload);
    }
  }

  /**
   * A call for a callee of the receiving node.
   *
   * @param registration the id in the callee's REGISTERED
   * @param session the callee
   * @param procedure null for an exact registration, which implies it
   * @param receiveProgress whether the callee may send progressive results
   * @param more whether more chunks follow
   * @param timeoutMillis the timeout that the callee must enforce, 0 for none
   */
  record Offered(
      long call,
      Uri realm,
      long registration,
      long session,
      @Nullable Uri procedure,
      Told told,
      boolean receiveProgress,
      boolean more,
      long timeoutMillis,
      Payload payload)
      implements NodeMessage {}

  /**
   * The next chunk of a call that was accepted.
   *
   * @param session the callee
   * @param more whether more chunks follow
   */
  record Continued(long call, long session, boolean more, Payload payload) implements NodeMessage {}

  /**
   * The caller has its answer, or wants the callee interrupted.
   *
   * @param session the callee
   * @param interrupt the mode of the INTERRUPT, or null to send none; after {@link CancelMode#KILL}
   *     the callee's answer is still awaited
   */
  record Released(long call, long session, @Nullable CancelMode interrupt) implements NodeMessage {}

  /** The callee was invoked with the first chunk, so the next ones may follow. */
  record Accepted(long call) implements NodeMessage {}

  /** The callee was not invoked. */
  record Rejected(long call, Rejection reason, Payload payload) implements NodeMessage {}

  /** A result of the callee. */
  record Yielded(long call, YieldOptions options, Payload payload) implements NodeMessage {}

  /** An error from the callee, or from its node on its behalf. */
  record Failed(long call, ErrorDetails details, Uri error, Payload payload)
      implements NodeMessage {}

  /**
   * A request for the receiving node's part of a meta API response.
   *
   * @param question a number that the reply repeats
   * @param payload the arguments of the call
   */
  record Asked(long question, Uri realm, Uri procedure, Payload payload) implements NodeMessage {}

  /**
   * The answer to {@link Asked}.
   *
   * @param error null for a result
   */
  record Replied(long question, @Nullable Uri error, Payload payload) implements NodeMessage {}

  /**
   * Traffic of a session whose client has resumed it through another node.
   *
   * @param relay a number that the client's node has chosen
   * @param toClient whether the session's node is the sender
   */
  record Relayed(long relay, boolean toClient, RelayStep step, Payload payload)
      implements NodeMessage {}
}
