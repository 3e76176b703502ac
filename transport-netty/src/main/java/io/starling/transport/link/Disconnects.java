package io.starling.transport.link;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Closes the connections that clients have left. Closing a socket and ending its session take
 * several times as long as reading the end of its input. So when many clients leave at once, their
 * connections are closed as {@link DeferredWork}.
 */
public final class Disconnects {

  private Disconnects() {}

  /** Closes a socket at once. The handlers for TLS and HTTP/2 would wait for the client. */
  public static void cut(Channel socket) {
    socket.unsafe().close(socket.unsafe().voidPromise());
  }

  /**
   * Makes Netty report the end of a channel's input or output, instead of closing the channel. The
   * handler must then call {@link #close} or {@link #closeAfterInput}.
   */
  static void pace(Channel channel) {
    if (InputEnd.remove(channel)) {
      channel.config().setAutoClose(false);
    }
  }

  /**
   * Called when a write has failed, usually because the client has closed without reading its
   * replies. Its last messages may still be in the socket, so reading continues until the input
   * ends. The time limit is for a channel that is paused, or whose input never ends.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // Nothing depends on the outcome of the close.
  static void closeAfterInput(ChannelLink link) {
    Channel channel = link.channel;
    long nanos = link.loop.settings().closeTimeout().toNanos();
    Future<?> limit = channel.eventLoop().schedule(() -> channel.close(), nanos, NANOSECONDS);
    channel.closeFuture().addListener(_ -> limit.cancel(false));
  }

  /** Closes a channel whose input has ended, without a TLS shutdown. */
  static void close(ChannelLink link) {
    close(link.loop, link.channel, link::channelClosed);
  }

  /**
   * Closes an HTTP/2 connection whose input has ended.
   *
   * @param webSockets returns its open streams that have a link
   */
  public static void closeHttp2(
      NettyLoop loop, Channel socket, Supplier<List<Channel>> webSockets) {
    close(loop, socket, () -> webSockets.get().forEach(Disconnects::endSession));
  }

  /** Netty may have queued input for a paused stream, so it must report that close itself. */
  private static void endSession(Channel stream) {
    ChannelLink link = stream.pipeline().get(ChannelLink.class);
    if (link != null && stream.config().isAutoRead()) {
      link.channelClosed();
    }
  }

  /** A channel cannot wait if its output has ended too, because every poll would report it. */
  private static void close(NettyLoop loop, Channel channel, Runnable endSessions) {
    DeferredWork deferred = loop.deferred();
    Runnable close =
        () -> {
          cut(channel);
          loop.readClock();
          // Netty reports the close in a later task, where the turn would not count its cost.
          endSessions.run();
        };
    if (channel instanceof DuplexChannel duplex && duplex.isOutputShutdown()) {
      close.run();
    } else if (!deferred.tryRun(close)) {
      deferred.add(close);
    }
  }
}
