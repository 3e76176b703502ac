package io.starling.client.transport;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshakeException;
import io.netty.handler.ssl.NotSslRecordException;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** A failed connection attempt. The message has the address and the likely cause. */
public final class NotConnectedException extends IOException {
  private static final long serialVersionUID = 1L;

  private NotConnectedException(Endpoint endpoint, String reason, @Nullable Throwable cause) {
    super("cannot connect to " + endpoint.place() + ": " + reason, cause);
  }

  /** No address accepted the connection. */
  static NotConnectedException refused(ConnectorSettings settings, @Nullable Throwable cause) {
    Endpoint endpoint = settings.endpoint();
    String reason =
        switch (cause) {
          case UnknownHostException ignored -> "the host is not known";
          case ConnectTimeoutException ignored -> "it does not answer";
          case ConnectException refused when FailureText.of(refused).contains("refused") ->
              "nothing is listening at that address";
          case IOException missing
              when endpoint.isUnix() && FailureText.of(missing).contains("No such file") ->
              "there is no such socket";
          case null, default -> FailureText.of(cause);
        };
    String culprit = settings.proxy() == null ? "" : "the proxy " + settings.proxy() + ": ";
    return new NotConnectedException(endpoint, culprit + reason, cause);
  }

  /** The proxy did not open a tunnel. */
  static NotConnectedException byProxy(Endpoint endpoint, Throwable cause) {
    return new NotConnectedException(
        endpoint, "the proxy opened no tunnel: " + FailureText.of(cause), cause);
  }

  /** The peer accepted the connection, but the handshake failed. */
  static NotConnectedException misunderstood(Endpoint endpoint, @Nullable Throwable cause) {
    if (cause instanceof NotConnectedException known) {
      return known;
    }
    String reason =
        switch (cause) {
          case null -> "it has closed the connection without an answer" + tlsHint(endpoint);
          case NotSslRecordException ignored ->
              "it does not speak TLS; use " + endpoint.scheme(false) + " to connect without TLS";
          case WebSocketClientHandshakeException page when isPage(page.response()) ->
              "there is no WebSocket endpoint at "
                  + endpoint.path().replaceFirst("\\?.*", "") // A query may hold a secret.
                  + " ("
                  + page.response().status()
                  + ("/ws".equals(endpoint.path()) ? ")" : "); the usual path is /ws");
          case CodecException invalid
              when FailureText.of(invalid).contains("WebSocket Extension") ->
              FailureText.of(invalid) + "; turn compression off for this router";
          case SSLHandshakeException untrusted when FailureText.of(untrusted).contains("PKIX") ->
              "its certificate was not issued by a trusted certificate authority";
          default -> FailureText.of(cause);
        };
    return new NotConnectedException(endpoint, reason, cause);
  }

  /** Returns whether the response is an ordinary web page, or a 404. */
  private static boolean isPage(@Nullable HttpResponse response) {
    return response != null
        && (response.status().equals(HttpResponseStatus.OK)
            || response.status().equals(HttpResponseStatus.NOT_FOUND));
  }

  /** The peer is silent. For example, a TLS server waits for more than a raw socket handshake. */
  static NotConnectedException unanswered(Endpoint endpoint, Duration limit) {
    String reason = "no answer within " + limit.toMillis() + " ms" + tlsHint(endpoint);
    return new NotConnectedException(endpoint, reason, null);
  }

  private static String tlsHint(Endpoint endpoint) {
    return endpoint.isTls() || endpoint.isUnix()
        ? ""
        : "; if it expects TLS, use " + endpoint.scheme(true);
  }
}
