package io.starling.events;

import io.starling.administration.AdminProcedure;
import io.starling.administration.EvictionForecast;
import io.starling.administration.Explainer;
import io.starling.administration.backup.EventArchive;
import io.starling.events.EventStorage.Name;
import io.starling.events.backup.EventBackup;
import io.starling.events.erasure.EraseProcedure;
import io.starling.events.erasure.Eraser;
import io.starling.events.reading.ReadProcedure;
import io.starling.kit.AlarmCause;
import io.starling.kit.Condition;
import io.starling.kit.Condition.Severity;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.data.Damage;
import io.starling.kit.data.Holding;
import io.starling.kit.data.StoredData;
import io.starling.kit.history.Erasures;
import io.starling.kit.report.ClusterReport;
import io.starling.router.Router;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.history.api.Place;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.TopicPattern;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.durable.HistoryGeneration;
import io.starling.security.durable.HistoryRemovals;
import io.starling.store.log.Redaction;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** The feature that stores retained events and durable histories, in the folder {@code events}. */
public final class EventFeature implements Feature, StoredData {

  public static final Metrics METRICS = new Metrics("starling.events");

  private static final Metric QUEUED_BYTES =
      METRICS.gauge("queued.bytes", "Bytes of durable events waiting to be written to disk.");

  /** The name of the folder in the data directory. */
  public static final String FOLDER = "events";

  private final SecurityDirectory directory;
  private final EventStorage storage;
  private final String folder;
  private final HistoryChecks checks;
  private final HistoryLosses losses;
  private final BridgePositions bridges;
  private final FeatureContext node;
  private final Eraser eraser;
  private final ClusterReport erasures;
  private final StoredLogs logs;
  private final RecoverableHistories recoverable;
  private final LogEvictions evictions;
  private final CompletableFuture<Router> started = new CompletableFuture<>();

  /**
   * Creates the feature, and loads the retained events.
   *
   * @param consumers returns the saved positions of a history's consumers
   * @param deadLetters returns the positions before the dead letters in a history
   */
  public EventFeature(
      EventSettings settings,
      FeatureContext node,
      Path folder,
      Function<Name, List<Place>> consumers,
      Function<Name, List<Place>> deadLetters) {
    this.node = node;
    this.directory = node.realms().directory();
    this.eraser = new Eraser(node.realms().secrets());
    this.erasures = node.reports().add("history.erasures", _ -> eraser.report());
    this.bridges = new BridgePositions(directory, node.features());
    HistoryRemovals removals = new HistoryRemovals(node.realms().secrets());
    this.storage =
        new EventStorage(
            folder,
            settings,
            node.folders().journalKeys(),
            Clock.systemUTC(),
            new HistoryContext() {
              @Override
              public int incarnation(Uri realm) {
                return node.realms().secrets().incarnation(realm);
              }

              @Override
              public MemoryAccount indexMemory(Uri realm) {
                return node.messaging().budget().account(realm, MemoryHolder.HISTORY_INDEXES);
              }

              @Override
              public long removalMillis(Uri realm, TopicPattern history) {
                return removals.latestMillis(realm, history);
              }

              @Override
              public Redaction erased(Name history) {
                return new ErasedEvents(history, eraser);
              }

              @Override
              public List<Place> readers(Name history) {
                return concat(consumers.apply(history), bridges.awaited(history));
              }

              @Override
              public List<Place> unawaitedReaders(Name history) {
                return concat(deadLetters.apply(history), bridges.unawaited(history));
              }

              @Override
              public void deletedLate(Name history, long events) {
                losses.deletedLate(history, events);
              }

              @Override
              public void saveDeletedLate(Name history, long events) {
                losses.saveDeletedLate(history, events);
              }

              @Override
              public boolean isOnlyMember() {
                return node.cluster().awaitedMembers().size() == 1;
              }

              @Override
              public boolean hasStrandedReaders() {
                return losses.hasStrandedReaders();
              }

              @Override
              public void published(Uri realm, Uri topic, List<? extends TopicPattern> onDisk) {
                losses.published(realm, topic, onDisk);
              }
            });
    this.logs = new StoredLogs(storage, started::join);
    this.evictions = new LogEvictions(logs, node.reports());
    this.recoverable = new RecoverableHistories(directory, storage.removed(), node.reports());
    this.losses = new HistoryLosses(node.realms(), node.features(), storage);
    directory.onChange(losses::changed); // The router registers its listener later.
    this.folder = folder.toString();
    this.checks =
        new HistoryChecks(
            directory,
            () -> node.cluster().nodes().size(),
            EventDisk.of(folder, Objects.requireNonNull(folder.getParent())),
            settings.spaceLeft());
    HistoryGeneration.follow(node.realms().secrets(), storage.removed()::setGeneration);
    storage.readRetained(directory.realms().stream().map(Realm::uri).toList());
  }

  /**
   * Lets realms keep their retained events when a backup replaces them in the store of a stopped
   * node. The store counts that as a deletion.
   *
   * @param data the node's data directory
   */
  public static void keepRetained(Path data, Collection<Uri> realms) throws IOException {
    HistoryFolders folders = new HistoryFolders(data.resolve(FOLDER));
    folders.migrate();
    for (Uri realm : realms) {
      new RetainedOwner(folders.retained(realm)).release();
    }
  }

  @Override
  public Extensions extensions() {
    return Extensions.of(HistoryStorage.class, storage)
        .and(Extensions.of(EvictionForecast.class, evictions))
        .and(Extensions.of(Erasures.class, eraser));
  }

  @Override
  public Map<String, EventArchive> archives() {
    return Map.of(EventRestore.ARCHIVE, new EventBackup(logs));
  }

  @Override
  public List<AdminProcedure> procedures() {
    return List.of(
        new ReadProcedure(started::join, node.messaging().values()).declaration(),
        new EraseProcedure(
                eraser, erasures, node.realms().secrets(), node.features(), started::join)
            .declaration());
  }

  @Override
  public Explainer explainer() {
    return recoverable;
  }

  private static List<Place> concat(List<Place> first, List<Place> second) {
    return second.isEmpty() ? first : Stream.concat(first.stream(), second.stream()).toList();
  }

  @Override
  public void historyReadersChanged(Uri realm) {
    bridges.readersChanged();
    losses.readersChanged(realm);
  }

  @Override
  public void start(Router router) {
    router.takeUpRetained(System.nanoTime());
    storage.forgetRead();
    named().stream()
        .filter(storage::isStored)
        .forEach(history -> router.takeUp(history.realm(), System.nanoTime()));
    storage.awaitNames(); // Unacknowledged publishers retry first.
    storage.follow(this::named);
    losses.start();
    started.complete(router);
    eraser.start(logs);
    node.cluster().followNodes(_ -> eraser.nodesChanged());
  }

  private List<Name> named() {
    List<Name> named = new ArrayList<>();
    for (Realm realm : directory.realms()) {
      realm.effectiveRouting().histories().stream()
          .filter(HistorySettings::durable)
          .forEach(history -> named.add(new Name(realm.uri(), history.match(), history.uri())));
    }
    return named;
  }

  @Override
  public List<Condition> conditions() {
    return Stream.concat(storageConditions().stream(), checks.conditions().stream()).toList();
  }

  private List<Condition> storageConditions() {
    return List.of(
        new Condition("events_unwritten", Severity.CRITICAL, storage::troubles)
            .causedBy(AlarmCause.OWN_DISK),
        new Condition("event_copies_missing", Severity.WARNING, storage::copiesMissing)
            .causedBy(AlarmCause.UNAVAILABLE_NODE),
        new Condition("erasure_pending", Severity.WARNING, eraser::failures)
            .causedBy(AlarmCause.OWN_DISK),
        new Condition("tombstones_evicted", Severity.CRITICAL, this::realmsLackingTombstones),
        new Condition("history_full", Severity.CRITICAL, storage::full),
        new Condition(
                "events_without_room",
                Severity.CRITICAL,
                () ->
                    storage.hasSpace()
                        ? Map.of()
                        : Map.of(
                            folder,
                            "the disk has less free space than events.space-left: publications to"
                                + " durable topics are refused; free some space, or lower that"
                                + " setting"))
            .causedBy(AlarmCause.OWN_DISK));
  }

  private Map<String, String> realmsLackingTombstones() {
    Map<String, String> texts = new TreeMap<>();
    for (Realm realm : directory.realms()) {
      RetainedEvents events = started.isDone() ? started.join().retained(realm.uri()) : null;
      if (events != null && events.lacksTombstones(System.nanoTime())) {
        texts.put(
            realm.uri().text(),
            "an offline member can bring removed retained events back, because their tombstones"
                + " found no room; before it reconnects, stop it and delete "
                + new HistoryFolders(Path.of(FOLDER)).retained(realm.uri())
                + " in its data directory, which also discards the retained events that only it"
                + " has. If it has returned with that folder, remove the events again");
      }
    }
    return texts;
  }

  @Override
  public List<Measure> measures() {
    return List.of(QUEUED_BYTES.of(storage.queued()));
  }

  @Override
  public void realmRemoved(Uri realm) {
    eraser.realmRemoved(realm); // First, because a running erasure fails when its files close.
    storage.removeRealm(realm);
  }

  @Override
  public List<Holding> holdings() throws IOException {
    List<Holding> holdings = new ArrayList<>();
    storage.writeRetained();
    for (Realm realm : directory.realms()) {
      holdings.addAll(logs.holdings(realm.uri(), realm.effectiveRouting().histories()));
    }
    return holdings;
  }

  @Override
  public List<Damage> damage() {
    return storage.damage();
  }

  /** Other nodes push the replicas, and retained events arrive before the features start. */
  @Override
  public boolean isRebuilding() {
    return false;
  }

  @Override
  public void repair() {
    storage.repair();
  }

  @Override
  public void prepareHandOver() throws IOException {
    storage.prepareHandOver();
  }

  @Override
  public void handOver() throws IOException {
    storage.handOver();
  }

  @Override
  public void suspendHandOver() {
    storage.cancelHandOver();
  }

  @Override
  public void cancelHandOver() {
    storage.cancelHandOver();
  }

  /** HTTP requests can still publish after this, while the node closes its links. */
  @Override
  public void close() {
    storage.beforeLinksClose();
  }

  @Override
  public void closeStorage() {
    eraser.close();
    storage.close();
  }
}
