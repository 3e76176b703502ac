package io.starling.events;

import io.starling.events.Repair.Stretch;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.EventPage;
import io.starling.router.memory.HistoryStorage;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.NamedPublications;
import io.starling.router.memory.NumberedHistory;
import io.starling.router.memory.Place;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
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
  private final Repair repair;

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
    this.repair = new Repair(name, nodes, new Logs(), work);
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
    return new Added(recording.add(event, unixMillis), 0, 0, 0);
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

  private Searches searches() {
    return new Searches(files, settings());
  }

  @Override
  public @Nullable Entry find(long publication, long now) {
    Entry found = read(() -> searches().find(publication));
    return found == null || found.position() <= over() ? null : found;
  }

  @Override
  public List<Entry> after(long after, int wanted, long now) {
    return read(() -> searches().after(Math.max(after, over()), wanted));
  }

  @Override
  public List<Entry> before(long before, int wanted, long now) {
    long over = over();
    return read(() -> searches().before(before, wanted)).stream()
        .filter(entry -> entry.position() > over)
        .toList();
  }

  @Override
  public EventPage next(Place place, int bytes, List<byte[]> others, boolean isWhole) {
    List<DiskRun> runs = new ArrayList<>(runs(place, bytes));
    for (byte[] part : others) {
      ByteBuffer ours = incarnation.open(part);
      if (ours != null) {
        runs.addAll(DiskRun.read(ours));
      }
    }
    return EventPage.of(
        place, DiskRun.readable(runs, isWhole || settings().copies() == 1), isWhole);
  }

  @Override
  public byte[] part(Place place, int bytes) {
    return incarnation.mark(DiskRun.write(runs(place, bytes)));
  }

  private List<DiskRun> runs(Place place, int bytes) {
    return read(() -> searches().behind(place, bytes, oldestMillis()));
  }

  @Override
  public @Nullable Place behind(long publication) {
    return read(() -> searches().behind(publication));
  }

  /** Returns the position of the last event whose time is over. */
  private long over() {
    long oldest = oldestMillis();
    return oldest == 0 ? 0 : Stamps.before(oldest);
  }

  /** Returns the time from which on events are shown; 0 for any. */
  private long oldestMillis() {
    long time = settings().time().toMillis();
    return time == 0 ? 0 : work.unixMillis() - time;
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
                .log("repetitions of the latest events may not be recognised");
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

  /** Looks how far consumers are, and which nodes are there; once a second. */
  void lookAround() {
    recording.lookAround();
    repair.look();
  }

  /** Returns whether there are events that are on fewer nodes than they shall be. */
  boolean lacksCopies() {
    return recording.lacksCopies() || repair.lacksCopies();
  }

  /** What readers can get from this node. */
  private final class Logs implements Repair.Logs {

    @Override
    public int copies() {
      return settings().copies();
    }

    @Override
    public List<Stretch> held() throws IOException {
      List<Stretch> held = new ArrayList<>();
      for (EventLog copy : files.held(settings())) {
        held.add(upTo(copy.latest(), copy));
      }
      return held;
    }

    @Override
    public @Nullable Stretch own() throws IOException {
      EventLog own = files.own(settings());
      OptionalLong copied = recording.copied(own);
      return copied.isPresent() ? upTo(copied.getAsLong(), own) : null;
    }

    private Stretch upTo(long last, EventLog log) throws IOException {
      return new Stretch(log, log.firstShown(oldestMillis()), last);
    }
  }

  /** Keeps events of another node; see {@link HistoryStorage#keep}. */
  void keep(byte[] events, LongConsumer then) {
    ByteBuffer ours = incarnation.open(events);
    if (ours == null || !work.takeCopy(events.length)) {
      then.accept(HistoryStorage.REFUSED);
      return;
    }
    work.write(
        () -> {
          long last = HistoryStorage.REFUSED;
          try {
            CopyPage page = CopyPage.read(ours);
            recording.heard(page);
            last = files.keep(page, settings(), work.unixMillis());
            tellNamesUpTo(last, page);
          } catch (IOException | RuntimeException failure) {
            LOG.atWarn()
                .addKeyValue("history", name)
                .addKeyValue("error", failure)
                .log("copies of another node are not written");
          } finally {
            work.giveCopy(events.length);
            then.accept(last);
          }
        });
  }
}
