package io.starling.client.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.util.concurrent.ScheduledFuture;
import io.starling.client.session.MessageTooLongException;
import io.starling.wamp.framing.RawSocketFrame;
import io.starling.wamp.framing.RawSocketHandshake;
import io.starling.wamp.framing.RawSocketHandshake.Offer;
import io.starling.wamp.message.Message;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A connection over a raw socket (WAMP, "RawSocket Transport"). */
final class RawSocketChannel extends WampChannel {

  private final Offer offered;
  private final Duration openLimit;
  private @Nullable ScheduledFuture<?> openTimer;
  private int lengthMax;

  private RawSocketChannel(Offer offered, ConnectorSettings settings, TransportListener listener) {
    super(settings, listener);
    this.offered = offered;
    this.openLimit = settings.connectTimeout();
  }

  /** Adds the handlers of a raw socket. */
  static void addTo(
      ChannelPipeline pipeline, ConnectorSettings settings, TransportListener listener) {
    Offer offer =
        new Offer(settings.serializers().getFirst(), exponent(settings.messageBytesMax()));
    pipeline.addLast(new RawSocketDecoder(offer));
    pipeline.addLast(new RawSocketChannel(offer, settings, listener));
  }

  /** Returns the base-2 logarithm of a limit, rounded up and clamped to the handshake's range. */
  private static int exponent(int bytes) {
    return Math.clamp(
        Integer.SIZE - Integer.numberOfLeadingZeros(bytes - 1),
        RawSocketHandshake.EXPONENT_MIN,
        RawSocketHandshake.EXPONENT_MAX);
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    ByteBuf request = ctx.alloc().buffer(RawSocketHandshake.LENGTH);
    request.writeInt(RawSocketHandshake.compose(offered));
    ChannelFuture ignored = ctx.writeAndFlush(request, ctx.voidPromise());
    openTimer =
        ctx.executor().schedule(this::unanswered, openLimit.toMillis(), TimeUnit.MILLISECONDS);
    ctx.fireChannelActive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
    if (event instanceof RawSocketDecoder.Agreed agreed) {
      cancelOpenTimer();
      lengthMax = agreed.lengthMax();
      open(offered.format());
      return;
    }
    if (event instanceof RawSocketDecoder.Pong) {
      pongReceived();
      return;
    }
    super.userEventTriggered(ctx, event);
  }

  private void unanswered() {
    fail(NotConnectedException.unanswered(endpoint(), openLimit));
  }

  private void cancelOpenTimer() {
    if (openTimer != null) {
      openTimer.cancel(false);
    }
  }

  @Override
  ByteBuf content(Object frame) {
    return (ByteBuf) frame;
  }

  @Override
  void appendFrame(Message message, ByteBuf out) {
    int start = out.writerIndex();
    out.writeZero(RawSocketFrame.HEAD_LENGTH);
    serializer().write(message, out);
    int length = out.writerIndex() - start - RawSocketFrame.HEAD_LENGTH;
    if (length > lengthMax) {
      throw new MessageTooLongException(length, lengthMax);
    }
    out.setInt(start, RawSocketFrame.head(RawSocketFrame.Type.MESSAGE, length));
    Relay relay = relay();
    if (relay != null) {
      relay.requireFits(length);
      if (relay.sent(RawSocketFrame.HEAD_LENGTH + length)) {
        out.writeInt(RawSocketFrame.head(RawSocketFrame.Type.PING, 0));
      }
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    cancelOpenTimer();
    super.handlerRemoved(ctx);
  }

  @Override
  Object ping(ChannelHandlerContext ctx) {
    int head = RawSocketFrame.head(RawSocketFrame.Type.PING, 0);
    return ctx.alloc().buffer(RawSocketFrame.HEAD_LENGTH).writeInt(head);
  }
}
