package io.starling.router.port;

import io.netty.buffer.ByteBuf;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The encoded frames of one message that goes to many receivers, so that an event is encoded once
 * per serializer and framing and not once per subscriber. A frame holds nothing that differs
 * between receivers.
 *
 * <p>Threads: belongs to one loop.
 */
public final class SharedFrames {

  /** The number of kinds of frames that links tell apart. */
  public static final int KINDS = 22;

  private final @Nullable ByteBuf[] frames = new @Nullable ByteBuf[KINDS];

  /** Has a bit for each kind that has a frame. */
  private long present;

  /** Makes it without frames. */
  public SharedFrames() {}

  /**
   * Returns the frame of a kind, or null when none was made yet; a borrowed reference.
   *
   * @param kind a number that links agree upon: equal kinds mean equal bytes, below {@link #KINDS}
   */
  public @Nullable ByteBuf get(int kind) {
    return frames[kind];
  }

  /** Adds the frame of a kind and takes over one reference to it. */
  public void put(int kind, ByteBuf frame) {
    frames[kind] = frame;
    present |= 1L << kind;
  }

  /** Releases all frames and begins anew for another message. */
  public void clear() {
    while (present != 0) {
      int kind = Long.numberOfTrailingZeros(present);
      present &= present - 1;
      ByteBuf frame = Objects.requireNonNull(frames[kind]);
      frames[kind] = null;
      frame.release();
    }
  }
}
