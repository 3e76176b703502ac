package io.starling.events;

import io.starling.kit.log.LocalLog;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.EventRun;
import io.starling.router.history.api.Place.Mark;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.KeyIndex.Numbered;
import io.starling.store.log.Redaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Events of one log in order, in their stored form.
 *
 * @param entries the events
 * @param numbers the events' numbers if other topics were left out; otherwise empty
 * @param previous see {@link EventRun#previous}
 * @param lineage see {@link LogStarts}
 */
record DiskRun(
    long sequence,
    Source source,
    long from,
    long last,
    List<JournalEntry> entries,
    List<Long> numbers,
    @Nullable Mark previous,
    long lineage)
    implements EventRun {

  /** The log that a run was read from. */
  enum Source {
    /** A replica that has no record of where it began. */
    REPLICA(0),
    ORIGIN(1),
    /** A replica that {@linkplain LocalLog#startsLateAt starts late}, at the run's first event. */
    LATE_REPLICA(5),
    /** A replica that knows that it does not start late at the run's first event. */
    FULL_REPLICA(6);

    /** Identifies the source in the run's header. An unknown kind is read as a replica. */
    private final byte kind;

    Source(int kind) {
      this.kind = (byte) kind;
    }

    private static Source of(byte kind) {
      return Stream.of(values()).filter(it -> it.kind == kind).findFirst().orElse(REPLICA);
    }
  }

  private static final int HEADER = 3 * Long.BYTES + 1 + Integer.BYTES;
  private static final int ENTRY_HEADER = 2 * Long.BYTES + Integer.BYTES;

  /** A header of this kind precedes its run, and holds the previous event's id and time. */
  private static final byte MARK = 2;

  /** A header of this kind precedes its run, and holds the lineage. */
  private static final byte LINEAGE = 3;

  /** A header of this kind precedes its run, and is followed by the numbers. */
  private static final byte NUMBERS = 4;

  /** Returns a run that leaves out the events of other topics. */
  static DiskRun sparse(
      long sequence, Source source, long from, long last, List<Numbered> events, long lineage) {
    List<JournalEntry> entries = events.stream().map(Numbered::entry).toList();
    List<Long> numbers = events.stream().map(Numbered::number).toList();
    return new DiskRun(sequence, source, from, last, entries, numbers, null, lineage);
  }

  /** Returns the run of a replica that has no events left. */
  static DiskRun empty(long sequence, long from, long last) {
    return new DiskRun(sequence, Source.REPLICA, from, last, List.of(), List.of(), null, 0);
  }

  DiskRun withPrevious(@Nullable Mark mark) {
    return new DiskRun(sequence, source, from, last, entries, numbers, mark, lineage);
  }

  DiskRun redacted(Redaction redaction) {
    List<JournalEntry> shown = entries.stream().map(redaction::apply).toList();
    return new DiskRun(sequence, source, from, last, shown, numbers, previous, lineage);
  }

  DiskRun withoutMarks() {
    return new DiskRun(sequence, source, from, last, entries, numbers, null, 0);
  }

  @Override
  public boolean isOwn() {
    return source == Source.ORIGIN;
  }

  @Override
  public boolean provesEviction() {
    return isOwn() || source == Source.FULL_REPLICA;
  }

  @Override
  public long to() {
    return number(entries.size() - 1);
  }

  @Override
  public long number(int index) {
    return numbers.isEmpty() ? from + index : numbers.get(index);
  }

  @Override
  public List<@Nullable Entry> events() {
    EventReader reader = EventReader.ofThread();
    return entries.stream().<@Nullable Entry>map(reader::read).toList();
  }

  boolean isDamaged() {
    return !entries.isEmpty() && entries.getFirst().bytes().length == 0;
  }

  /** Writes runs for another node. They have marks only if that node has asked for them. */
  static byte[] write(List<DiskRun> runs) {
    int length = 0;
    for (DiskRun run : runs) {
      length += HEADER + (run.previous == null ? 0 : HEADER) + (run.lineage == 0 ? 0 : HEADER);
      length += run.numbers.isEmpty() ? 0 : HEADER + run.numbers.size() * Long.BYTES;
      for (JournalEntry entry : run.entries) {
        length += ENTRY_HEADER + entry.bytes().length;
      }
    }
    ByteBuffer out = ByteBuffer.allocate(length);
    for (DiskRun run : runs) {
      if (!run.numbers.isEmpty()) {
        out.putLong(run.sequence).putLong(0).putLong(0).put(NUMBERS).putInt(run.numbers.size());
        run.numbers.forEach(out::putLong);
      }
      if (run.lineage != 0) {
        out.putLong(run.sequence).putLong(run.lineage).putLong(0).put(LINEAGE).putInt(0);
      }
      Mark mark = run.previous;
      if (mark != null) {
        out.putLong(run.sequence).putLong(mark.publication()).putLong(mark.unixMillis());
        out.put(MARK).putInt(0);
      }
      out.putLong(run.sequence).putLong(run.from).putLong(run.last);
      out.put(run.source.kind).putInt(run.entries.size());
      for (JournalEntry entry : run.entries) {
        out.putLong(entry.id()).putLong(entry.millis());
        out.putInt(entry.bytes().length).put(entry.bytes());
      }
    }
    return out.array();
  }

  /** Reads the runs that another node has sent. */
  static List<DiskRun> read(ByteBuffer in) {
    List<DiskRun> runs = new ArrayList<>();
    Mark previous = null;
    long lineage = 0;
    List<Long> numbers = List.of();
    while (in.hasRemaining()) {
      long sequence = in.getLong();
      long from = in.getLong();
      long last = in.getLong();
      byte kind = in.get();
      int count = in.getInt();
      if (kind == NUMBERS) {
        numbers = Stream.generate(in::getLong).limit(count).toList();
        continue;
      }
      if (kind == LINEAGE) {
        lineage = from;
        continue;
      }
      if (kind == MARK) {
        previous = new Mark(from, last, lineage);
        continue;
      }
      List<JournalEntry> entries = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        long id = in.getLong();
        long millis = in.getLong();
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        entries.add(new JournalEntry(id, millis, bytes));
      }
      runs.add(
          new DiskRun(sequence, Source.of(kind), from, last, entries, numbers, previous, lineage));
      numbers = List.of();
      previous = null;
      lineage = 0;
    }
    return runs;
  }
}
