package io.starling.store.log;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A record with its header, in segments and in checkpoints. Big-endian:
 *
 * <pre>
 *  0  u32  length of the payload
 *  4  u32  CRC-32C of all the other bytes of header and payload
 *  8  u64  number of the record
 * 16  u64  number of the last record that was known to be synced when this was written
 * 24  u8   version of the format
 * 25  u8   kind, which the owner of the log chooses
 * 26  payload
 * </pre>
 *
 * @param number of the record, from 1; in a checkpoint, of the frame in the file
 * @param durable the last record known to be synced
 * @param kind 0 to 255
 * @param payload when reading, valid until the next frame is read
 */
public record Frame(long number, long durable, int kind, ByteBuffer payload) {

  static final int HEADER = 26;

  /** The latest format version. Older ones can still be read. */
  static final int FORMAT = 3;

  /** The highest kinds in formats 1 and 2, not counting a checkpoint's end frame. */
  private static final int FIRST_KINDS = 3;

  private static final int SECOND_KINDS = 6;

  private static final int CRC_AT = 4;
  private static final int NUMBER_AT = 8;
  private static final int DURABLE_AT = 16;
  private static final int FORMAT_AT = 24;
  private static final int KIND_AT = 25;

  /** Appends header and payload. */
  static void write(long number, long durable, int kind, ByteBuffer payload, ByteBuffer out) {
    int start = out.position();
    int length = payload.remaining();
    out.putInt(length).putInt(0).putLong(number).putLong(durable);
    out.put((byte) formatOf(kind)).put((byte) kind).put(payload.duplicate());
    out.putInt(start + CRC_AT, checksum(out, start, length));
  }

  /** Returns the first format that has a kind of record. */
  private static int formatOf(int kind) {
    if (kind <= FIRST_KINDS || kind == CheckpointFile.END) {
      return 1;
    }
    return kind <= SECOND_KINDS ? 2 : FORMAT;
  }

  static int lengthAt(ByteBuffer bytes, int at) {
    return bytes.getInt(at);
  }

  static long numberAt(ByteBuffer bytes, int at) {
    return bytes.getLong(at + NUMBER_AT);
  }

  static long durableAt(ByteBuffer bytes, int at) {
    return bytes.getLong(at + DURABLE_AT);
  }

  static int formatAt(ByteBuffer bytes, int at) {
    return bytes.get(at + FORMAT_AT) & 0xFF;
  }

  static boolean isIntact(ByteBuffer bytes, int at) {
    return bytes.getInt(at + CRC_AT) == checksum(bytes, at, lengthAt(bytes, at));
  }

  static Frame read(ByteBuffer bytes, int at) {
    return new Frame(
        numberAt(bytes, at),
        durableAt(bytes, at),
        bytes.get(at + KIND_AT) & 0xFF,
        bytes.slice(at + HEADER, lengthAt(bytes, at)));
  }

  private static int checksum(ByteBuffer bytes, int at, int length) {
    CRC32C crc = new CRC32C();
    byte[] array = bytes.array();
    int start = bytes.arrayOffset() + at;
    crc.update(array, start, CRC_AT);
    crc.update(array, start + NUMBER_AT, HEADER - NUMBER_AT + length);
    return (int) crc.getValue();
  }
}
