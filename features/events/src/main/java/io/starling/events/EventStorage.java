package io.starling.events;

import io.starling.kit.data.Damage;
import io.starling.kit.log.LogFiles;
import io.starling.kit.log.LogHost;
import io.starling.kit.log.ReplicatedLog;
import io.starling.kit.report.Subject;
import io.starling.router.history.api.DeletedEvents;
import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.history.api.Place;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedStorage;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.TopicPattern;
import io.starling.store.disk.FileFolder;
import io.starling.store.log.JournalKeys;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The durable histories of a node, each in a folder of its own, and its retained events.
 *
 * <p>Threads: safe for all. {@link #handOver} and {@link #close} wait for the disk.
 */
public final class EventStorage implements HistoryStorage, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(EventStorage.class);

  private static final long CLOSE_SECONDS = 10;
  private static final long NAMES_SECONDS = 10;
  private static final Duration RETAINED_PAUSE = Duration.ofSeconds(1);

  /** Identifies a history by its realm and topic pattern. */
  public record Name(Uri realm, MatchPolicy match, Uri uri) {

    @Override
    public String toString() {
      return uri + " (" + match.wireName() + ") of " + realm;
    }
  }

  /**
   * The dependencies of an open history.
   *
   * @param readers see {@link HistoryContext#readers}
   * @param unawaitedReaders see {@link HistoryContext#unawaitedReaders}
   * @param lateEvents inspects the events of older generations
   */
  record OpenHistory(
      Name name,
      Path folder,
      EventWork work,
      ReplicatedLog.Setup setup,
      HistoryNetwork network,
      Supplier<List<Place>> readers,
      Supplier<List<Place>> unawaitedReaders,
      Generations.Inspection lateEvents) {}

  private final HistoryFolders folders;

  private final HistoryContext context;
  private final EventWork work;
  private final ClockSaver clockSaver;
  private final JournalKeys keys;
  private final RetainedOnDisk retained;
  private final RemovedHistories removed;
  private final Map<Name, DurableHistory> open = new ConcurrentHashMap<>();

  private final Lock handOverLock = new ReentrantLock();
  private volatile @Nullable Copier copier;
  private volatile @Nullable Supplier<Collection<Name>> named;
  private volatile boolean isClosing;

  /** Creates a standalone storage, without a node. */
  public EventStorage(Path folder, EventSettings settings, JournalKeys keys, Clock clock) {
    this(folder, settings, keys, clock, HistoryContext.NONE);
  }

  /**
   * Creates a storage. Its folder is created on the first write.
   *
   * @param folder used by nothing else
   * @param keys encrypt the events
   */
  public EventStorage(
      Path folder, EventSettings settings, JournalKeys keys, Clock clock, HistoryContext context) {
    this.context = context;
    this.keys = keys;
    this.folders = new HistoryFolders(folder);
    try {
      folders.migrate();
    } catch (IOException failure) { // The clean-up would take a misnamed folder for an unused one.
      throw new UncheckedIOException("cannot rename the histories in " + folder, failure);
    }
    this.work = new EventWork(folder, settings, clock);
    this.clockSaver = new ClockSaver(work.retention());
    this.removed = new RemovedHistories(open, folders, work, keys, context);
    this.retained = new RetainedOnDisk(folders, keys, clock, RETAINED_PAUSE, context::incarnation);
  }

  @Override
  public EventHistory open(Uri realm, HistorySettings settings, Stamps stamps) {
    work.start(this::lookAround, this::tidy);
    return open.compute(
        new Name(realm, settings.match(), settings.uri()),
        (name, present) -> {
          if (present != null) {
            present.setBounds(settings);
            present.writer().setStamps(stamps);
            return present;
          }
          DurableHistory made =
              new DurableHistory(prepare(name, settings, stamps), settings, stamps);
          made.log().tidy(); // Opens the files.
          return made;
        });
  }

  private OpenHistory prepare(Name name, HistorySettings settings, Stamps stamps) {
    Path folder = folders.of(name);
    TopicKeys index = new TopicKeys(settings);
    LogFiles files =
        new LogFiles(
            new FileFolder(work.openFiles(), folder),
            keys,
            context.erased(name),
            index.areUseful() ? new LogFiles.Index(index, context.indexMemory(name.realm)) : null);
    ReplicatedLog.Setup setup =
        new ReplicatedLog.Setup(
            new ReplicatedLog.Name("history", name.toString()),
            files,
            HistoryWriter.policyOf(settings),
            removed.generationOf(name));
    Incarnation incarnation = new Incarnation(context.incarnation(name.realm));
    HistoryNetwork network = new HistoryNetwork(name, incarnation, stamps::areShared, () -> copier);
    return new OpenHistory(
        name,
        folder,
        work,
        setup,
        network,
        () -> context.readers(name),
        () -> context.unawaitedReaders(name),
        removed.lateEventsOf(name));
  }

  /** Returns the open histories of a realm. */
  Map<Name, DurableHistory> openIn(Uri realm) {
    Map<Name, DurableHistory> found = new HashMap<>(open);
    found.keySet().removeIf(name -> !name.realm.equals(realm));
    return found;
  }

  /** Returns an open history, or null. */
  @Nullable DurableHistory find(Name history) {
    return open.get(history);
  }

  boolean isClosing() {
    return isClosing;
  }

  /** See {@link RetainedFile#purge}. */
  void purgeRetained(Uri realm, RetainedEvents events) throws IOException {
    retained.purge(realm, events);
  }

  /** Writes the retained events that have changed, and waits for the disk. */
  void writeRetained() {
    retained.write();
  }

  boolean hasWrittenRetained(Uri realm) {
    return retained.isWritten(realm);
  }

  /** Returns what the histories and the retained events have lost with damaged files. */
  List<Damage> damage() {
    List<Damage> all = new ArrayList<>(retained.damage());
    open.forEach(
        (name, history) ->
            history
                .log()
                .local()
                .damage(Subject.ofHistory(name.realm, history.settings()))
                .forEach(all::add));
    return all;
  }

  /** See {@link ReplicatedLog#repair}. */
  void repair() {
    logs().forEach(ReplicatedLog::repair);
  }

  private List<ReplicatedLog<?>> logs() {
    return open.values().stream().<ReplicatedLog<?>>map(DurableHistory::log).toList();
  }

  private void compareClocks() {
    Copier present = copier;
    List<RemoteNode> peers = present == null ? List.of() : present.nodes();
    work.retention()
        .setPeerOffset(peers.stream().mapToLong(RemoteNode::clockOffsetMillis).min().orElse(0));
  }

  private void lookAround() {
    compareClocks();
    open.values().forEach(history -> history.writer().tick());
    work.logs().tick(logs());
  }

  @Override
  public void copyBy(Copier nodes) {
    copier = nodes;
  }

  @Override
  public void keep(String sender, Copy copy, LongConsumer then) {
    DurableHistory history = open.get(new Name(copy.realm(), copy.match(), copy.uri()));
    if (history == null) {
      then.accept(REFUSED);
    } else {
      history.keep(sender, copy.events(), then);
    }
  }

  /** See {@link LogHost#copyToOthers}. */
  void prepareHandOver() throws IOException {
    awaitCopies(() -> LogHost.copyToOthers(logs()));
  }

  @Override
  public void handOver() throws IOException {
    awaitCopies(() -> work.logs().handOver(this::logs));
  }

  private void awaitCopies(Supplier<CompletableFuture<?>> copying) throws IOException {
    handOverLock.lock();
    try {
      copying.get().join();
    } catch (CompletionException failure) {
      throw failure.getCause() instanceof IOException cause ? cause : new IOException(failure);
    } finally {
      handOverLock.unlock();
    }
  }

  /** See {@link io.starling.kit.log.LogHost#beforeLinksClose}. */
  void beforeLinksClose() {
    work.logs().beforeLinksClose();
  }

  @Override
  public boolean isLeaving() {
    return work.logs().isLeaving();
  }

  void cancelHandOver() {
    work.logs().cancelHandOver();
  }

  @Override
  public RetainedStorage retained() {
    return retained;
  }

  /** Loads these realms' retained events ahead of their use. */
  public void readRetained(Collection<Uri> realms) {
    retained.read(realms);
  }

  /** Returns whether a history has files. */
  public boolean isStored(Name history) {
    return Files.isDirectory(folders.of(history));
  }

  /** Waits, with a timeout, until the open histories have loaded their latest deduplication ids. */
  public void awaitNames() {
    CompletableFuture.allOf(
            open.values().stream()
                .map(DurableHistory::whenNamesAreKnown)
                .toArray(CompletableFuture[]::new))
        .completeOnTimeout(null, NAMES_SECONDS, TimeUnit.SECONDS)
        .join();
  }

  /** Frees the loaded retained events, once all realms have taken them. */
  public void forgetRead() {
    retained.forgetRead();
  }

  /** Returns the histories and retained events whose writes fail, with the reason. */
  public Map<String, String> troubles() {
    Map<String, String> troubles = new TreeMap<>(retained.troubles());
    open.forEach(
        (name, history) -> {
          String trouble = history.log().failure();
          if (trouble != null) {
            troubles.put(name.toString(), trouble);
          }
        });
    return troubles;
  }

  /** Returns the histories whose latest events lack replicas, or that have damaged events. */
  public Map<String, String> copiesMissing() {
    boolean isAlone = context.isOnlyMember();
    Map<String, String> missing =
        those(
            history ->
                history.log().lacksReplicas()
                    && (!isAlone || HistoryWriter.policyOf(history.settings()).requiresReplicas()),
            "the history has fewer replicas than `copies` or `zone_replication` requires. Either"
                + " too few nodes are reachable, or lost replicas are being rebuilt");
    open.forEach(
        (name, history) -> {
          long damaged = history.log().damagedEntries();
          if (damaged > 0) {
            missing.put(
                name.toString(),
                "this node has damaged events that have not been repaired from a replica yet ("
                    + damaged
                    + " in total)");
          }
        });
    return missing;
  }

  /** Returns the histories that refuse publications until their readers have caught up. */
  public Map<String, String> full() {
    return those(
        history -> history.log().isFull(),
        "the history is full of events that a consumer or bridge still needs, so publications are"
            + " refused; let it catch up, or raise the history's limits");
  }

  private Map<String, String> those(Predicate<DurableHistory> which, String reason) {
    Map<String, String> found = new TreeMap<>();
    open.forEach(
        (name, history) -> {
          if (which.test(history)) {
            found.put(name.toString(), reason);
          }
        });
    return found;
  }

  /** Returns whether the disk has at least {@code events.space-left} free. */
  public boolean hasSpace() {
    return work.logs().hasSpace();
  }

  /** Returns how many bytes of events wait for the disk. */
  public long queued() {
    return work.logs().queuedBytes();
  }

  RemovedHistories removed() {
    return removed;
  }

  /** Runs a task that may wait for the disk, on another thread. */
  void soon(Runnable task) {
    work.read(task);
  }

  /** Runs a task that may wait for the disk, in a second. */
  void later(Runnable task) {
    work.readLater(task);
  }

  @Override
  public DeletedEvents deletedSince(Uri realm, Place position) {
    return removed.deleted().since(realm, position);
  }

  @Override
  public long removalMillis(Uri realm, TopicPattern history) {
    return context.removalMillis(realm, history);
  }

  @Override
  public CompletableFuture<Place> endOfRemoved(Uri realm, Place position) {
    return CompletableFuture.supplyAsync(() -> removed.endOf(realm, position), work::onRemoved);
  }

  @Override
  public boolean hasStrandedReaders() {
    return context.hasStrandedReaders();
  }

  @Override
  public void published(Uri realm, Uri topic, List<? extends TopicPattern> onDisk) {
    context.published(realm, topic, onDisk);
  }

  /** Deletes a removed realm's events in the background. A new realm of its name inherits none. */
  public void removeRealm(Uri realm) {
    removed.end(name -> name.realm.equals(realm));
    retained.removeRealm(realm);
    Path aside = folders.setAside(realm); // Now, because a new realm may reuse the name.
    work.write(() -> FileFolder.delete(aside));
  }

  /**
   * Closes histories that are no longer configured within a minute, and deletes them a week later.
   */
  public void follow(Supplier<Collection<Name>> settings) {
    named = settings;
    work.hourly(() -> removed.sweep(settings.get()));
  }

  /** Applies the retention limits, and closes the histories that are no longer configured. */
  void tidy() {
    compareClocks();
    work.write(() -> clockSaver.saveIfChanged(logs()));
    Supplier<Collection<Name>> settings = named;
    if (settings != null) {
      work.write(() -> removed.closeUnnamed(settings));
    }
    logs().forEach(ReplicatedLog::tidy);
  }

  /** Waits, with a timeout, for the queued events to be written, and closes the files. */
  @Override
  public void close() {
    isClosing = true;
    retained.close();
    CompletableFuture<?>[] stored =
        logs().stream().map(ReplicatedLog::whenWritten).toArray(CompletableFuture[]::new);
    try {
      CompletableFuture.allOf(stored).get(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException late) {
      LOG.atWarn().addKeyValue("bytes", queued()).log("some events could not be written to disk");
    }
    work.close();
    removed.end(name -> true);
    try {
      work.openFiles().close();
    } catch (IOException failure) {
      LOG.atWarn().addKeyValue("error", failure).log("the events folder cannot be unlocked");
    }
  }
}
