package io.starling.client.transport;

import io.netty.handler.ssl.SslContext;
import io.starling.wamp.message.SerializerFormat;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The settings for connecting to one router.
 *
 * @param endpoint the router's address
 * @param tls the TLS context, present exactly if the endpoint uses TLS
 * @param proxy the HTTP proxy, or null
 * @param serializers the formats to offer, in order of preference
 * @param messageBytesMax the longest message accepted
 * @param outboundBytesMax the unsent bytes above which the connection is not writable
 * @param connectTimeout the time allowed for connecting
 * @param pingInterval the idle time before the router is pinged; zero disables pings
 * @param pingTimeout the idle time allowed after a ping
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
   * @param login {@code user:password}, or null for no credentials
   */
  public record Proxy(String host, int port, @Nullable String login) {

    /** Omits the credentials. */
    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  /** Returns the next hop's host. */
  String nextHost() {
    return proxy == null ? endpoint.host() : proxy.host();
  }

  /** Returns the next hop's port. */
  int nextPort() {
    return proxy == null ? endpoint.port() : proxy.port();
  }
}
