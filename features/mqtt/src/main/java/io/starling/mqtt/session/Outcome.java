package io.starling.mqtt.session;

import io.starling.mqtt.packet.ReasonCode;
import io.starling.router.port.CloseCause;
import io.starling.router.port.RefusalKind;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a request, a login or a session ended: a reason code with its reason string.
 *
 * @param kind the meaning, if the outcome is a refusal
 */
record Outcome(ReasonCode reason, String text, RefusalKind kind) {

  private static final Map<Uri, ReasonCode> REASONS =
      Map.ofEntries(
          Map.entry(WampUris.NOT_AUTHORIZED, ReasonCode.NOT_AUTHORIZED),
          Map.entry(WampUris.NO_MATCHING_AUTH_METHOD, ReasonCode.NOT_AUTHORIZED),
          Map.entry(WampUris.AUTHENTICATION_REQUIRED, ReasonCode.NOT_AUTHORIZED),
          Map.entry(WampUris.AUTHENTICATION_DENIED, ReasonCode.BAD_USER_NAME_OR_PASSWORD),
          Map.entry(WampUris.NO_SUCH_REALM, ReasonCode.SERVER_UNAVAILABLE),
          Map.entry(WampUris.INVALID_URI, ReasonCode.TOPIC_NAME_INVALID),
          Map.entry(WampUris.LIMIT_EXCEEDED, ReasonCode.QUOTA_EXCEEDED),
          Map.entry(WampUris.RATE_LIMITED, ReasonCode.QUOTA_EXCEEDED),
          Map.entry(WampUris.PAYLOAD_SIZE_EXCEEDED, ReasonCode.QUOTA_EXCEEDED),
          Map.entry(WampUris.PROCEDURE_ALREADY_EXISTS, ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR),
          Map.entry(WampUris.PROTOCOL_VIOLATION, ReasonCode.PROTOCOL_ERROR));

  /** Creates a success, the end of a session, or a refusal after which a retry can help. */
  Outcome(ReasonCode reason, String text) {
    this(reason, text, RefusalKind.UNAVAILABLE);
  }

  /** Returns the refusal of a request that the client has to correct. */
  static Outcome invalid(ReasonCode reason, String text) {
    return new Outcome(reason, text, RefusalKind.INVALID);
  }

  /** Returns the refusal of a request or a login. */
  static Outcome of(Uri error, @Nullable Object text) {
    return new Outcome(
        REASONS.getOrDefault(error, ReasonCode.UNSPECIFIED_ERROR),
        text == null ? error.text() : text.toString(),
        RefusalKind.of(error));
  }

  static Outcome of(Error error) {
    Outcome outcome =
        of(
            error.error(),
            error.payload() instanceof ValuePayload values && !values.args().isEmpty()
                ? values.args().getFirst()
                : null);
    // A SUBACK cannot have this reason code.
    ReasonCode reason =
        error.requestType() == MessageType.PUBLISH
                && error.error().equals(WampUris.INVALID_ARGUMENT)
            ? ReasonCode.PAYLOAD_FORMAT_INVALID
            : outcome.reason;
    return new Outcome(reason, outcome.text, RefusalKind.of(error));
  }

  /** Returns why the router ends a session with GOODBYE. */
  static Outcome of(Goodbye goodbye) {
    Uri uri = goodbye.reason();
    ReasonCode reason =
        uri.equals(WampUris.SYSTEM_SHUTDOWN)
            ? ReasonCode.SERVER_SHUTTING_DOWN
            : ReasonCode.ADMINISTRATIVE_ACTION;
    return new Outcome(reason, String.valueOf(goodbye.details().getOrDefault("message", uri)));
  }

  /** Returns why the router closes a connection without a message. */
  static Outcome of(CloseCause cause) {
    ReasonCode reason =
        switch (cause) {
          case HANG_UP, SHUTDOWN -> ReasonCode.SERVER_SHUTTING_DOWN;
          case POSTPONED -> ReasonCode.SERVER_BUSY;
          default -> ReasonCode.UNSPECIFIED_ERROR;
        };
    return new Outcome(reason, cause.label());
  }

  /** Returns whether repeating the request cannot help. */
  boolean isPermanent() {
    return switch (kind.retry()) {
      case HELPS, MAY_HELP -> false;
      case AFTER_CORRECTION, NEEDLESS -> true;
    };
  }
}
