package io.starling.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.DeferredWork;
import org.jspecify.annotations.Nullable;

/**
 * Paces new connections. Their first bytes start the expensive steps, such as a TLS handshake or a
 * login, so during a burst these bytes wait as {@link DeferredWork}. Clients wait for the response,
 * which paces their later steps too.
 *
 * <p>This is the first handler of the pipeline, until it has passed the bytes on. It does that
 * early if the client sends much or disconnects, so the other handlers see the usual events in the
 * usual order.
 *
 * <p>Threads: confined to the connection's loop.
 */
final class FirstRead extends ChannelInboundHandlerAdapter {

  /** Enough for a ClientHello or an upgrade request. More bytes than these do not wait. */
  static final int WAITING_BYTES_MAX = 4 << 10;

  private final DeferredWork deferred;
  private @Nullable ByteBuf waiting;

  FirstRead(DeferredWork deferred) {
    this.deferred = deferred;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf earlier = waiting;
    int room = WAITING_BYTES_MAX - (earlier == null ? 0 : earlier.readableBytes());
    if (!(message instanceof ByteBuf in) || in.readableBytes() > room) {
      passWaiting(context);
      pass(context, message);
    } else if (earlier != null) {
      append(context, earlier, in);
    } else if (!deferred.tryRun(() -> pass(context, in))) {
      defer(context, in);
    }
  }

  private void defer(ChannelHandlerContext context, ByteBuf in) {
    // Without this option, the end of the input would close the channel and lose the bytes.
    if (!context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true)) {
      pass(context, in);
      return;
    }
    ByteBuf copy = context.alloc().directBuffer(in.readableBytes());
    waiting = copy;
    append(context, copy, in);
    deferred.add(() -> passWaiting(context));
  }

  /** Copies the bytes, because a read buffer can be much larger than its content. */
  private static void append(ChannelHandlerContext context, ByteBuf copy, ByteBuf in) {
    try {
      ConnectionAccount.of(context.channel()).add(in.readableBytes());
      copy.writeBytes(in);
    } finally {
      in.release();
    }
  }

  private void passWaiting(ChannelHandlerContext context) {
    ByteBuf in = waiting;
    if (in != null) {
      waiting = null;
      ConnectionAccount.of(context.channel()).add(-in.readableBytes());
      context.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
      pass(context, in);
      context.pipeline().fireChannelReadComplete();
    }
  }

  private void pass(ChannelHandlerContext context, Object message) {
    if (!context.isRemoved()) {
      context.pipeline().remove(this);
    }
    context.pipeline().fireChannelRead(message);
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // Nothing depends on the outcome of the close.
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent && waiting != null) {
      passWaiting(context);
      context.executor().execute(context::close); // After the response has been flushed.
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (waiting == null) {
      context.fireExceptionCaught(cause);
    } else {
      passWaiting(context);
      context.pipeline().fireExceptionCaught(cause);
    }
  }

  /** The node has closed the connection, for example after the handshake timeout. */
  @Override
  public void channelInactive(ChannelHandlerContext context) {
    ByteBuf in = waiting;
    if (in != null) {
      waiting = null;
      in.release();
    }
    context.fireChannelInactive();
  }
}
