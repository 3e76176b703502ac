package io.starling.mqtt.bridge;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.starling.mqtt.packet.BrokerPacket;
import io.starling.mqtt.packet.BrokerPacketDecoder;
import io.starling.mqtt.packet.PacketDecoder;
import io.starling.mqtt.packet.PacketException;
import io.starling.mqtt.packet.PacketType;
import io.starling.mqtt.packet.Version;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a broker's bytes into packets, and collects the packets for the broker into few writes. It
 * reads a message only when its listener has room for it, so a backlog waits at the broker.
 *
 * <p>Threads: belongs to the channel's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
final class BrokerChannel extends ChannelInboundHandlerAdapter {

  /** The limit for packets other than PUBLISH, and the size of one write. */
  private static final int CHUNK_BYTES = 64 << 10;

  /** A decoder caches topics, so the connections of a loop share one. */
  private static final ThreadLocal<BrokerPacketDecoder> DECODERS =
      ThreadLocal.withInitial(BrokerPacketDecoder::new);

  /** Gets what happens on the connection. */
  interface Listener {

    /** Returns whether there is room for a message. If not, reading waits for {@link #resume}. */
    boolean admit(int size);

    void received(BrokerPacket packet);

    /** Packets have arrived, or the connection takes packets again. */
    void work();

    /** The connection has ended; {@code cause} is null if the broker has closed it. */
    void closed(@Nullable Throwable cause);
  }

  private final Channel channel;
  private final Version version;
  private final int messageMax;
  private final Listener listener;
  private ByteBuf input = Unpooled.buffer();
  private @Nullable ByteBuf output;

  /** The bytes that are left of an oversized message. */
  private int skipping;

  private boolean isAdmitted;
  private boolean isPaused;
  private boolean isClosed;

  BrokerChannel(Channel channel, Version version, int messageMax, Listener listener) {
    this.channel = channel;
    this.version = version;
    this.messageMax = messageMax;
    this.listener = listener;
  }

  void open() {
    channel.pipeline().addLast(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    try {
      if (!isClosed) {
        input.writeBytes(bytes);
      }
    } finally {
      bytes.release();
    }
    if (!isPaused) {
      readPackets();
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    listener.work();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable()) { // Later, because the listener may be in the middle of a write.
      channel.eventLoop().execute(() -> channel.pipeline().fireChannelReadComplete());
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    listener.closed(null);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    listener.closed(cause);
  }

  private void readPackets() {
    BrokerPacketDecoder decoder = DECODERS.get();
    isPaused = false;
    for (BrokerPacket packet = next(decoder); packet != null; packet = next(decoder)) {
      listener.received(packet);
    }
    channel.config().setAutoRead(!isPaused);
    if (!isAdmitted && input.capacity() > 2 * CHUNK_BYTES + input.readableBytes()) {
      input = Unpooled.buffer().writeBytes(input);
    } else {
      input.discardSomeReadBytes();
    }
  }

  private @Nullable BrokerPacket next(BrokerPacketDecoder decoder) {
    int skipped = Math.min(skipping, input.readableBytes());
    skipping -= skipped;
    int size = isClosed ? 0 : PacketDecoder.packetSize(input.skipBytes(skipped));
    if (size == 0) {
      return null;
    }
    if (PacketType.of(input.getUnsignedByte(input.readerIndex())) == PacketType.PUBLISH) {
      isAdmitted = isAdmitted || listener.admit(size > messageMax ? 0 : size);
      isPaused = !isAdmitted;
      if (isPaused || size > messageMax) {
        return isPaused ? null : skip(size);
      }
    } else if (size > CHUNK_BYTES) {
      throw PacketException.protocolError("a control packet has " + size + " bytes");
    }
    if (size > input.readableBytes()) {
      return null;
    }
    isAdmitted = false;
    return decoder.decode(input, size, version);
  }

  private @Nullable BrokerPacket skip(int size) {
    int start = input.readerIndex();
    BrokerPacket head =
        BrokerPacketDecoder.skipHead(
            input, "it has " + size + " bytes, and the limit is " + messageMax);
    if (head != null) {
      skipping = size - (input.readerIndex() - start);
      isAdmitted = false;
    }
    return head;
  }

  /** Returns whether a message waits for room, and so hides the broker's later packets. */
  boolean isPaused() {
    return isPaused;
  }

  /** Offers the waiting message again. */
  void resume() {
    if (isPaused) {
      readPackets();
    }
  }

  /** Returns where to append a packet. */
  ByteBuf output() {
    if (output == null) {
      output = channel.alloc().ioBuffer();
    }
    return output;
  }

  /** Returns whether to append another message. */
  boolean isWritable() {
    if (output != null && output.readableBytes() >= CHUNK_BYTES) {
      flush();
    }
    return channel.isWritable();
  }

  void flush() {
    ByteBuf packets = output;
    if (packets != null) {
      output = null;
      channel.writeAndFlush(packets);
    }
  }

  void close() {
    isClosed = true;
    if (output != null) {
      output.release();
      output = null;
    }
    channel.close();
  }
}
