package io.starling.events;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.LogExtent;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.NamedPublications;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import io.starling.router.port.TopicPattern;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A history on disk, as the router sees it: this node's {@link Recording}, the copies that it keeps
 * for other nodes, and searches in both.
 *
 * <p>Threads: safe for all. Only what is called by {@link #search} waits for the disk.
 */
final class DurableHistory implements NumberedHistory {

  private static final Logger LOG = LoggerFactory.getLogger(DurableHistory.class);

  private final String name;
  private final Incarnation incarnation;
  private final EventWork work;
  private final EventFiles files;
  private final Recording recording;
  private final Replicas replicas;

  private volatile @Nullable StoredNames names;
  private volatile CompletableFuture<?> namesRead = CompletableFuture.completedFuture(null);

  /**
   * Makes a history; its files are opened when there is something to read or to write.
   *
   * @param name for operators
   * @param nodes keep copies
   */
  DurableHistory(
      String name,
      Incarnation incarnation,
      HistorySettings settings,
      Stamps stamps,
      EventWork work,
      EventFiles files,
      Copying.Nodes nodes) {
    this.name = name;
    this.incarnation = incarnation;
    this.work = work;
    this.files = files;
    this.recording = new Recording(name, settings, stamps, work, files, nodes);
    this.replicas =
        new Replicas(name, incarnation, recording, work, files, nodes, this::tellNamesUpTo);
  }

  EventFiles files() {
    return files;
  }

  Recording recording() {
    return recording;
  }

  private HistorySettings settings() {
    return recording.settings();
  }

  @Override
  public void setBounds(HistorySettings bounds) {
    recording.setBounds(bounds);
  }

  // -------------------------------------------------------------------------------- writing

  @Override
  public boolean hasRoom() {
    return recording.hasRoom();
  }

  @Override
  public Added add(KeptEvent event, long unixMillis, long now) {
    Added added = addToBatch(event, unixMillis, now);
    endBatch();
    return added;
  }

  @Override
  public Added addToBatch(KeptEvent event, long unixMillis, long now) {
    return new Added(recording.add(event, unixMillis), 0, 0, 0);
  }

  @Override
  public void endBatch() {
    recording.flush();
  }

  @Override
  public Taken whenStored(Consumer<@Nullable Failure> then) {
    return recording.whenStored(then);
  }

  @Override
  public int clear() {
    int cleared = size();
    recording.clear();
    return cleared;
  }

  // -------------------------------------------------------------------------------- reading

  @Override
  public <T extends @Nullable Object> CompletableFuture<T> search(Supplier<T> search) {
    return recording.stored().thenApplyAsync(_ -> search.get(), work.readers());
  }

  private Searches searches(@Nullable TopicPattern topics) {
    return new Searches(files, settings(), topics);
  }

  @Override
  public @Nullable Entry find(long publication, long now) {
    Entry found = read(() -> searches(null).find(publication));
    return found == null || found.position() <= over() ? null : found;
  }

  @Override
  public List<Entry> after(long after, int wanted, long now) {
    return after(after, wanted, now, null);
  }

  @Override
  public List<Entry> after(long after, int wanted, long now, @Nullable TopicPattern topics) {
    return read(() -> searches(topics).after(Math.max(after, over()), wanted));
  }

  @Override
  public List<Entry> before(long before, int wanted, long now) {
    return before(before, wanted, now, null);
  }

  @Override
  public List<Entry> before(long before, int wanted, long now, @Nullable TopicPattern topics) {
    long over = over();
    return read(() -> searches(topics).before(before, wanted)).stream()
        .filter(entry -> entry.position() > over)
        .toList();
  }

  @Override
  public EventPage next(PageRequest request, List<byte[]> others, boolean isWhole) {
    List<DiskRun> runs = new ArrayList<>(runs(request));
    others.forEach(part -> runs.addAll(runsIn(part)));
    return EventPage.of(
        request.place(), DiskRun.readable(runs, isWhole || settings().copies() == 1), isWhole);
  }

  @Override
  public byte[] part(PageRequest request) {
    return incarnation.mark(DiskRun.write(runs(request)));
  }

  @Override
  public List<LogExtent> extents() {
    return read(() -> files.all(settings())).stream()
        .map(log -> new LogExtent(log.sequence(), log.first(), log.latest()))
        .toList();
  }

  @Override
  public List<LogExtent> openExtents() {
    return files
        .open()
        .map(log -> new LogExtent(log.sequence(), log.first(), log.latest()))
        .toList();
  }

  @Override
  public List<LogExtent> extents(byte[] part) {
    return runsIn(part).stream()
        .map(run -> new LogExtent(run.sequence(), run.from(), run.last()))
        .toList();
  }

  private List<DiskRun> runs(PageRequest request) {
    return read(
        () -> searches(request.topics()).behind(request.place(), request.bytes(), oldestMillis()));
  }

  List<DiskRun> runsIn(byte[] part) {
    ByteBuffer ours = incarnation.open(part);
    return ours == null ? List.of() : DiskRun.read(ours);
  }

  @Override
  public @Nullable Place behind(long publication) {
    return read(() -> searches(null).behind(publication));
  }

  /** Returns the position of the last event whose time is over. */
  private long over() {
    long oldest = oldestMillis();
    return oldest == 0 ? 0 : Stamps.before(oldest);
  }

  /** Returns the time from which on events are shown; 0 for any. */
  private long oldestMillis() {
    return recording.oldestMillis();
  }

  /**
   * Reads something of the files.
   *
   * @param <T> what is read
   */
  @FunctionalInterface
  private interface Reading<T extends @Nullable Object> {
    T read() throws IOException;
  }

  private <T extends @Nullable Object> T read(Reading<T> reading) {
    try {
      return reading.read();
    } catch (IOException unreadable) {
      throw new UncheckedIOException("the history " + name + " cannot be read", unreadable);
    }
  }

  @Override
  public List<Long> times(long now) {
    return files.times();
  }

  /** Returns a position behind all events that were added so far. */
  @Override
  public long position() {
    return recording.position();
  }

  @Override
  public int size() {
    return Math.clamp(files.size(), 0, Integer.MAX_VALUE);
  }

  @Override
  public long bytes() {
    return files.bytes();
  }

  // ---------------------------------------------------------------------------------- names

  @Override
  public void tellNames(NamedPublications to) {
    StoredNames stored = new StoredNames(to, work.clock());
    names = stored;
    CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
    namesRead = done;
    work.read(
        () -> {
          try {
            for (EventLog log :
                isSafeAsCopy() ? files.all(settings()) : List.of(files.own(settings()))) {
              stored.read(log);
            }
          } catch (IOException | RuntimeException unreadable) {
            LOG.atWarn()
                .addKeyValue("history", name)
                .addKeyValue("error", unreadable)
                .log("duplicates of the latest events may not be detected");
          } finally {
            done.complete(null);
          }
        });
  }

  /** Returns a future that is done when the names that were on disk are told. */
  CompletableFuture<?> namesRead() {
    return namesRead;
  }

  /** Returns whether an event of which there is a copy here is on as many disks as it shall be. */
  private boolean isSafeAsCopy() {
    return settings().copies() <= 2;
  }

  private void tellNamesUpTo(long last, CopyPage page) {
    StoredNames stored = names;
    if (stored != null && isSafeAsCopy() && last >= page.first() + page.events().size() - 1) {
      stored.written(page.events());
    }
  }

  // --------------------------------------------------------------------------------- copies

  Replicas replicas() {
    return replicas;
  }
}
