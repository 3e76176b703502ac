package io.starling.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The bytes in which nodes send each other what their stores hold: blocks as in the log, with all
 * values in clear, since each node encrypts its own disk with keys of its own.
 *
 * <p>What reads throws an {@link IOException} for all that is no such block. Threads: any.
 */
public final class WireForm {

  private WireForm() {}

  /** Writes a clock. */
  public static byte[] of(Clock clock) {
    BlockWriter out = new BlockWriter(ValueCodec.PLAIN);
    out.facts(0, clock, Map.of());
    return bytes(out);
  }

  /** Writes what a transaction has written. */
  public static byte[] of(List<Write> writes) {
    BlockWriter out = new BlockWriter(ValueCodec.PLAIN);
    writes.forEach(out::write);
    return bytes(out);
  }

  /** Writes a part of a store. */
  public static byte[] of(Delta delta) {
    BlockWriter out = new BlockWriter(ValueCodec.PLAIN);
    out.delta(delta, delta.writes());
    return bytes(out);
  }

  /** Writes a key. */
  public static byte[] of(Key key) {
    BlockWriter out = new BlockWriter(ValueCodec.PLAIN);
    out.place(key);
    return bytes(out);
  }

  private static byte[] bytes(BlockWriter out) {
    ByteBuffer block = out.take();
    byte[] bytes = new byte[block.remaining()];
    block.get(bytes);
    return bytes;
  }

  /** Reads a clock. */
  public static Clock clock(byte[] bytes) throws IOException {
    BlockReader in = reader();
    in.begin(ByteBuffer.wrap(bytes));
    Clock.Builder clock = new Clock.Builder(Clock.EMPTY);
    in.facts(clock, new HashMap<>());
    in.end();
    return clock.build();
  }

  /** Reads a clock that this store has written. */
  static Clock known(byte[] bytes) {
    try {
      return clock(bytes);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Reads what a transaction has written. */
  public static List<Write> writes(byte[] bytes) throws IOException {
    BlockReader in = reader();
    List<Write> writes = writes(in, in.begin(ByteBuffer.wrap(bytes)));
    in.end();
    return writes;
  }

  /** Reads a part of a store. */
  public static Delta delta(byte[] bytes) throws IOException {
    BlockReader in = reader();
    int items = in.begin(ByteBuffer.wrap(bytes));
    Delta delta = in.delta(items);
    in.end();
    return delta;
  }

  /** Reads a key. */
  public static Key key(byte[] bytes) throws IOException {
    BlockReader in = reader();
    in.begin(ByteBuffer.wrap(bytes));
    Key key = in.place();
    in.end();
    if (key == null) {
      throw new IOException("a key is missing");
    }
    return key;
  }

  private static List<Write> writes(BlockReader in, int count) throws IOException {
    List<Write> writes = new ArrayList<>();
    for (int rest = count; rest > 0; rest--) {
      writes.add(in.write());
    }
    return writes;
  }

  private static BlockReader reader() {
    return new BlockReader(ValueCodec.PLAIN, Conflicts.LATEST);
  }
}
