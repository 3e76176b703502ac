package io.starling.transport.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import io.starling.transport.link.Disconnects;
import io.starling.transport.link.NettyLoop;

/**
 * Leaves the close of an HTTP/2 connection to {@link Disconnects} when its client has left. It sits
 * between the codec and the streams, because Netty would otherwise visit every stream at once.
 *
 * <p>Threads: confined to its loop.
 */
final class Http2InputEnd extends ChannelInboundHandlerAdapter {

  private final NettyLoop loop;
  private final QueuedStreamInput webSockets;

  Http2InputEnd(NettyLoop loop, QueuedStreamInput webSockets) {
    this.loop = loop;
    this.webSockets = webSockets;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      Disconnects.closeHttp2(loop, context.channel(), webSockets::streams);
    } else if (!(event instanceof ChannelInputShutdownReadComplete)) {
      context.fireUserEventTriggered(event);
    }
  }
}
