package io.starling.events;

import io.starling.router.memory.EventHistory.Entry;
import io.starling.router.memory.EventRun;
import io.starling.store.log.JournalEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Events that follow each other, in the form on disk.
 *
 * @param entries the events
 */
record DiskRun(long sequence, boolean isOwn, long from, long last, List<JournalEntry> entries)
    implements EventRun {

  private static final int HEADER = 3 * Long.BYTES + 1 + Integer.BYTES;
  private static final int ENTRY_HEADER = 2 * Long.BYTES + Integer.BYTES;

  @Override
  public long to() {
    return from + entries.size() - 1;
  }

  @Override
  public List<@Nullable Entry> events() {
    EventReader reader = new EventReader();
    return entries.stream().<@Nullable Entry>map(reader::read).toList();
  }

  /**
   * Leaves out runs that begin with damaged events, which another log has or may have.
   *
   * @param areAll whether no node is away that could have them
   */
  static List<EventRun> readable(List<DiskRun> runs, boolean areAll) {
    return runs.stream()
        .filter(run -> !run.isDamaged() || (areAll && runs.stream().noneMatch(run::yieldsTo)))
        .map(EventRun.class::cast)
        .toList();
  }

  private boolean isDamaged() {
    return !entries.isEmpty() && entries.getFirst().bytes().length == 0;
  }

  private boolean yieldsTo(DiskRun other) {
    return other.sequence == sequence
        && other.from <= to()
        && !other.entries.isEmpty()
        && !other.isDamaged();
  }

  /** Writes runs for another node. */
  static byte[] write(List<DiskRun> runs) {
    int length = 0;
    for (DiskRun run : runs) {
      length += HEADER;
      for (JournalEntry entry : run.entries) {
        length += ENTRY_HEADER + entry.bytes().length;
      }
    }
    ByteBuffer out = ByteBuffer.allocate(length);
    for (DiskRun run : runs) {
      out.putLong(run.sequence).putLong(run.from).putLong(run.last);
      out.put((byte) (run.isOwn ? 1 : 0)).putInt(run.entries.size());
      for (JournalEntry entry : run.entries) {
        out.putLong(entry.id()).putLong(entry.millis());
        out.putInt(entry.bytes().length).put(entry.bytes());
      }
    }
    return out.array();
  }

  /** Reads what another node has written. */
  static List<DiskRun> read(ByteBuffer in) {
    List<DiskRun> runs = new ArrayList<>();
    while (in.hasRemaining()) {
      long sequence = in.getLong();
      long from = in.getLong();
      long last = in.getLong();
      boolean isOwn = in.get() == 1;
      int count = in.getInt();
      List<JournalEntry> entries = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        long id = in.getLong();
        long millis = in.getLong();
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        entries.add(new JournalEntry(id, millis, bytes));
      }
      runs.add(new DiskRun(sequence, isOwn, from, last, entries));
    }
    return runs;
  }
}
