package io.starling.transport.link;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import io.netty.channel.uring.IoUringSocketChannel;
import io.netty.channel.uring.IoUringTcpInfo;
import io.netty.handler.codec.http2.Http2StreamChannel;
import java.time.Duration;

/**
 * Detects dead TCP peers that have unacknowledged data, on connections without pings. TCP
 * keep-alive sends no probes in that state, and the kernel retransmits for 15 minutes.
 *
 * <p>{@code TCP_USER_TIMEOUT} would be faster, but also closes live peers that stop reading for a
 * while. So this class polls {@code TCP_INFO}, which the JDK's sockets do not provide.
 *
 * <p>Threads: safe for all.
 */
public final class VanishedPeers {

  /** A live peer acknowledges data within this time. */
  private static final long ROUND_TRIP_MILLIS = 1_000;

  private final Duration interval;
  private final long patienceMillis;

  /**
   * Uses the same timeout as pings.
   *
   * @param interval the ping interval; zero disables detection
   * @param missed the number of pings that may stay unanswered
   */
  VanishedPeers(Duration interval, int missed) {
    this.interval = interval;
    this.patienceMillis = interval.multipliedBy(1L + missed).toMillis();
  }

  /** Returns the time between two checks of a connection. */
  public Duration interval() {
    return interval;
  }

  /** Returns whether detection works for a connection. */
  public boolean canInclude(Channel connection) {
    return !interval.isZero()
        && (tcp(connection) instanceof EpollSocketChannel
            || tcp(connection) instanceof IoUringSocketChannel);
  }

  /** Returns whether a connection's peer is dead. */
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
   * Returns whether the peer has recently accepted data. This is unknown for an HTTP/2 stream,
   * which yields false.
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
   * Returns whether a peer is dead.
   *
   * @param unacknowledged the packets in flight; none if the peer's receive window is full
   * @param sent milliseconds since the last data packet, including retransmissions
   * @param heard milliseconds since the last acknowledgement, including duplicates
   */
  boolean include(long unacknowledged, long sent, long heard) {
    return unacknowledged > 0
        && heard >= patienceMillis
        && heard > sent
        && sent >= ROUND_TRIP_MILLIS;
  }
}
