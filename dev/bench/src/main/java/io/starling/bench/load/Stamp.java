package io.starling.bench.load;

import io.netty.buffer.ByteBuf;
import java.util.stream.IntStream;

/**
 * Identifies a publication by its publisher and sequence number. It starts the payload, as one
 * letter per four bits, so that it passes through every serializer unchanged.
 */
final class Stamp {

  static final int LENGTH = 16;
  static final String PLACEHOLDER = "S".repeat(LENGTH);
  private static final int SEQUENCE_BITS = 48;
  static final int PUBLISHERS_MAX = 1 << (Long.SIZE - SEQUENCE_BITS);

  private Stamp() {}

  static long of(int publisher, long sequence) {
    return ((long) publisher << SEQUENCE_BITS) | sequence;
  }

  static int publisher(long stamp) {
    return (int) (stamp >>> SEQUENCE_BITS);
  }

  static long sequence(long stamp) {
    return stamp & ((1L << SEQUENCE_BITS) - 1);
  }

  /** Returns the distance of each placeholder from the end of a message. */
  static int[] distancesIn(byte[] message) {
    String text = Bytes.text(message, 0, message.length);
    // A binary length can look like the placeholder's letter, so the search goes backward.
    return IntStream.iterate(
            text.lastIndexOf(PLACEHOLDER),
            at -> at >= 0,
            at -> text.lastIndexOf(PLACEHOLDER, at - LENGTH))
        .map(at -> message.length - at)
        .toArray();
  }

  /** Overwrites a placeholder in a message that has just been written. */
  static void write(long stamp, ByteBuf out, int distanceFromEnd) {
    int index = out.writerIndex() - distanceFromEnd;
    out.setLong(index, letters((int) (stamp >>> Integer.SIZE)));
    out.setLong(index + Long.BYTES, letters((int) stamp));
  }

  static long read(byte[] bytes, int from, int to) {
    if (to - from < LENGTH) {
      throw new IllegalStateException("an event's payload is truncated");
    }
    long stamp = 0;
    for (int i = 0; i < LENGTH; i++) {
      stamp = (stamp << 4) | (bytes[from + i] - 'a');
    }
    return stamp;
  }

  private static long letters(int bits) {
    long letters = 0;
    for (int shift = Integer.SIZE - 4; shift >= 0; shift -= 4) {
      letters = (letters << 8) | ('a' + ((bits >>> shift) & 0xf));
    }
    return letters;
  }
}
