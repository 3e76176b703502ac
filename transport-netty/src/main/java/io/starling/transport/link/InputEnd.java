package io.starling.transport.link;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import java.util.function.Consumer;

/**
 * Closes a client's socket when its input has ended. Netty would do that at once, and so discard
 * any {@link HeldInput}. With this handler, the end is an event that passes the earlier handlers,
 * and each of them can delay it. A {@link ChannelLink} replaces this handler.
 *
 * <p>Threads: confined to the connection's loop.
 */
public final class InputEnd extends ChannelInboundHandlerAdapter {

  private Consumer<Channel> close = Disconnects::cut;

  private InputEnd() {}

  /** Lets all handlers that are in the pipeline now delay the end, if the socket can report it. */
  public static void watch(Channel socket) {
    remove(socket);
    if (socket.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true)) {
      socket.pipeline().addLast(new InputEnd());
    }
  }

  /** Returns whether the end can be delayed. A Unix socket of the JDK closes by itself. */
  public static boolean isWatched(Channel socket) {
    return socket.pipeline().get(InputEnd.class) != null;
  }

  /** Replaces the way in which the socket is closed. */
  public static void closeWith(Channel socket, Consumer<Channel> close) {
    InputEnd handler = socket.pipeline().get(InputEnd.class);
    if (handler != null) {
      handler.close = close;
    }
  }

  /** Repeats an end that a handler has delayed, after the responses to its input are flushed. */
  public static void reportAgain(Channel socket) {
    socket
        .eventLoop()
        .execute(
            () -> socket.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE));
  }

  /** Leaves the event to the later handlers. Returns false if the socket does not report it. */
  static boolean remove(Channel socket) {
    InputEnd handler = socket.pipeline().get(InputEnd.class);
    if (handler != null) {
      socket.pipeline().remove(handler);
    }
    return handler != null;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      close.accept(context.channel());
    } else if (!(event instanceof ChannelInputShutdownReadComplete)) {
      context.fireUserEventTriggered(event);
    }
  }
}
