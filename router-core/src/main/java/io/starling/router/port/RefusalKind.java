package io.starling.router.port;

import io.starling.wamp.message.Error;
import io.starling.wamp.message.Unstored;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Map;

/**
 * What the refusal of a publication or a task means: whether it took effect, and whether a retry
 * can help. Senders decide by this table, and keep no lists of errors.
 */
public enum RefusalKind {
  /** A queue is full, or a part of the router is not ready. Every unknown error means this too. */
  UNAVAILABLE(Effect.UNKNOWN, Retry.HELPS),
  RATE_LIMITED(Effect.NONE, Retry.HELPS),
  /** An earlier publication of the same chain was refused. */
  OUT_OF_ORDER(Effect.NONE, Retry.HELPS),
  /** The event or the retained value is not on enough disks yet. */
  UNSTORED(Effect.DELIVERED, Retry.HELPS),

  INTERNAL_ERROR(Effect.UNKNOWN, Retry.MAY_HELP),
  KAFKA_FAILED(Effect.DELIVERED, Retry.MAY_HELP),

  FORBIDDEN(Effect.NONE, Retry.AFTER_CORRECTION),
  INVALID(Effect.NONE, Retry.AFTER_CORRECTION),
  TOO_LARGE(Effect.NONE, Retry.AFTER_CORRECTION),
  /** A value must not wait for room, because the removals that make room may be queued after it. */
  NO_ROOM_TO_RETAIN(Effect.NONE, Retry.AFTER_CORRECTION),
  /** The lack of room for a value was noticed after its delivery. */
  NOT_RETAINED(Effect.DELIVERED, Retry.AFTER_CORRECTION),

  /** The node sends the event to Kafka later. */
  KAFKA_DEFERRED(Effect.DELIVERED, Retry.NEEDLESS),
  /** The topic already has a higher revision. */
  SUPERSEDED(Effect.NONE, Retry.NEEDLESS);

  /** Whether subscribers have the event. Unless it is NONE, a retry needs a deduplication id. */
  public enum Effect {
    NONE,
    UNKNOWN,
    DELIVERED
  }

  /** What sending the same message again achieves. */
  public enum Retry {
    /** The sender keeps the message, and later messages wait for it. */
    HELPS,
    /** The message may be the cause. A sender sets it aside or retries it, but never drops it. */
    MAY_HELP,
    /** It fails until a person changes the message, a permission or a limit. */
    AFTER_CORRECTION,
    /** Nothing is left for the sender to do. */
    NEEDLESS
  }

  /** The option of PUBLISH with a chain id, and the keyword of {@link #OUT_OF_ORDER}. */
  public static final String CHAIN = "x_chain";

  /** The keyword that is false if the exceeded limit is one for retained values. */
  static final String RETAINED = "retained";

  /** The keyword that is true if subscribers have received such a value. */
  static final String DELIVERED = "delivered";

  private static final Map<String, RefusalKind> BY_ERROR =
      Map.ofEntries(
          Map.entry(WampUris.RATE_LIMITED.text(), RATE_LIMITED),
          Map.entry(WampUris.INTERNAL_ERROR.text(), INTERNAL_ERROR),
          Map.entry("starling.error.kafka_failed", KAFKA_FAILED),
          Map.entry(WampUris.NOT_AUTHORIZED.text(), FORBIDDEN),
          Map.entry(WampUris.OPTION_DISALLOWED_DISCLOSE_ME.text(), FORBIDDEN),
          Map.entry(WampUris.INVALID_URI.text(), INVALID),
          Map.entry(WampUris.INVALID_ARGUMENT.text(), INVALID),
          Map.entry(TaskUris.NOT_DURABLE.text(), INVALID),
          Map.entry(TaskUris.KEY_CONFLICT.text(), INVALID),
          Map.entry(WampUris.PAYLOAD_SIZE_EXCEEDED.text(), TOO_LARGE),
          Map.entry(WampUris.DEFERRED.text(), KAFKA_DEFERRED),
          Map.entry(WampUris.STALE_REVISION.text(), SUPERSEDED));

  private final Effect effect;
  private final Retry retry;

  RefusalKind(Effect effect, Retry retry) {
    this.effect = effect;
    this.retry = retry;
  }

  /** Returns the meaning of an error that has no keyword arguments. */
  public static RefusalKind of(Uri error) {
    return of(error.text(), Map.of());
  }

  /** Returns the meaning of an ERROR that this router has made. */
  public static RefusalKind of(Error error) {
    return error.payload() instanceof ValuePayload values
        ? of(error.error().text(), values.kwargs())
        : of(error.error());
  }

  /** Returns the meaning of an error, which can come from another router. */
  public static RefusalKind of(String error, Map<String, ?> kwargs) {
    if (kwargs.containsKey(CHAIN)) {
      return OUT_OF_ORDER;
    }
    if (Unstored.isMarked(kwargs)) {
      return UNSTORED;
    }
    if (Boolean.FALSE.equals(kwargs.get(RETAINED))) {
      return Boolean.TRUE.equals(kwargs.get(DELIVERED)) ? NOT_RETAINED : NO_ROOM_TO_RETAIN;
    }
    return BY_ERROR.getOrDefault(error, UNAVAILABLE);
  }

  public Effect effect() {
    return effect;
  }

  public Retry retry() {
    return retry;
  }

  /** Returns whether the sender should keep the message and send it again. */
  public boolean isTransient() {
    return retry == Retry.HELPS;
  }
}
