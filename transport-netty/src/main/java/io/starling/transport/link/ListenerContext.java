package io.starling.transport.link;

import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

/**
 * A connection's view of the listener that accepted it.
 *
 * <p>Threads: safe for all loops.
 */
public interface ListenerContext {

  /** Describes the client. Call it after any PROXY header and TLS handshake. */
  ConnectionInfo arrival(Channel channel);

  /**
   * Describes the client of a request that proxies may have forwarded.
   *
   * @param channel a connection or an HTTP/2 stream
   * @param hops the forwarding headers; only trusted proxies' entries are used
   * @return null if two headers name different clients; the request must be refused
   */
  @Nullable ConnectionInfo arrival(Channel channel, Hops hops);

  /**
   * Counts a WebSocket on an HTTP/2 stream as a connection, until the stream closes.
   *
   * @param connectionInfo the client of the stream's request
   * @return false if the total or per-address limit is exceeded
   */
  boolean enter(Channel stream, ConnectionInfo connectionInfo, NettyLoop loop);

  /** Returns whether the listener refuses new clients, even on existing connections. */
  boolean isSuspended();

  /** Returns whether an HTTP connection can wait for another request, or must make room. */
  default boolean keepsIdleConnections() {
    return true;
  }

  /** Returns whether the client's address has too many connections already. */
  boolean isTooMany(Channel channel);
}
