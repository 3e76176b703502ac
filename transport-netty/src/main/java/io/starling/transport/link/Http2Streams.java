package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.ReferenceCountUtil;

/**
 * Lets a link use a stream of an HTTP/2 connection like a socket (RFC 8441). The link's bytes are
 * the stream's data, and the end of the stream is the end of the connection.
 *
 * <p>While reading is paused, the client's flow-control window is not replenished. Output counts as
 * queued until the client's window allows it and the network has taken it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Failures surface as a closed channel.
public final class Http2Streams {

  private Http2Streams() {}

  /** Prepares a stream whose request has been answered for the link that is added next. */
  public static void carryBytes(NettyLoop loop, Http2StreamChannel stream) {
    stream.pipeline().addLast(new Octets(loop));
  }

  static long queuedBytes(Http2StreamChannel stream) {
    return stream.isWritable()
        ? stream.config().getWriteBufferHighWaterMark() + 1L - stream.bytesBeforeUnwritable()
        : stream.config().getWriteBufferLowWaterMark() + stream.bytesBeforeWritable();
  }

  /** Ends the output. The stream closes once the client has ended its side too. */
  static void end(Http2StreamChannel stream) {
    stream.writeAndFlush(new DefaultHttp2DataFrame(true), stream.voidPromise());
  }

  /** Converts between DATA frames and plain bytes. */
  private static final class Octets extends ChannelDuplexHandler {

    private final NettyLoop loop;

    Octets(NettyLoop loop) {
      this.loop = loop;
    }

    /** Copies each frame, so that a partial message does not pin the connection's read buffer. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      try {
        if (message instanceof Http2DataFrame data) {
          ByteBuf content = data.content();
          int size = content.readableBytes();
          if (size > 0) {
            context.fireChannelRead(
                loop.newBuffer(size).writeBytes(content, content.readerIndex(), size));
          }
          if (data.isEndStream()) {
            // Treats the end of the stream like a closed connection.
            context.close();
          }
        }
      } finally {
        ReferenceCountUtil.release(message);
      }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      context.write(
          message instanceof ByteBuf octets ? new DefaultHttp2DataFrame(octets) : message, promise);
    }
  }
}
