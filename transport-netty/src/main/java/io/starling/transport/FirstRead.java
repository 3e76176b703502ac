package io.starling.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.ConnectionCosts;
import io.starling.transport.link.DeferredWork;
import io.starling.transport.link.HeldInput;
import io.starling.transport.link.InputEnd;
import io.starling.transport.metrics.TransportCounters;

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
final class FirstRead extends ChannelInboundHandlerAdapter implements HeldInput.Reader<ByteBuf> {

  /** Enough for a ClientHello or an upgrade request. More bytes than these do not wait. */
  static final int WAITING_BYTES_MAX = 4 << 10;

  private final Channel channel;
  private final DeferredWork deferred;
  private final HeldInput<ByteBuf> held;

  FirstRead(Channel channel, DeferredWork deferred, TransportCounters counters) {
    this.channel = channel;
    this.deferred = deferred;
    this.held = new HeldInput<>(this, counters);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!(message instanceof ByteBuf in)
        || held.memory() + in.readableBytes() > WAITING_BYTES_MAX
        || !InputEnd.isWatched(channel)) {
      held.proceed();
      pass(message);
    } else if (held.isHeld()) {
      keep(in);
    } else if (!deferred.tryRun(() -> pass(in))) {
      held.hold();
      keep(in);
      deferred.add(held::proceed);
    }
  }

  /** Copies the bytes, because a read buffer can be much larger than its content. */
  private void keep(ByteBuf in) {
    try {
      held.add(channel.alloc().directBuffer(in.readableBytes()).writeBytes(in));
    } finally {
      in.release();
    }
  }

  private void pass(Object message) {
    if (channel.pipeline().context(this) != null) {
      channel.pipeline().remove(this);
    }
    channel.pipeline().fireChannelRead(message);
  }

  @Override
  public void read(ByteBuf in) {
    pass(in);
    channel.pipeline().fireChannelReadComplete();
  }

  @Override
  public void release(ByteBuf in) {
    in.release();
  }

  @Override
  public long memoryOf(ByteBuf in) {
    return (long) ConnectionCosts.QUEUED_FRAME + in.readableBytes();
  }

  @Override
  public void charge(long bytes) {
    ConnectionAccount.of(channel).add(bytes);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent && held.isHeld()) {
      held.end(() -> InputEnd.reportAgain(channel));
      held.proceed();
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (held.isHeld()) {
      held.end(() -> channel.pipeline().fireExceptionCaught(cause));
      held.proceed();
    } else {
      context.fireExceptionCaught(cause);
    }
  }

  /** The node has closed the connection, for example after the handshake timeout. */
  @Override
  public void channelInactive(ChannelHandlerContext context) {
    held.discard();
    context.fireChannelInactive();
  }
}
