package io.starling.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.starling.testing.HeldInputContract.Ending;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** An embedded channel that reports the end of its input as a TCP socket does. */
@SuppressWarnings("exports") // Only tests use it.
public final class HalfClosingChannel extends EmbeddedChannel {

  private ChannelConfig config;

  public HalfClosingChannel() {}

  @Override
  public ChannelConfig config() {
    if (config == null) { // The superclass's constructor asks for it.
      config =
          new DefaultChannelConfig(this) {
            @Override
            public <T> boolean setOption(ChannelOption<T> option, T value) {
              return option.equals(ChannelOption.ALLOW_HALF_CLOSURE)
                  || super.setOption(option, value);
            }
          };
    }
    return config;
  }

  /** Returns a last handler that records each read, and then {@code end}. */
  public static ChannelHandler recorder(List<String> seen) {
    return new SimpleChannelInboundHandler<ByteBuf>() {
      @Override
      protected void channelRead0(ChannelHandlerContext context, ByteBuf in) {
        seen.add(in.toString(StandardCharsets.US_ASCII));
      }

      @Override
      public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
      }

      @Override
      public void channelInactive(ChannelHandlerContext context) {
        seen.add("end");
      }
    };
  }

  /** Passes a string through the pipeline, without running the tasks that this causes. */
  public void receive(String text) {
    pipeline().fireChannelRead(ByteBufUtil.writeAscii(ByteBufAllocator.DEFAULT, text));
  }

  /** Ends the connection. A stop closes it. */
  public void end(Ending ending) {
    switch (ending) {
      case CLOSE, STOP -> unsafe().close(voidPromise());
      case HALF_CLOSE -> pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
      case ERROR -> pipeline().fireExceptionCaught(new IOException("connection reset by peer"));
    }
  }
}
