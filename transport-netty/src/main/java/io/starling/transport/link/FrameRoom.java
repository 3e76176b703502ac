package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.RecvByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rest of a long frame directly into the frame's buffer, which avoids a copy. It replaces
 * the channel's allocator. Netty consults that only once per channel, but {@code SharedReceive}
 * checks it before each read.
 *
 * <p>Threads: confined to the link's loop.
 */
@SuppressWarnings("deprecation") // Netty's interface uses deprecated types.
public final class FrameRoom implements RecvByteBufAllocator {

  /** A shorter rest is read normally, because copying it costs less than another read. */
  static final int WORTHWHILE = 128 << 10;

  /** The same read size as for other connections. */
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

  /** Returns an empty buffer for the next read, or null if no long frame is in progress. */
  public @Nullable ByteBuf next() {
    return link.frameRoom();
  }

  /**
   * Returns a slice after a partial frame's content, or null if too little of the frame is left.
   */
  static @Nullable ByteBuf behind(ByteBuf begun, int octets) {
    int room = Math.min(octets, begun.writableBytes());
    return room < WORTHWHILE
        ? null
        : begun.retainedSlice(begun.writerIndex(), Math.min(room, READ_MAX)).clear();
  }

  /** Appends bytes to a partial frame, without copying if they were read in place. */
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
