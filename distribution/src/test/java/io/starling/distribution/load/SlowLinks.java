package io.starling.distribution.load;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.starling.simulator.ConnectionWatcher;
import java.util.concurrent.TimeUnit;

/** Limits the rate of each connection between nodes, so a burst delays data but no heartbeats. */
final class SlowLinks implements ConnectionWatcher {

  private final long bytesPerSecond;

  SlowLinks(long bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  @Override
  public void connected(Channel channel, String dialer, String acceptor) {
    if (!dialer.startsWith("node-")) {
      return;
    }
    Direction in = new Direction();
    Direction out = new Direction();
    channel
        .pipeline()
        .addFirst(
            new ChannelDuplexHandler() {
              @Override
              public void channelRead(ChannelHandlerContext context, Object bytes) {
                in.carry(
                    context, bytes, () -> context.fireChannelRead(bytes).fireChannelReadComplete());
              }

              @Override
              public void write(ChannelHandlerContext context, Object bytes, ChannelPromise sent) {
                out.carry(context, bytes, () -> context.writeAndFlush(bytes, sent));
              }
            });
  }

  private final class Direction {
    private long freeAt = System.nanoTime();

    void carry(ChannelHandlerContext context, Object bytes, Runnable arrival) {
      long now = System.nanoTime();
      long nanos = TimeUnit.SECONDS.toNanos(((ByteBuf) bytes).readableBytes()) / bytesPerSecond;
      freeAt = Math.max(freeAt, now) + nanos;
      var _ = context.executor().schedule(arrival, freeAt - now, TimeUnit.NANOSECONDS);
    }
  }
}
