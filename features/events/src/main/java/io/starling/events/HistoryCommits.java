package io.starling.events;

import io.starling.kit.log.ConfirmedBatch;
import io.starling.router.history.api.CommitFeed;
import io.starling.router.history.api.EventRun;
import io.starling.router.port.Outlet.Taken;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.Redaction;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the confirmed batches of a history's log, in the format of its pages. Sender and receiver
 * both apply their erasures, as they would to events from a disk.
 *
 * <p>Threads: safe for all; never waits.
 */
final class HistoryCommits implements CommitFeed {

  /** A larger batch is as cheap to read from the log. */
  private static final int BYTES_MAX = 128 << 10;

  private static final int EVENTS_MAX = 512;

  private final HistoryWriter writer;
  private final Incarnation incarnation;
  private final Redaction erasures;
  private final AtomicLong clearings = new AtomicLong();

  // Guarded by this.
  private @Nullable Consumer<@Nullable Commit> listener;

  /** The end of the confirmed events, without any of them; null while there are none. */
  private @Nullable ConfirmedBatch end;

  HistoryCommits(HistoryWriter writer, Incarnation incarnation, Redaction erasures) {
    this.writer = writer;
    this.incarnation = incarnation;
    this.erasures = erasures;
  }

  @Override
  public synchronized void setListener(@Nullable Consumer<@Nullable Commit> next) {
    listener = next;
  }

  synchronized void confirmed(ConfirmedBatch batch) {
    end = new ConfirmedBatch(batch.sequence(), batch.lineage(), batch.last(), List.of());
    if (listener != null) {
      listener.accept(isWorthPushing(batch.entries()) ? encode(batch, 0) : null);
    }
  }

  private static boolean isWorthPushing(List<JournalEntry> events) {
    return !events.isEmpty()
        && events.size() <= EVENTS_MAX
        && events.stream().mapToLong(event -> event.bytes().length).sum() <= BYTES_MAX;
  }

  @Override
  public void advanceHorizon(long stamp, Consumer<@Nullable Commit> then) {
    writer.skipStampsUpTo(stamp);
    if (writer.whenStored(failure -> reportEnd(failure == null, stamp, then)) == Taken.AT_ONCE) {
      reportEnd(true, stamp, then);
    }
  }

  private synchronized void reportEnd(
      boolean isStored, long horizon, Consumer<@Nullable Commit> then) {
    then.accept(isStored ? encode(end, horizon) : null);
  }

  private Commit encode(@Nullable ConfirmedBatch batch, long horizon) {
    List<DiskRun> runs = batch == null ? List.of() : List.of(runOf(batch).redacted(erasures));
    return new Commit(incarnation.mark(DiskRun.write(runs), writer.log().generation()), horizon);
  }

  private static DiskRun runOf(ConfirmedBatch batch) {
    long from = batch.last() - batch.entries().size() + 1;
    return new DiskRun(
        batch.sequence(),
        DiskRun.Source.ORIGIN,
        from,
        batch.last(),
        batch.entries(),
        List.of(),
        null,
        batch.lineage());
  }

  @Override
  public @Nullable List<? extends EventRun> decode(byte[] runs) {
    ByteBuffer ours = incarnation.open(runs, writer.log().generation());
    return ours == null
        ? null
        : DiskRun.read(ours).stream().map(run -> run.redacted(erasures)).toList();
  }

  void cleared() {
    clearings.incrementAndGet();
  }

  @Override
  public long removals() {
    return erasures.version() + clearings.get() + writer.log().generation();
  }
}
