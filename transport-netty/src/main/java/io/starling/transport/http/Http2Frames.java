package io.starling.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.starling.transport.link.ConnectionAccount;
import io.starling.transport.link.ConnectionCosts;
import io.starling.transport.link.Disconnects;
import io.starling.transport.link.WholeFrames;
import io.starling.transport.metrics.TransportCounter;
import io.starling.transport.metrics.TransportCounters;

/**
 * Charges what the HTTP/2 codec keeps outside its streams: an unfinished header block, and the
 * replies to a client that does not read. It also bounds those replies. It precedes the codec.
 *
 * <p>Threads: confined to its loop.
 */
final class Http2Frames extends WholeFrames {

  private static final int PREFACE = 24;
  private static final int TYPE_OFFSET = 3;
  private static final int FLAGS_OFFSET = 4;

  /** The codec's buffer for a header block doubles as it grows. */
  private static final int HEADER_BLOCK = 2 * HttpPipeline.HEADERS_MAX;

  /**
   * The connection is cut above this many unwritten PING and SETTINGS acknowledgements; a normal
   * client waits for them. Netty's own limit is 10,000, and Netty then waits for the client to read
   * a GOAWAY frame.
   */
  private static final int UNWRITTEN_ACKS_MAX = 256;

  private final Channel channel;
  private final TransportCounters counters;
  private boolean isInHeaderBlock;
  private long unreadResponses;
  private int unwrittenAcks;
  private int acksOfThisRead;

  Http2Frames(Channel channel, TransportCounters counters) {
    super(ConnectionAccount.of(channel), PREFACE, Http2CodecUtil.FRAME_HEADER_LENGTH);
    this.channel = channel;
    this.counters = counters;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    super.channelRead(context, message);
    int acks = acksOfThisRead;
    acksOfThisRead = 0;
    if (acks > 0) { // The codec has queued them, and flushes when the read is complete.
      var _ = context.write(Unpooled.EMPTY_BUFFER).addListener(_ -> written(acks));
    }
  }

  private void written(int acks) {
    unwrittenAcks -= acks;
    updateCharge();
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
    byte flags = in.getByte(index + FLAGS_OFFSET);
    if (type == Http2FrameTypes.HEADERS || type == Http2FrameTypes.CONTINUATION) {
      isInHeaderBlock = (flags & Http2Flags.END_HEADERS) == 0;
    }
    if (type == Http2FrameTypes.HEADERS) {
      unreadResponses++;
    } else if ((type == Http2FrameTypes.PING || type == Http2FrameTypes.SETTINGS)
        && (flags & Http2Flags.ACK) == 0) {
      needsAck();
    }
  }

  private void needsAck() {
    acksOfThisRead++;
    if (++unwrittenAcks > UNWRITTEN_ACKS_MAX && channel.isOpen()) {
      counters.add(TransportCounter.UNREAD_REPLIES);
      Disconnects.cut(channel);
    }
  }

  @Override
  protected long keptByDecoder() {
    if (channel.isWritable()) {
      unreadResponses = 0;
    }
    return (isInHeaderBlock ? HEADER_BLOCK : 0)
        + (unreadResponses + unwrittenAcks) * ConnectionCosts.QUEUED_WRITE;
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable()) {
      updateCharge();
    }
    context.fireChannelWritabilityChanged();
  }
}
