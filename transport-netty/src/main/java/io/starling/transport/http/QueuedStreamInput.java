package io.starling.transport.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameStream;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.ConnectionCosts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Charges the data that Netty queues for a WebSocket on an HTTP/2 stream while the router does not
 * read it. It sits between the codec and the streams.
 *
 * <p>Threads: confined to its loop.
 */
final class QueuedStreamInput extends ChannelInboundHandlerAdapter {

  private final Map<Http2FrameStream, StreamQueue> queues = new HashMap<>();

  /** Adds a handler to a stream's pipeline, which must precede the one that consumes its frames. */
  void watch(Http2StreamChannel stream) {
    StreamQueue queue = new StreamQueue(stream);
    queues.put(stream.stream(), queue);
    stream.pipeline().addLast(queue);
    var _ = stream.closeFuture().addListener(_ -> queues.remove(stream.stream()));
  }

  /** Returns the watched streams that are open. */
  List<Channel> streams() {
    return queues.values().stream().<Channel>map(queue -> queue.stream).toList();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    context.fireChannelRead(
        message instanceof Http2DataFrame data ? chargeIfPaused(data) : message);
  }

  private Http2DataFrame chargeIfPaused(Http2DataFrame data) {
    StreamQueue queue = queues.get(data.stream());
    return queue == null || queue.stream.config().isAutoRead() ? data : queue.add(data);
  }

  private static final class StreamQueue extends ChannelInboundHandlerAdapter {
    private final Http2StreamChannel stream;
    private long bytes;

    StreamQueue(Http2StreamChannel stream) {
      this.stream = stream;
    }

    /** Returns a copy, because the frame would keep the socket's whole read buffer. */
    Http2DataFrame add(Http2DataFrame data) {
      try {
        change(memoryOf(data));
        Http2DataFrame copy = data.copy();
        copy.stream(data.stream());
        return copy;
      } finally {
        data.release();
      }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (bytes > 0 && message instanceof Http2DataFrame data) {
        change(-Math.min(bytes, memoryOf(data)));
      }
      context.fireChannelRead(message);
    }

    private void change(long difference) {
      bytes += difference;
      ConnectionAccount.of(stream).add(difference);
    }

    private static int memoryOf(Http2DataFrame data) {
      return ConnectionCosts.QUEUED_FRAME + data.content().readableBytes();
    }
  }
}
