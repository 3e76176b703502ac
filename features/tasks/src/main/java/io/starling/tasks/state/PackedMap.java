package io.starling.tasks.state;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps ids to short byte strings, without an object for each. Like the leaves of a B-tree, blocks
 * hold sorted rows and split when they grow. A row has an id, a length and a value.
 */
final class PackedMap {
  private static final int BLOCK_BYTES = 4 << 10;
  private static final int ID_BYTES = 2 * Long.BYTES;

  /** A length takes one byte. This value of it says that an {@code int} follows. */
  private static final int LONG_VALUE = 0xFF;

  /** A block's objects take at most this fraction of its rows, because it is about half full. */
  private static final int BLOCK_OVERHEAD = 24;

  private static final UUID LOWEST = new UUID(Long.MIN_VALUE, Long.MIN_VALUE);

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Row(UUID id, byte[] value) {}

  /** By the lowest id that belongs into each block. A change replaces the array. */
  private final NavigableMap<UUID, byte[]> blocks = new TreeMap<>(Map.of(LOWEST, new byte[0]));

  private int size;

  /** Returns the heap that a value takes in the map. */
  static int memoryOf(byte[] value) {
    return rowBytes(value) + rowBytes(value) / BLOCK_OVERHEAD;
  }

  int size() {
    return size;
  }

  byte @Nullable [] get(UUID id) {
    ByteBuffer block = ByteBuffer.wrap(blockOf(id).getValue());
    return seek(block, id) ? read(block).value : null;
  }

  /** Adds a row whose id is not in the map. */
  void add(Row row) {
    Map.Entry<UUID, byte[]> entry = blockOf(row.id);
    ByteBuffer block = ByteBuffer.wrap(entry.getValue());
    if (seek(block, row.id)) {
      throw new IllegalStateException("the id is in the map already");
    }
    ByteBuffer grown = ByteBuffer.allocate(block.limit() + rowBytes(row.value));
    write(grown.put(entry.getValue(), 0, block.position()), row);
    store(entry.getKey(), grown.put(block));
    size++;
  }

  /** Returns the removed value. Only {@link #replaceAll} joins blocks that have become small. */
  byte @Nullable [] remove(UUID id) {
    Map.Entry<UUID, byte[]> entry = blockOf(id);
    ByteBuffer block = ByteBuffer.wrap(entry.getValue());
    if (!seek(block, id)) {
      return null;
    }
    int start = block.position();
    byte[] value = read(block).value;
    byte[] shrunk = Arrays.copyOf(entry.getValue(), start + block.remaining());
    block.get(shrunk, start, block.remaining());
    blocks.put(entry.getKey(), shrunk);
    size--;
    return value;
  }

  /** Returns the rows by id. The rows that the stream has passed can be removed while it runs. */
  Stream<Row> rows() {
    return List.copyOf(blocks.keySet()).stream()
        .flatMap(key -> rowsOf(blockOf(key).getValue()).stream());
  }

  /** Replaces each value, or removes it if the function returns null. */
  void replaceAll(Function<Row, byte @Nullable []> replacement) {
    List<Row> pending = new ArrayList<>();
    int pendingBytes = 0;
    NavigableMap<UUID, byte[]> rebuilt = new TreeMap<>();
    while (!blocks.isEmpty()) {
      for (Row row : rowsOf(blocks.pollFirstEntry().getValue())) {
        byte[] value = replacement.apply(row);
        if (value == null) {
          size--;
          continue;
        }
        if (pendingBytes >= BLOCK_BYTES / 2) {
          moveToBlock(pending, pendingBytes, rebuilt);
          pendingBytes = 0;
        }
        pending.add(new Row(row.id, value));
        pendingBytes += rowBytes(value);
      }
    }
    moveToBlock(pending, pendingBytes, rebuilt);
    blocks.putAll(rebuilt);
  }

  private static void moveToBlock(List<Row> rows, int bytes, Map<UUID, byte[]> into) {
    byte[] block = new byte[bytes];
    ByteBuffer out = ByteBuffer.wrap(block);
    rows.forEach(row -> write(out, row));
    into.put(into.isEmpty() ? LOWEST : rows.getFirst().id, block);
    rows.clear();
  }

  private Map.Entry<UUID, byte[]> blockOf(UUID id) {
    return Objects.requireNonNull(blocks.floorEntry(id));
  }

  /** Stores a block. If it is too large, it is split at a row near its middle. */
  @SuppressWarnings("ByteBufferBackingArray") // The buffer is the whole array.
  private void store(UUID key, ByteBuffer block) {
    byte[] bytes = block.array();
    if (bytes.length <= BLOCK_BYTES) {
      blocks.put(key, bytes);
      return;
    }
    skip(block.rewind());
    int split = block.position();
    for (; block.position() <= bytes.length / 2; skip(block)) {
      split = block.position();
    }
    blocks.put(key, Arrays.copyOf(bytes, split));
    if (split < bytes.length) {
      blocks.put(idAt(block, split), Arrays.copyOfRange(bytes, split, bytes.length));
    }
  }

  /** Moves to where the row with an id belongs, and returns whether it is there. */
  private static boolean seek(ByteBuffer block, UUID id) {
    for (; block.hasRemaining(); skip(block)) {
      int order = idAt(block, block.position()).compareTo(id);
      if (order >= 0) {
        return order == 0;
      }
    }
    return false;
  }

  private static List<Row> rowsOf(byte[] bytes) {
    List<Row> rows = new ArrayList<>();
    for (ByteBuffer block = ByteBuffer.wrap(bytes); block.hasRemaining(); ) {
      rows.add(read(block));
    }
    return rows;
  }

  private static UUID idAt(ByteBuffer block, int position) {
    return new UUID(block.getLong(position), block.getLong(position + Long.BYTES));
  }

  private static void skip(ByteBuffer block) {
    int length = readLength(block.position(block.position() + ID_BYTES));
    block.position(block.position() + length);
  }

  private static Row read(ByteBuffer block) {
    Row row = new Row(new UUID(block.getLong(), block.getLong()), new byte[readLength(block)]);
    block.get(row.value);
    return row;
  }

  private static int readLength(ByteBuffer block) {
    int length = Byte.toUnsignedInt(block.get());
    return length < LONG_VALUE ? length : block.getInt();
  }

  private static void write(ByteBuffer block, Row row) {
    block.putLong(row.id.getMostSignificantBits()).putLong(row.id.getLeastSignificantBits());
    block.put((byte) Math.min(row.value.length, LONG_VALUE));
    if (row.value.length >= LONG_VALUE) {
      block.putInt(row.value.length);
    }
    block.put(row.value);
  }

  private static int rowBytes(byte[] value) {
    return ID_BYTES + 1 + (value.length < LONG_VALUE ? 0 : Integer.BYTES) + value.length;
  }
}
