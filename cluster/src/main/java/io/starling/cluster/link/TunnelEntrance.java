package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.starling.cluster.link.Greeting.Ready;
import io.starling.cluster.link.Greeting.TunnelWanted;
import io.starling.cluster.wire.FrameSplitter;
import io.starling.cluster.wire.WireViolation;
import java.util.List;

/**
 * The dialer's end of a tunnel. It requests the tunnel from the relaying node, and withholds {@code
 * channelActive} from the later handlers until it is open. Their TLS session ends at the
 * destination, so the relaying node sees only encrypted bytes.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel, which is handled.
final class TunnelEntrance extends ByteToMessageDecoder {

  private final TunnelWanted wanted;

  TunnelEntrance(TunnelWanted wanted) {
    this.wanted = wanted;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    // Fired later, once the tunnel is open.
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent done && done.isSuccess()) {
      context.writeAndFlush(
          FrameSplitter.framed(context.alloc(), GreetingCodec.write(wanted)),
          context.voidPromise());
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < FrameSplitter.HEAD) {
      return;
    }
    int length = in.getInt(in.readerIndex());
    if (length < 0 || length > FrameChannel.GREETING_MAX) {
      throw new WireViolation("expected a tunnel, found a frame of " + length + " bytes");
    }
    if (in.readableBytes() < FrameSplitter.HEAD + length) {
      return;
    }
    in.skipBytes(FrameSplitter.HEAD);
    byte[] greeting = ByteBufUtil.getBytes(in.readSlice(length));
    if (!(GreetingCodec.read(greeting) instanceof Ready)) {
      throw new WireViolation("expected a tunnel, found something else");
    }
    context.fireChannelActive();
    context.pipeline().remove(this);
  }
}
