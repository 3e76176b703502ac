package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.RecvByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Has the rest of a long frame read behind what has come of it, so that it is not moved there. It
 * takes the place of a channel's allocator, by which Netty goes only once, when a channel is new:
 * later, {@code SharedReceive} looks there in front of each read.
 *
 * <p>Threads: confined to the link's loop.
 */
@SuppressWarnings("deprecation") // Netty's interface as it is.
public final class FrameRoom implements RecvByteBufAllocator {

  /** Less is read together with what follows: copying it costs less than another read. */
  static final int WORTHWHILE = 128 << 10;

  /** As much as other connections read at a time. */
  private static final int READ_MAX = 64 << 10;

  private final RecvByteBufAllocator usual;
  private final ReadingLink link;

  FrameRoom(RecvByteBufAllocator usual, ReadingLink link) {
    this.usual = usual;
    this.link = link;
  }

  @Override
  public Handle newHandle() {
    return usual.newHandle();
  }

  /** Returns an empty buffer for the next octets; null when they belong to no such frame. */
  public @Nullable ByteBuf next() {
    return link.frameRoom();
  }

  /** Returns the room for so many octets of a frame behind those that are there. */
  static @Nullable ByteBuf behind(ByteBuf begun, int octets) {
    int room = Math.min(octets, begun.writableBytes());
    return room < WORTHWHILE
        ? null
        : begun.retainedSlice(begun.writerIndex(), Math.min(room, READ_MAX)).clear();
  }

  /** Moves octets behind those that are there of a frame, unless they were read to that place. */
  static void append(ByteBuf begun, ByteBuf in, int octets) {
    if (octets <= begun.writableBytes() && isInPlace(begun, in)) {
      begun.writerIndex(begun.writerIndex() + octets);
      in.skipBytes(octets);
    } else {
      begun.writeBytes(in, octets);
    }
  }

  private static boolean isInPlace(ByteBuf begun, ByteBuf in) {
    return begun.hasMemoryAddress()
        && in.hasMemoryAddress()
        && begun.memoryAddress() + begun.writerIndex() == in.memoryAddress() + in.readerIndex();
  }
}
