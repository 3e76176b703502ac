package io.starling.events;

import io.starling.kit.log.KnownWriters;
import io.starling.kit.log.LocalLog;
import io.starling.kit.log.LocalLogs;
import io.starling.kit.log.ReplicatedLog;
import io.starling.router.history.api.CommitFeed;
import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.HistoryStorage;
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
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A history on disk, as the router sees it: the {@link HistoryWriter} of its replicated log, and
 * searches in all sequences that this node has.
 *
 * <p>Threads: safe for all. Only what is called by {@link #search} waits for the disk.
 */
final class DurableHistory implements NumberedHistory {

  private static final Logger LOG = LoggerFactory.getLogger(DurableHistory.class);

  private final EventStorage.Name name;
  private final Incarnation incarnation;
  private final EventWork work;
  private final HistoryWriter writer;
  private final ReplicatedLog<Entry> log;
  private final LocalLogs files;
  private final Searches searches;

  /** The batches of other nodes that wait for the disk. */
  private final Set<CompletableFuture<?>> arriving = ConcurrentHashMap.newKeySet();

  private volatile @Nullable StoredNames names;
  private volatile CompletableFuture<?> namesRead = CompletableFuture.completedFuture(null);

  /** Creates a history. Its files are opened when there is something to read or to write. */
  DurableHistory(EventStorage.OpenHistory history, HistorySettings settings, Stamps stamps) {
    this.name = history.name();
    this.incarnation = history.network().incarnation();
    this.work = history.work();
    this.writer = new HistoryWriter(history, settings, stamps, this::tellNamesOf);
    this.log = writer.log();
    this.files = log.local();
    TopicKeys keys = new TopicKeys(settings);
    this.searches = new Searches(files, keys, new StampSearch(keys));
  }

  HistoryWriter writer() {
    return writer;
  }

  ReplicatedLog<Entry> log() {
    return log;
  }

  /** Returns the files, when the queued events are in them or cannot be written; waits. */
  LocalLogs written() {
    log.whenWritten().join();
    return files;
  }

  HistorySettings settings() {
    return writer.settings();
  }

  /** Stores events of another node; see {@link HistoryStorage#keep}. */
  @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
  void keep(String sender, byte[] marked, LongConsumer then) {
    long generation = log.generation();
    ByteBuffer message = incarnation.open(marked, generation);
    if (message == null) {
      then.accept(HistoryStorage.REFUSED);
    } else {
      CompletableFuture<@Nullable Void> stored = new CompletableFuture<>();
      arriving.add(stored);
      log.receive(
          sender,
          generation,
          message,
          last -> {
            arriving.remove(stored);
            stored.complete(null);
            then.accept(last);
          });
    }
  }

  @Override
  public void setBounds(HistorySettings bounds) {
    writer.setSettings(bounds);
  }

  // -------------------------------------------------------------------------------- writing

  @Override
  public boolean hasRoom() {
    return log.hasRoom();
  }

  @Override
  public Added add(KeptEvent event, long unixMillis, long now) {
    Added added = addToBatch(event, unixMillis, now);
    endBatch();
    return added;
  }

  @Override
  public Added addToBatch(KeptEvent event, long unixMillis, long now) {
    return new Added(writer.add(event, unixMillis), 0, 0, 0);
  }

  @Override
  public void endBatch() {
    log.flush();
  }

  @Override
  public Taken whenStored(Consumer<@Nullable Failure> then) {
    return writer.whenStored(then);
  }

  @Override
  public CompletableFuture<?> copyIfSole(long publication) {
    return log.copyIfSole(publication);
  }

  @Override
  public int clear() {
    int cleared = size();
    log.clear();
    writer.commits().cleared();
    return cleared;
  }

  // -------------------------------------------------------------------------------- reading

  @Override
  public <T extends @Nullable Object> CompletableFuture<T> search(Supplier<T> search) {
    return log.whenWritten().thenApplyAsync(_ -> search.get(), work.readers());
  }

  @Override
  public @Nullable Entry find(long publication, long now) {
    Entry found = read(() -> searches.find(publication));
    return found == null || found.position() <= over() ? null : found;
  }

  @Override
  public List<Entry> after(long after, int wanted, long now) {
    return after(after, wanted, now, null);
  }

  @Override
  public List<Entry> after(long after, int wanted, long now, @Nullable TopicPattern topics) {
    return read(() -> searches.after(Math.max(after, over()), wanted, topics));
  }

  @Override
  public List<Entry> before(long before, int wanted, long now) {
    return before(before, wanted, now, null);
  }

  @Override
  public List<Entry> before(long before, int wanted, long now, @Nullable TopicPattern topics) {
    long over = over();
    return read(() -> searches.before(before, wanted, topics)).stream()
        .filter(entry -> entry.position() > over)
        .toList();
  }

  @Override
  public CommitFeed commits() {
    return writer.commits();
  }

  @Override
  public Writers writers() {
    KnownWriters known = log.writers();
    return new Writers(known.names(), known.next());
  }

  @Override
  public EventPage next(PageRequest request, List<byte[]> others, int missing) {
    List<DiskRun> runs = new ArrayList<>(runs(request));
    others.forEach(part -> runs.addAll(runsIn(part)));
    List<DiskRun> usable = UsableRuns.of(runs, request.place(), missing, settings().copies());
    EventPage page = EventPage.of(request.place(), List.copyOf(usable), missing == 0);
    // A log that was left out can have more events after its damaged ones.
    return usable.size() == runs.size()
        ? page
        : new EventPage(page.start(), page.events(), page.missed());
  }

  @Override
  public byte[] part(PageRequest request) {
    return incarnation.mark(DiskRun.write(runs(request)), log.generation());
  }

  @Override
  public List<LogExtent> extents() {
    return read(files::all).stream().map(DurableHistory::extentOf).toList();
  }

  @Override
  public List<LogExtent> openExtents() {
    return files.open().map(DurableHistory::extentOf).toList();
  }

  @Override
  public long bytesOf(long sequence) {
    return files.open().filter(log -> log.sequence() == sequence).mapToLong(LocalLog::bytes).sum();
  }

  private static LogExtent extentOf(LocalLog log) {
    return new LogExtent(log.sequence(), log.first(), log.latest());
  }

  @Override
  public List<LogExtent> extents(byte[] part) {
    return runsIn(part).stream()
        .map(run -> new LogExtent(run.sequence(), run.from(), run.last()))
        .toList();
  }

  List<DiskRun> runs(PageRequest request) {
    return read(() -> searches.behind(request));
  }

  @Override
  public byte[] partBefore(PageRequest request, int count) {
    List<DiskRun> runs = read(() -> searches.runsBefore(request, count));
    return incarnation.mark(DiskRun.write(runs), log.generation());
  }

  @Override
  public List<DiskRun> runsIn(byte[] part) {
    ByteBuffer ours = incarnation.open(part, log.generation());
    return ours == null ? List.of() : DiskRun.read(ours);
  }

  @Override
  public @Nullable Place behind(long publication) {
    return read(() -> searches.behind(publication));
  }

  /** Returns the position of the last event whose time is over. */
  private long over() {
    long oldest = files.expiredBeforeMillis();
    return oldest == 0 ? 0 : Stamps.before(oldest);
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
    List<Long> all = files.open().flatMap(log -> log.times().stream()).sorted().toList();
    return all.isEmpty() ? all : List.of(all.getFirst(), all.getLast());
  }

  /** Returns a position behind all events that were added so far. */
  @Override
  public long position() {
    return writer.position();
  }

  @Override
  public int size() {
    return Math.clamp(files.ownIfOpen().map(LocalLog::size).orElse(0L), 0, Integer.MAX_VALUE);
  }

  @Override
  public long bytes() {
    return files.ownIfOpen().map(LocalLog::bytes).orElse(0L);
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
            for (LocalLog each : writer.isSafeAsCopy() ? files.all() : List.of(files.own())) {
              stored.read(each);
            }
          } catch (IOException | RuntimeException unreadable) {
            LOG.atWarn()
                .addKeyValue("history", name)
                .addKeyValue("error", unreadable)
                .log(
                    "cannot read the latest deduplication ids; a repeated publication may be stored"
                        + " twice");
          } finally {
            done.complete(null);
          }
        });
  }

  @Override
  public CompletableFuture<?> whenNamesAreKnown() {
    return CompletableFuture.allOf(
        Stream.concat(Stream.of(namesRead), arriving.stream()).toArray(CompletableFuture[]::new));
  }

  private void tellNamesOf(List<JournalEntry> replicas) {
    StoredNames stored = names;
    if (stored != null && writer.isSafeAsCopy()) {
      stored.written(replicas);
    }
  }
}
