package io.starling.transport.link;

import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

/**
 * The listener that a connection came through: it knows what applies to the connection.
 *
 * <p>Threads: safe for all loops.
 */
public interface ListenerContext {

  /** Tells who has arrived; to be asked when all that comes before the framing has been read. */
  ConnectionInfo arrival(Channel channel);

  /**
   * Tells who has arrived when proxies may have forwarded the request.
   *
   * @param channel a connection, or a stream of HTTP/2
   * @param hops what is told of its way; believed as far as proxies are trusted
   * @return null when two proxies' headers name different clients: it is to be refused
   */
  @Nullable ConnectionInfo arrival(Channel channel, Hops hops);

  /**
   * Counts a WebSocket on a stream of HTTP/2 as a connection, until the stream is closed.
   *
   * @param connectionInfo what was told of the stream's request
   * @return false when there are too many connections, in all or from its address
   */
  boolean enter(Channel stream, ConnectionInfo connectionInfo, NettyLoop loop);

  /** Returns whether the listener takes no new clients, though their connections may be old. */
  boolean isSuspended();

  /** Returns whether an HTTP connection can wait for another request, or must make room. */
  default boolean keepsIdleConnections() {
    return true;
  }

  /** Returns whether the client's address has too many connections already. */
  boolean isTooMany(Channel channel);
}
