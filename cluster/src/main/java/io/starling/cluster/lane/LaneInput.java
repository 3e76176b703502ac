package io.starling.cluster.lane;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.starling.cluster.wire.FrameSplitter;
import io.starling.cluster.wire.FrameSplitter.Frames;
import io.starling.cluster.wire.LaneInflater;
import io.starling.cluster.wire.LaneReader;
import io.starling.transport.link.HeldInput;
import io.starling.transport.metrics.TransportCounters;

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
  private final HeldInput<HeldFrame> held;

  LaneInput(ByteBufAllocator allocator, TransportCounters counters, Frames receiver) {
    this.allocator = allocator;
    this.receiver = receiver;
    this.held = new HeldInput<>(new HeldFrames(), counters);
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
    pass(in, index, length);
  }

  private void pass(ByteBuf in, int index, int length) {
    if (held.isHeld()) {
      held.add(new HeldFrame(in.retain(), index, length));
    } else {
      receiver.frame(in, index, length);
    }
  }

  /** Keeps all further frames until {@link #proceed}. */
  void hold() {
    held.hold();
  }

  boolean isHeld() {
    return held.isHeld();
  }

  /** Passes on the frames that were kept, until the receiver calls {@link #hold} again. */
  void proceed() {
    held.proceed();
  }

  /** Runs an action after the frames that are kept. */
  void end(Runnable action) {
    held.end(action);
  }

  void release() {
    wire.release();
    inflated.release();
    inflater.reset();
    held.discard();
  }

  private final class HeldFrames implements HeldInput.Reader<HeldFrame> {

    @Override
    public void read(HeldFrame frame) {
      try {
        receiver.frame(frame.in, frame.index, frame.length);
      } finally {
        release(frame);
      }
    }

    @Override
    public void release(HeldFrame frame) {
      frame.in.release();
    }
  }
}
