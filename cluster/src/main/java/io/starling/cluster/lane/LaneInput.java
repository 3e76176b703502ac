package io.starling.cluster.lane;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.starling.cluster.wire.FrameSplitter;
import io.starling.cluster.wire.FrameSplitter.Frames;
import io.starling.cluster.wire.LaneInflater;
import io.starling.cluster.wire.LaneReader;

/**
 * Finds the frames in the input of one data connection, including those inside compressed frames.
 *
 * <p>Threads: confined to the connection's loop.
 */
final class LaneInput {

  private final ByteBufAllocator allocator;
  private final Frames receiver;
  private final FrameSplitter wire;
  private final FrameSplitter inflated;
  private final LaneInflater inflater = new LaneInflater();

  LaneInput(ByteBufAllocator allocator, Frames receiver) {
    this.allocator = allocator;
    this.receiver = receiver;
    this.wire = new FrameSplitter(allocator, LaneReader.LENGTH_MAX);
    this.inflated = new FrameSplitter(allocator, LaneReader.LENGTH_MAX);
  }

  /** Passes on the frames that are complete now, and keeps the rest. */
  void read(ByteBuf in) {
    wire.split(in, this::wireFrame);
  }

  private void wireFrame(ByteBuf in, int index, int length) {
    if (!LaneInflater.isCompressed(in, index, length)) {
      receiver.frame(in, index, length);
    } else {
      ByteBuf plain = inflater.inflate(in, index, length, allocator);
      try {
        inflated.split(plain, this::inflatedFrame);
      } finally {
        plain.release();
      }
    }
  }

  private void inflatedFrame(ByteBuf in, int index, int length) {
    if (length == 0) {
      inflater.reset(); // The channel's last frame also ends its DEFLATE stream.
    }
    receiver.frame(in, index, length);
  }

  void release() {
    wire.release();
    inflated.release();
    inflater.reset();
  }
}
