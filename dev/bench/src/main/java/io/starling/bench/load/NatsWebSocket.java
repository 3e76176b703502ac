package io.starling.bench.load;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/** A client of NATS over WebSocket. Each frame has any number of whole NATS messages. */
final class NatsWebSocket extends NatsSession implements Framing.Receiver {

  private final Framing framing;
  private boolean handshakeDone;

  NatsWebSocket(Loop loop, Channel channel, Messages messages, Endpoint endpoint) {
    super(loop, channel, messages);
    this.framing = new WebSocketFraming(endpoint.address(), endpoint.path(), "nats", false);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    framing.writeHandshake(out());
  }

  @Override
  int readFrame(byte[] bytes, int from, int to) {
    if (handshakeDone) {
      return framing.readFrame(bytes, from, to, this);
    }
    int end = framing.readHandshake(bytes, from, to);
    if (end > from) {
      handshakeDone = true;
      channel.pipeline().addLast(new FramePerWrite());
    }
    return end;
  }

  @Override
  public void message(byte[] bytes, int from, int to) {
    int at = from;
    while (at < to) {
      int end = super.readFrame(bytes, at, to);
      if (end == at) {
        throw new IllegalStateException("a WebSocket frame ends inside a message");
      }
      at = end;
    }
  }

  private final class FramePerWrite extends ChannelOutboundHandlerAdapter {

    @Override
    public void write(ChannelHandlerContext context, Object output, ChannelPromise promise) {
      ByteBuf messages = (ByteBuf) output;
      int length = messages.readableBytes();
      ByteBuf frame = context.alloc().directBuffer();
      framing.writeHeader(frame, length);
      framing.finish(frame.writeBytes(messages), length);
      messages.release();
      var _ = context.write(frame, promise);
    }
  }
}
