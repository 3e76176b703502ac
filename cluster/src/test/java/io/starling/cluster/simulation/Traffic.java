package io.starling.cluster.simulation;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.cluster.wire.ControlCodec;
import io.starling.cluster.wire.ControlMessage;

/** Counts the messages that simulated nodes send, and their size on the wire. */
public final class Traffic {

  /** The headers of one TLS record (22), and of a TCP segment and its acknowledgement (52 each). */
  private static final int OVERHEAD = 126;

  private long messages;
  private long bytes;

  /** Returns the size of a message on the wire, if it travels in a packet of its own. */
  public static int sizeOf(ControlMessage message) {
    ByteBuf frame = Unpooled.buffer();
    ControlCodec.write(message, frame);
    return frame.readableBytes() + OVERHEAD;
  }

  void add(int size) {
    messages++;
    bytes += size;
  }

  public long messages() {
    return messages;
  }

  public long bytes() {
    return bytes;
  }

  public void reset() {
    messages = 0;
    bytes = 0;
  }
}
