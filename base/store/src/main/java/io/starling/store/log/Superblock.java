package io.starling.store.log;

import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Metadata that the log itself cannot hold. The file has two slots of 4 KiB that are written
 * alternately, so a torn write damages only the older one.
 */
final class Superblock implements Closeable {

  static final String NAME = "superblock";
  static final int SLOT = 4096;

  private static final long MAGIC = 0x5354_4152_4c53_5501L; // "STARLSU", version 1
  private static final int LENGTH = 52;

  /**
   * The content of a slot.
   *
   * @param sequence counts the writes; the slot with the higher value is current
   * @param node the identity of the node
   * @param generation starts at 1, and rises when recovery truncates a damaged log and on {@code
   *     Journal.renew}
   * @param epoch counts how often the store was opened
   * @param acknowledged all records up to this number were synced
   */
  record Facts(long sequence, UUID node, int generation, long epoch, long acknowledged) {}

  private final DiskFile file;
  private @Nullable Facts facts;

  private Superblock(DiskFile file) {
    this.file = file;
  }

  /** Opens the file; its {@link #facts()} are null when no slot is intact. */
  static Superblock open(Disk disk) throws IOException {
    Superblock block = new Superblock(disk.open(NAME));
    for (int slot = 0; slot < 2; slot++) {
      Facts found = block.read(slot);
      if (found != null && (block.facts == null || found.sequence > block.facts.sequence)) {
        block.facts = found;
      }
    }
    return block;
  }

  static Superblock create(Disk disk) throws IOException {
    return new Superblock(disk.create(NAME));
  }

  @Nullable Facts facts() {
    return facts;
  }

  /**
   * Writes and syncs the facts. After a failure, the next call rewrites the same slot in full, so
   * the other slot stays intact.
   */
  void write(UUID node, int generation, long epoch, long acknowledged) throws IOException {
    long sequence = facts == null ? 1 : facts.sequence + 1;
    Facts next = new Facts(sequence, node, generation, epoch, acknowledged);
    put(next, SLOT);
    file.sync();
    facts = next;
  }

  /**
   * Updates {@code acknowledged} without a sync. It always writes the next slot, so that the synced
   * slot survives a power cut.
   */
  void mention(long acknowledged) throws IOException {
    Facts last = Objects.requireNonNull(facts);
    put(
        new Facts(last.sequence + 1, last.node, last.generation, last.epoch, acknowledged),
        LENGTH + Integer.BYTES);
  }

  private void put(Facts some, int bytes) throws IOException {
    ByteBuffer slot = ByteBuffer.allocate(bytes);
    slot.putLong(MAGIC).putLong(some.sequence);
    slot.putLong(some.node.getMostSignificantBits()).putLong(some.node.getLeastSignificantBits());
    slot.putInt(some.generation).putLong(some.epoch).putLong(some.acknowledged);
    slot.putInt(checksum(slot));
    file.write(some.sequence % 2 * SLOT, slot.clear());
  }

  /**
   * Syncs the slot that was read, which may be an unsynced mention, before the other is
   * overwritten.
   */
  void confirm() throws IOException {
    if (facts != null) {
      put(facts, SLOT);
      file.sync();
    }
  }

  private @Nullable Facts read(int number) throws IOException {
    ByteBuffer slot = ByteBuffer.allocate(SLOT);
    file.read((long) number * SLOT, slot);
    if (slot.hasRemaining() || slot.getInt(LENGTH) != checksum(slot) || slot.getLong(0) != MAGIC) {
      return null;
    }
    slot.position(8);
    return new Facts(
        slot.getLong(),
        new UUID(slot.getLong(), slot.getLong()),
        slot.getInt(),
        slot.getLong(),
        slot.getLong());
  }

  private static int checksum(ByteBuffer slot) {
    CRC32C crc = new CRC32C();
    crc.update(slot.array(), slot.arrayOffset(), LENGTH);
    return (int) crc.getValue();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
