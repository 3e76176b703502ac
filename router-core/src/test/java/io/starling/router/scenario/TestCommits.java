package io.starling.router.scenario;

import io.starling.router.history.api.CommitFeed;
import io.starling.router.history.api.EventRun;
import io.starling.router.loop.Stamps;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The commits of a history in {@link TestHistories}, which a test can hold back or garble. */
final class TestCommits implements CommitFeed {

  /** Only pushed events have a lineage, so a position shows how its event has arrived. */
  static final long LINEAGE = 7;

  /** The log whose events are committed. */
  interface Log {
    Stamps stamps();

    int last();

    EventRun run(int from, int to);
  }

  private final Log log;
  private final List<List<EventRun>> runs;
  private final List<Runnable> waiting = new ArrayList<>();
  private final List<Commit> past = new ArrayList<>();
  private @Nullable Consumer<@Nullable Commit> listener;
  private boolean isHeld;
  private int committed;
  private long removals;

  /** Takes the table in which all nodes look up encoded runs. */
  TestCommits(Log log, List<List<EventRun>> runs) {
    this.log = log;
    this.runs = runs;
  }

  /** From now on, only the test commits events. */
  void hold() {
    isHeld = true;
  }

  void added() {
    if (!isHeld) {
      commit();
    }
  }

  /** Commits all events that were added. */
  void commit() {
    commit(this::report);
  }

  /** Commits the events, but loses their push. */
  void commitSilently() {
    commit(_ -> {});
  }

  /** Commits the events as a batch that is too large for a push. */
  void commitLargeBatch() {
    commit(_ -> report(null));
  }

  private void commit(Consumer<Commit> report) {
    if (log.last() > committed) {
      Commit commit = encode(committed + 1, log.last(), 0);
      committed = log.last();
      past.add(commit);
      report.accept(commit);
    }
    List<Runnable> served = List.copyOf(waiting);
    waiting.clear();
    served.forEach(Runnable::run);
  }

  /** Pushes an earlier commit, whether it was lost or not; 0 is the latest. */
  void repeat(int age) {
    if (age < past.size()) {
      report(past.get(past.size() - 1 - age));
    }
  }

  /** Continues after the log has lost events, or the process has ended. */
  void restart() {
    committed = log.last();
    listener = null;
    waiting.clear();
    past.clear();
  }

  void erase() {
    removals++;
  }

  boolean hasListener() {
    return listener != null;
  }

  private void report(@Nullable Commit commit) {
    if (listener != null) {
      listener.accept(commit);
    }
  }

  private Commit encode(int from, int to, long horizon) {
    runs.add(to == 0 ? List.of() : List.of(log.run(from, to)));
    return new Commit(ByteBuffer.allocate(Integer.BYTES).putInt(runs.size() - 1).array(), horizon);
  }

  @Override
  public void setListener(@Nullable Consumer<@Nullable Commit> next) {
    listener = next;
  }

  @Override
  public void advanceHorizon(long stamp, Consumer<@Nullable Commit> then) {
    log.stamps().seen(stamp);
    waiting.add(() -> then.accept(encode(committed + 1, committed, stamp)));
    if (committed == log.last()) {
      commit();
    }
  }

  @Override
  public List<EventRun> decode(byte[] encoded) {
    return runs.get(ByteBuffer.wrap(encoded).getInt());
  }

  @Override
  public long removals() {
    return removals;
  }
}
