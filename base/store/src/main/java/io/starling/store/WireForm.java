package io.starling.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The encoding in which nodes exchange store data. It uses the log's blocks with unencrypted
 * values, because each node encrypts its disk with its own keys.
 *
 * <p>The readers throw an {@link IOException} for malformed input. Threads: any.
 */
public final class WireForm {

  private WireForm() {}

  public static byte[] of(Clock clock) {
    BlockWriter out = new BlockWriter(ValueCodec.PLAIN);
    out.facts(0, clock, Map.of());
    return bytes(out);
  }

  public static byte[] of(List<Write> writes) {
    BlockWriter out = new BlockWriter(ValueCodec.PLAIN);
    writes.forEach(out::write);
    return bytes(out);
  }

  public static byte[] of(Delta delta) {
    BlockWriter out = new BlockWriter(ValueCodec.PLAIN);
    out.delta(delta, delta.writes());
    return bytes(out);
  }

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

  public static List<Write> writes(byte[] bytes) throws IOException {
    BlockReader in = reader();
    List<Write> writes = writes(in, in.begin(ByteBuffer.wrap(bytes)));
    in.end();
    return writes;
  }

  public static Delta delta(byte[] bytes) throws IOException {
    BlockReader in = reader();
    int items = in.begin(ByteBuffer.wrap(bytes));
    Delta delta = in.delta(items);
    in.end();
    return delta;
  }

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
