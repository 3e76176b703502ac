package io.starling.router.port;

import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * What routers of a cluster say to each other about calls and events.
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
 * {@link LinkOrder}. A payload is borrowed from who hands the message over.
 */
public sealed interface NodeMessage {

  /** Returns the payload, empty for messages without one. */
  default Payload payload() {
    return Payload.EMPTY;
  }

  /**
   * An event for the subscribers that the receiving node has now; it never goes on to another node.
   *
   * @param id the publication id
   * @param receivers the black and white lists, applied where the subscribers are
   * @param retained how it is to be kept for later subscribers, or null
   * @param awaited how its slow subscribers are waited for, or null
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
   * @param registration the id that the callee was told
   * @param session the callee
   * @param procedure the procedure, null when the registration says it
   * @param receiveProgress whether progressive results are welcome
   * @param more whether more chunks follow
   * @param timeoutMillis the time limit that the callee shall keep, 0 for none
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
   * @param interrupt how the callee is to be told, null for not at all; after {@link
   *     CancelMode#KILL} its answer is still awaited
   */
  record Released(long call, long session, @Nullable CancelMode interrupt) implements NodeMessage {}

  /** The callee was invoked with the first chunk, so that the next ones may come. */
  record Accepted(long call) implements NodeMessage {}

  /** The callee was not invoked. */
  record Rejected(long call, Rejection reason, Payload payload) implements NodeMessage {}

  /** A result of the callee. */
  record Yielded(long call, YieldOptions options, Payload payload) implements NodeMessage {}

  /** An error of the callee, or of its node in the callee's place. */
  record Failed(long call, ErrorDetails details, Uri error, Payload payload)
      implements NodeMessage {}

  /**
   * A question for the receiving node's part of an answer of the meta API.
   *
   * @param question a number that the answer repeats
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
   * Something of a client that has come back to another node than that of its session.
   *
   * @param relay a number that the client's node has chosen
   * @param toClient whether the session's node says it
   */
  record Relayed(long relay, boolean toClient, RelayStep step, Payload payload)
      implements NodeMessage {}
}
