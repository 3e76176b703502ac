package io.starling.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.ConnectionCosts;
import io.starling.transport.link.WholeFrames;

/**
 * Charges what the HTTP/2 codec keeps outside its streams: an unfinished header block, and the
 * replies to a client that does not read. It precedes the codec.
 *
 * <p>Threads: confined to its loop.
 */
final class Http2Frames extends WholeFrames {

  private static final int PREFACE = 24;
  private static final int TYPE_OFFSET = 3;
  private static final int FLAGS_OFFSET = 4;

  /** The codec's buffer for a header block doubles as it grows. */
  private static final int HEADER_BLOCK = 2 * HttpPipeline.HEADERS_MAX;

  private final Channel channel;
  private boolean isInHeaderBlock;
  private long unreadReplies;

  Http2Frames(Channel channel) {
    super(ConnectionAccount.of(channel), PREFACE, Http2CodecUtil.FRAME_HEADER_LENGTH);
    this.channel = channel;
  }

  @Override
  protected int frameSize(ByteBuf in, int index) {
    int payload = in.getUnsignedMedium(index);
    return payload > Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE
        ? INVALID
        : Http2CodecUtil.FRAME_HEADER_LENGTH + payload;
  }

  @Override
  protected void passing(ByteBuf in, int index, int size) {
    byte type = in.getByte(index + TYPE_OFFSET);
    if (type == Http2FrameTypes.HEADERS || type == Http2FrameTypes.CONTINUATION) {
      isInHeaderBlock = (in.getByte(index + FLAGS_OFFSET) & Http2Flags.END_HEADERS) == 0;
    }
    if (type != Http2FrameTypes.DATA && type != Http2FrameTypes.WINDOW_UPDATE) {
      unreadReplies++;
    }
  }

  @Override
  protected long keptByDecoder() {
    if (channel.isWritable()) {
      unreadReplies = 0;
    }
    return (isInHeaderBlock ? HEADER_BLOCK : 0) + unreadReplies * ConnectionCosts.QUEUED_WRITE;
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable()) {
      updateCharge();
    }
    context.fireChannelWritabilityChanged();
  }
}
