package io.starling.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.uring.IoUringChannelOption;
import io.netty.channel.uring.IoUringSocketChannel;
import io.starling.transport.limits.SilenceLimits;
import jdk.net.ExtendedSocketOptions;

/**
 * TCP keep-alive settings. They detect dead peers on raw sockets, whose clients get no pings.
 *
 * <p>The kernel sends no probes while it has unacknowledged data: see {@link
 * io.starling.transport.link.VanishedPeers}.
 *
 * @param seconds the idle time before the first probe, and between probes; 0 uses the kernel's
 *     default of two hours
 * @param missed the number of unanswered probes after which the connection is closed
 */
record KeepAlive(int seconds, int missed) {
  /** The maximum that Linux accepts. */
  private static final int SECONDS_MAX = 32_767;

  /** Derives the settings from the ping interval and the ping limit. */
  static KeepAlive of(SilenceLimits limits) {
    // Rounds up, because the kernel counts whole seconds and rejects 0.
    long seconds = limits.pingInterval().plusNanos(999_999_999).toSeconds();
    return new KeepAlive((int) Math.min(SECONDS_MAX, seconds), limits.pingMissed());
  }

  /** Enables keep-alive on a connection. */
  void watch(Channel connection) {
    ChannelConfig config = connection.config();
    config.setOption(ChannelOption.SO_KEEPALIVE, true);
    if (seconds == 0) {
      return;
    }
    switch (connection) {
      case EpollSocketChannel _ -> {
        config.setOption(EpollChannelOption.TCP_KEEPIDLE, seconds);
        config.setOption(EpollChannelOption.TCP_KEEPINTVL, seconds);
        config.setOption(EpollChannelOption.TCP_KEEPCNT, missed);
      }
      case IoUringSocketChannel _ -> {
        config.setOption(IoUringChannelOption.TCP_KEEPIDLE, seconds);
        config.setOption(IoUringChannelOption.TCP_KEEPINTVL, seconds);
        config.setOption(IoUringChannelOption.TCP_KEEPCNT, missed);
      }
      case NioSocketChannel _ -> {
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), seconds);
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), seconds);
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), missed);
      }
      default -> {}
    }
  }
}
