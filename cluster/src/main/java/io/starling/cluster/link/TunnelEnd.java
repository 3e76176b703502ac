package io.starling.cluster.link;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * One of a tunnel's two connections, at the relaying node. It forwards bytes, and stops reading
 * while the other connection is unwritable. When one connection closes, the other is flushed and
 * closed.
 *
 * <p>Threads: both connections live on one event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel, which is handled.
final class TunnelEnd extends ChannelInboundHandlerAdapter {

  private final Channel other;

  TunnelEnd(Channel other) {
    this.other = other;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    other.writeAndFlush(bytes, other.voidPromise());
    if (!other.isWritable()) {
      context.channel().config().setAutoRead(false);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      other.config().setAutoRead(true);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    context.close();
  }
}
