package io.starling.tasks.state;

import java.util.Arrays;

/**
 * Encodes numbers that are mostly zero or close to it. Each group of eight starts with a byte whose
 * bits mark the numbers that are not zero. Only those follow, as zigzag varints.
 */
final class PackedNumbers {
  /** A group's first byte, and the longest varint. */
  private static final int NUMBER_BYTES_MAX = 11;

  private PackedNumbers() {}

  static final class Writer {
    private byte[] bytes = new byte[96];
    private int size;
    private int group;
    private int count;

    void number(long value) {
      if (size + NUMBER_BYTES_MAX > bytes.length) {
        bytes = Arrays.copyOf(bytes, 2 * bytes.length);
      }
      int bit = count++ % Byte.SIZE;
      if (bit == 0) {
        group = size++;
      }
      if (value != 0) {
        bytes[group] |= (byte) (1 << bit);
        long rest = (value << 1) ^ (value >> 63);
        for (; rest >>> 7 != 0; rest >>>= 7) {
          bytes[size++] = (byte) (rest | 0x80);
        }
        bytes[size++] = (byte) rest;
      }
    }

    void flag(boolean value) {
      number(value ? 1 : 0);
    }

    byte[] toBytes() {
      return Arrays.copyOf(bytes, size);
    }
  }

  static final class Reader {
    private final byte[] bytes;
    private int position;
    private int marks;
    private int count;

    Reader(byte[] bytes) {
      this.bytes = bytes;
    }

    long number() {
      int bit = count++ % Byte.SIZE;
      if (bit == 0) {
        marks = bytes[position++];
      }
      long zigzag = 0;
      boolean hasMore = (marks & (1 << bit)) != 0;
      for (int shift = 0; hasMore; shift += 7) {
        byte next = bytes[position++];
        zigzag |= (next & 0x7FL) << shift;
        hasMore = next < 0;
      }
      return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    int count() {
      return Math.toIntExact(number());
    }

    boolean flag() {
      return number() != 0;
    }
  }
}
