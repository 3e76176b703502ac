package io.starling.connectors.call;

import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.TooLongFrameException;
import io.starling.connectors.oauth.NoToken;
import io.starling.documents.expression.ExpressionException;
import io.starling.kit.http.CallerText;
import io.starling.kit.http.Unreachable;
import io.starling.router.port.MemoryRefusal;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The WAMP error that ends a connector's call, and the tables that choose it. */
final class Failure extends RuntimeException {

  static final Uri NOT_FOUND = Uri.of("starling.error.not_found");
  static final Uri CONFLICT = Uri.of("starling.error.conflict");
  static final Uri RATE_LIMITED = Uri.of("starling.error.rate_limited");
  static final Uri BAD_GATEWAY = Uri.of("starling.error.bad_gateway");

  private static final long serialVersionUID = 1;

  /** Whether the service has received the request. */
  enum Dispatched {
    NO,
    UNKNOWN,
    YES
  }

  private final transient Uri error;
  private final String callerText;
  private final transient Map<String, @Nullable Object> kwargs = new LinkedHashMap<>();

  Failure(Uri error, String message, Dispatched dispatched) {
    this(error, message, message, dispatched);
  }

  private Failure(Uri error, String message, String callerText, Dispatched dispatched) {
    super(message, null, false, false);
    this.callerText = callerText;
    this.error = error;
    kwargs.put("dispatched", dispatched.name().toLowerCase(Locale.ROOT));
  }

  /** Returns the error for a response whose status is not 2xx. */
  static Failure ofStatus(int status) {
    Uri error =
        switch (status) {
          case 401, 403 -> WampUris.NOT_AUTHORIZED;
          case 404, 410 -> NOT_FOUND;
          case 408, 504 -> WampUris.TIMEOUT;
          case 409, 412 -> CONFLICT;
          case 413 -> WampUris.PAYLOAD_SIZE_EXCEEDED;
          case 429 -> RATE_LIMITED;
          case 503 -> WampUris.UNAVAILABLE;
          default -> status / 100 == 4 ? WampUris.INVALID_ARGUMENT : BAD_GATEWAY;
        };
    return ofStatus(error, status);
  }

  static Failure ofStatus(Uri error, int status) {
    return new Failure(error, "the service responded with status " + status, Dispatched.YES)
        .with("status", (long) status);
  }

  /** Returns the error for an exception, given how far the call had come. */
  static Failure of(Throwable cause, Dispatched dispatched) {
    String message = FailureText.of(cause);
    return switch (cause) {
      case Failure known -> known;
      case NoToken none ->
          new Failure(
                  WampUris.UNAVAILABLE,
                  "cannot get an OAuth2 token: " + message,
                  "cannot get an OAuth2 token: " + none.callerText(),
                  Dispatched.NO)
              .with("retry_after_ms", none.retryAfter().toMillis());
      case Unreachable _ ->
          new Failure(
              WampUris.UNAVAILABLE,
              "the service is unreachable: " + message,
              "the service is unreachable: " + CallerText.of(cause),
              Dispatched.NO);
      case TimeoutException _ ->
          new Failure(WampUris.TIMEOUT, "the service gave " + message, dispatched);
      case MemoryRefusal full -> new Failure(full.error(), full.text(), dispatched);
      case TooLongFrameException _ ->
          new Failure(
              WampUris.PAYLOAD_SIZE_EXCEEDED,
              "the response exceeds the connector's response_size",
              Dispatched.YES);
      case ExpressionException wrong ->
          new Failure(
              dispatched == Dispatched.NO ? WampUris.INVALID_ARGUMENT : BAD_GATEWAY,
              wrong.text(),
              dispatched);
      case IllegalArgumentException _ when dispatched == Dispatched.NO ->
          new Failure(WampUris.INVALID_ARGUMENT, message, dispatched);
      case DecoderException _ when cause.getCause() instanceof SSLException tls ->
          new Failure(
              WampUris.NETWORK_FAILURE,
              "TLS failed: " + tls.getMessage(),
              CallerText.of(cause),
              dispatched);
      case IOException _ ->
          new Failure(WampUris.NETWORK_FAILURE, message, CallerText.of(cause), dispatched);
      default -> new Failure(BAD_GATEWAY, "the response is unusable: " + message, dispatched);
    };
  }

  Failure with(String keyword, @Nullable Object value) {
    kwargs.put(keyword, value);
    return this;
  }

  /** Returns the message without the addresses of the service and its issuer. */
  String callerText() {
    return callerText;
  }

  Uri error() {
    return error;
  }

  Map<String, @Nullable Object> kwargs() {
    return kwargs;
  }
}
