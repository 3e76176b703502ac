package io.starling.transport.link;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;

/**
 * Closes the connections that clients have left. Closing a socket and ending its session take
 * several times as long as reading the end of its input. So when many clients leave at once, their
 * connections are closed as {@link DeferredWork}.
 */
final class Disconnects {

  private Disconnects() {}

  /** Makes Netty report the end of a channel's input. The handler must then call {@link #close}. */
  static void pace(Channel channel) {
    channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
  }

  /**
   * Closes a channel whose input has ended, without a TLS shutdown. It cannot wait if its output
   * has ended too, because every poll would then report it again.
   */
  static void close(ChannelLink link) {
    Channel channel = link.channel;
    DeferredWork deferred = link.loop.deferred();
    Runnable close =
        () -> {
          channel.unsafe().close(channel.unsafe().voidPromise());
          link.loop.readClock();
          // Netty reports the close in a later task, where the turn would not count its cost.
          link.channelClosed();
        };
    if (channel instanceof DuplexChannel duplex && duplex.isOutputShutdown()) {
      close.run();
    } else if (!deferred.tryRun(close)) {
      deferred.add(close);
    }
  }
}
