package io.starling.transport.link;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import io.netty.channel.uring.IoUringSocketChannel;
import io.netty.channel.uring.IoUringTcpInfo;
import io.netty.handler.codec.http2.Http2StreamChannel;
import java.time.Duration;

/**
 * Finds TCP peers that have gone while they were sent something, where no pings do. Keep-alive asks
 * nothing meanwhile, and the kernel sends again for a quarter of an hour.
 *
 * <p>Its option {@code TCP_USER_TIMEOUT} would end that sooner, but also cuts off who is there and
 * does not read for a while. So the kernel is asked what it knows, now and then. Sockets of the JDK
 * do not tell.
 *
 * <p>Threads: safe for all.
 */
public final class VanishedPeers {

  /** In this time whoever is there acknowledges what they are sent. */
  private static final long ROUND_TRIP_MILLIS = 1_000;

  private final Duration interval;
  private final long patienceMillis;

  /**
   * Gives peers up as pings do.
   *
   * @param interval of pings; zero to give up nobody
   * @param missed how many may stay unanswered
   */
  VanishedPeers(Duration interval, int missed) {
    this.interval = interval;
    this.patienceMillis = interval.multipliedBy(1L + missed).toMillis();
  }

  /** Returns how long to wait until a connection is looked at again. */
  public Duration interval() {
    return interval;
  }

  /** Returns whether it can be told of a connection. */
  public boolean canInclude(Channel connection) {
    return !interval.isZero()
        && (tcp(connection) instanceof EpollSocketChannel
            || tcp(connection) instanceof IoUringSocketChannel);
  }

  /** Returns whether the peer of a connection has gone. */
  public boolean include(Channel connection) {
    if (!tcp(connection).isOpen()) { // Its link can still be handling input.
      return false;
    }
    return switch (tcp(connection)) {
      case EpollSocketChannel epoll -> {
        EpollTcpInfo info = epoll.tcpInfo();
        yield include(info.unacked(), info.lastDataSent(), info.lastAckRecv());
      }
      case IoUringSocketChannel ring -> {
        IoUringTcpInfo info = ring.tcpInfo();
        yield include(info.unacked(), info.lastDataSent(), info.lastAckRecv());
      }
      default -> false;
    };
  }

  /**
   * Returns whether the peer of a connection has had room for data of late. Streams of HTTP/2
   * cannot be told apart.
   */
  public boolean hasTaken(Channel connection, Duration lately) {
    if (!connection.isOpen()) {
      return false;
    }
    return switch (connection) {
      case EpollSocketChannel epoll -> epoll.tcpInfo().lastDataSent() < lately.toMillis();
      case IoUringSocketChannel ring -> ring.tcpInfo().lastDataSent() < lately.toMillis();
      default -> false;
    };
  }

  private static Channel tcp(Channel connection) {
    return connection instanceof Http2StreamChannel stream ? stream.parent() : connection;
  }

  /**
   * Returns whether a peer has gone.
   *
   * @param unacknowledged packets on their way: none when the peer has no room for more
   * @param sent milliseconds since the last packet with data, be it new or sent again
   * @param heard milliseconds since the last acknowledgement, be it of nothing new
   */
  boolean include(long unacknowledged, long sent, long heard) {
    return unacknowledged > 0
        && heard >= patienceMillis
        && heard > sent
        && sent >= ROUND_TRIP_MILLIS;
  }
}
