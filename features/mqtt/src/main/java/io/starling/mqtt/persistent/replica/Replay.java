package io.starling.mqtt.persistent.replica;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.store.disk.DamagedException;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fills a table from a journal: the last complete checkpoint, and the batches since its start. */
final class Replay {

  private static final Logger LOG = LoggerFactory.getLogger(Replay.class);

  /** Replaces the format byte in a batch entry that only has the number of cut-off entries. */
  private static final byte CUT = 0;

  /**
   * Changes that are missing from the table because the journal is damaged.
   *
   * @param messages an estimate of the messages in unreadable batches. A damaged content of a
   *     readable batch is not included: it is counted under its realm if it is still needed.
   * @param salvaged the position of the readable changes after the damage
   */
  record Gap(long messages, VersionVector salvaged) {}

  private final Journal journal;
  private final SessionTable table;

  /** The estimate of lost messages in each damaged range, by its first entry. */
  private final Map<Long, Long> damage = new HashMap<>();

  private VersionVector salvaged = VersionVector.EMPTY;

  Replay(Journal journal, SessionTable table) {
    this.journal = journal;
    this.table = table;
  }

  /** Returns null if the journal is intact. */
  @Nullable Gap run() throws IOException {
    long start = replayCheckpoint();
    if (start == 0 && journal.first() > 1) {
      LOG.atError().log("the start of the MQTT session journal is missing");
      damage.put(0L, 1L);
      replay(journal.first(), journal.last(), EntryKind.PAGE);
    }
    replay(start == 0 ? journal.first() : start, journal.last(), EntryKind.BATCH);
    if (journal.cutEntries() > 0) {
      damage.put(markCut(), journal.cutEntries());
    }
    return damage.isEmpty()
        ? null
        : new Gap(damage.values().stream().mapToLong(Long::longValue).sum(), salvaged);
  }

  /** Appends a marker, so that a restart before the repair finds the gap again. */
  private long markCut() {
    long number = journal.last() + 1;
    byte[] marker = Fields.encode(out -> out.writeByte(CUT).writeLong(journal.cutEntries()));
    try {
      journal.append(List.of(new JournalEntry(EntryKind.BATCH.idOf(number), 0, marker)));
    } catch (IOException full) {
      LOG.atWarn().setCause(full).log("the damage to the MQTT session journal cannot be recorded");
    }
    return number;
  }

  /** Returns the number of the checkpoint's first entry, or 0 if there is no readable one. */
  private long replayCheckpoint() throws IOException {
    long end = findCheckpoint();
    if (end < 0) {
      return 0;
    }
    JournalEntry marker;
    try (JournalReader entries = journal.read(end)) {
      marker = nextOrNull(entries);
    }
    long start = marker == null ? 0 : ByteBuffer.wrap(marker.bytes()).getLong();
    if (start > 0) {
      replay(start, end, EntryKind.PAGE);
    }
    return start;
  }

  private long findCheckpoint() throws IOException {
    try {
      return journal.find(EntryKind.CHECKPOINT.idOf(0));
    } catch (DamagedException _) {
      return -1; // Reading all entries reports the damage.
    }
  }

  private void replay(long first, long last, EntryKind kind) throws IOException {
    try (JournalReader entries = journal.read(first)) {
      long run = entries.number(); // The first entry after the last readable batch or marker.
      while (entries.number() <= last) {
        long number = entries.number();
        JournalEntry entry = nextOrNull(entries);
        if (entry == null) {
          skipDamage(entries);
          damage.put(run, messagesIn(entries.number() - run));
        } else if (!EntryKind.CONTENT.isKindOf(entry)) {
          if (damage.containsKey(run)) {
            damage.put(run, messagesIn(number - run - contentsOf(entry, number)));
          }
          if (kind.isKindOf(entry)) {
            apply(entry, number);
          }
          run = number + 1;
        }
      }
    }
  }

  private void apply(JournalEntry entry, long number) throws IOException {
    if (entry.bytes()[0] == CUT) {
      damage.put(number, ByteBuffer.wrap(entry.bytes()).getLong(1));
    } else if (damage.isEmpty()) {
      table.apply(decode(entry, number));
    } else {
      salvaged = salvaged.max(table.salvage(decode(entry, number)));
    }
  }

  /** Returns how many of the entries just before an entry are its contents. */
  private static int contentsOf(JournalEntry entry, long number) throws IOException {
    boolean isMarker = EntryKind.CHECKPOINT.isKindOf(entry) || entry.bytes()[0] == CUT;
    return isMarker ? 0 : decode(entry, number).messages().size();
  }

  /**
   * Estimates the messages in entries that no readable batch describes. The last entry is a batch.
   * Alone, it counts as one, because it may have held a session or a subscription.
   */
  private static long messagesIn(long entries) {
    return entries > 1 ? entries - 1 : entries;
  }

  private static void skipDamage(JournalReader entries) throws IOException {
    if (entries.skip() == 0) {
      throw new IOException("entry " + entries.number() + " of the session journal is missing");
    }
  }

  private static @Nullable JournalEntry nextOrNull(JournalReader entries) throws IOException {
    try {
      List<JournalEntry> next = entries.next(1);
      return next.isEmpty() ? null : next.getFirst();
    } catch (DamagedException damaged) {
      LOG.atError().addKeyValue("error", damaged.getMessage()).log("MQTT sessions are damaged");
      return null;
    }
  }

  private static Batch decode(JournalEntry entry, long number) throws IOException {
    ByteBuf in = Unpooled.wrappedBuffer(entry.bytes());
    int format = in.readByte();
    if (format != EntryKind.FORMAT && format != EntryKind.PARTIAL_FORMAT) {
      throw new IOException("the session journal was written by another version of Starling");
    }
    Batch batch = BatchCodec.read(in);
    List<StoredMessage> messages = batch.messages();
    for (int i = 0; i < messages.size(); i++) {
      messages.get(i).setEntry(number - messages.size() + i);
    }
    return batch;
  }
}
