package io.starling.client.transport;

import io.netty.handler.ssl.SslContext;
import io.starling.wamp.message.SerializerFormat;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * How connections are made.
 *
 * @param endpoint where to
 * @param tls the TLS context, present exactly when the endpoint wants TLS
 * @param proxy the HTTP proxy on the way, null for none
 * @param serializers the formats offered, the best one first
 * @param messageBytesMax the longest message accepted
 * @param outboundBytesMax how much may wait to leave while the connection counts as writable
 * @param connectTimeout how long a connection may take
 * @param pingInterval how long the router may be silent before it is pinged, zero for ever
 * @param pingTimeout how long it may be silent after that
 * @param compression whether WebSocket compression is offered
 * @param relayBytesMax present for the connection of a {@link Relay}: the largest message that it
 *     sends, unless the router announces a lower limit
 */
public record ConnectorSettings(
    Endpoint endpoint,
    @Nullable SslContext tls,
    @Nullable Proxy proxy,
    List<SerializerFormat> serializers,
    int messageBytesMax,
    int outboundBytesMax,
    Duration connectTimeout,
    Duration pingInterval,
    Duration pingTimeout,
    boolean compression,
    OptionalInt relayBytesMax) {

  /**
   * An HTTP proxy.
   *
   * @param login {@code user:password}, or null when it asks for none
   */
  public record Proxy(String host, int port, @Nullable String login) {

    /** Does not show the login. */
    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  /** Returns the host that is connected to. */
  String nextHost() {
    return proxy == null ? endpoint.host() : proxy.host();
  }

  /** Returns the port that is connected to. */
  int nextPort() {
    return proxy == null ? endpoint.port() : proxy.port();
  }
}
