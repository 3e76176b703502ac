package io.starling.router.realm;

import io.starling.router.port.CallOutcome;
import io.starling.router.port.LimitExceeded;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.Unregister;
import io.starling.wamp.message.Unsubscribe;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the router's own ERROR messages. Their one positional argument is for humans. */
public final class Errors {

  /** The text of errors that a stopping router sends. */
  public static final String STOPS = "the router is stopping";

  /** The keyword that shows whether a callee may have executed a failed call. */
  private static final String DISPATCHED = "dispatched";

  private Errors() {}

  /** Returns the error for a call that reached no callee, and so is safe to retry. */
  public static Error notDispatched(long request, Uri error, String text) {
    return new Error(
        MessageType.CALL,
        request,
        ErrorDetails.UNDELIVERED,
        error,
        Payload.of(List.of(text), Map.of(DISPATCHED, "no")));
  }

  /** Returns the error payload for a call that a callee received and may have executed. */
  public static Payload dispatchedUnknown(String text) {
    return Payload.of(List.of(text), Map.of(DISPATCHED, "unknown"));
  }

  /** Like {@link #dispatchedUnknown}, for a callee that has stopped on purpose. */
  public static Payload leftOrderly(String text) {
    return Payload.of(
        List.of(text), Map.of(DISPATCHED, "unknown", CallOutcome.Failure.ORDERLY, true));
  }

  /** Returns the refusal of a request because of a limit. */
  public static Error of(MessageType requestType, long request, LimitExceeded limitExceeded) {
    return new Error(
        requestType, request, ErrorDetails.DEFAULT, uri(limitExceeded), payload(limitExceeded));
  }

  /** Returns the error URI for an exceeded limit. */
  public static Uri uri(LimitExceeded limitExceeded) {
    return switch (limitExceeded.quota().unit()) {
      case MESSAGES, BYTES -> WampUris.RATE_LIMITED;
      case SIZE -> WampUris.PAYLOAD_SIZE_EXCEEDED;
      case NUMBER, MEMORY -> WampUris.LIMIT_EXCEEDED;
    };
  }

  /** Returns the error payload for an exceeded limit: a message, and the limit as keywords. */
  public static Payload payload(LimitExceeded limitExceeded) {
    Map<String, Object> kwargs = new LinkedHashMap<>();
    kwargs.put("limit", limitExceeded.quota().key());
    kwargs.put("max", limitExceeded.max());
    if (limitExceeded.waitNanos() > 0) {
      kwargs.put("retry_after_ms", limitExceeded.waitMillis());
    }
    return Payload.of(List.of(limitExceeded.text()), kwargs);
  }

  public static Error of(MessageType requestType, long request, Uri error, String text) {
    return of(requestType, request, error, Payload.of(text));
  }

  public static Error of(MessageType requestType, long request, Uri error, Payload payload) {
    return new Error(requestType, request, ErrorDetails.DEFAULT, error, payload);
  }

  /** Returns the error for a request to a closing session, or null if the message has no reply. */
  public static @Nullable Error unavailable(Message message, String reason) {
    return switch (message) {
      case Call call -> notDispatched(call.request(), WampUris.UNAVAILABLE, reason);
      case Publish publish when publish.options().acknowledge() ->
          unavailable(message, publish.request(), reason);
      case Subscribe subscribe -> unavailable(message, subscribe.request(), reason);
      case Unsubscribe unsubscribe -> unavailable(message, unsubscribe.request(), reason);
      case Register register -> unavailable(message, register.request(), reason);
      case Unregister unregister -> unavailable(message, unregister.request(), reason);
      default -> null;
    };
  }

  private static Error unavailable(Message message, long request, String reason) {
    return of(message.type(), request, WampUris.UNAVAILABLE, reason);
  }
}
