package io.starling.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.starling.cluster.link.FrameSplitter.Frames;
import io.starling.cluster.wire.LaneInflater;
import io.starling.cluster.wire.LaneReader;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Finds the frames in the input of one data connection, including those inside compressed frames.
 * While it is held, it keeps them in their order.
 *
 * <p>Threads: confined to the connection's loop.
 */
final class LaneInput {

  /** A frame in a buffer that is retained for it. */
  private record HeldFrame(ByteBuf in, int index, int length) {}

  private final ByteBufAllocator allocator;
  private final Frames receiver;
  private final FrameSplitter wire;
  private final FrameSplitter inflated;
  private final LaneInflater inflater = new LaneInflater();
  private final Queue<HeldFrame> held = new ArrayDeque<>(0);
  private boolean isHeld;
  private boolean isReleased;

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
      pass(in, index, length);
    } else if (!isReleased) {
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
    pass(in, index, length);
  }

  private void pass(ByteBuf in, int index, int length) {
    if (isHeld) {
      held.add(new HeldFrame(in.retain(), index, length));
    } else {
      receiver.frame(in, index, length);
    }
  }

  /** Keeps all further frames until {@link #proceed}. */
  void hold() {
    isHeld = true;
  }

  boolean isHeld() {
    return isHeld;
  }

  /** Passes on the frames that were kept, until the receiver calls {@link #hold} again. */
  void proceed() {
    isHeld = false;
    while (!isHeld && !held.isEmpty()) {
      HeldFrame frame = held.remove();
      try {
        receiver.frame(frame.in, frame.index, frame.length);
      } finally {
        frame.in.release();
      }
    }
  }

  void release() {
    isReleased = true;
    isHeld = false;
    held.forEach(frame -> frame.in.release());
    held.clear();
    wire.release();
    inflated.release();
    inflater.reset();
  }
}
