package io.starling.events;

import io.starling.administration.HistoryReader;
import io.starling.events.EventStorage.Name;
import io.starling.kit.OtherFeatures;
import io.starling.kit.RealmStore;
import io.starling.kit.log.LocalLog;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Subject;
import io.starling.router.history.api.Start;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.TopicPattern;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Counts the events that consumers and bridges lose because a durable history is removed: their
 * backlog, and the events that are published while they are <i>stranded</i> without a history. Each
 * node counts the events that were published there.
 *
 * <p>Threads: safe for all. Only {@link #start} and {@link #saveDeletedLate} wait for the disk.
 */
final class HistoryLosses {

  private static final LossCause DELETED =
      LossCause.durable(
          "history_deleted",
          "the node acknowledged events before it learned that their history was deleted",
          "publish them again if they are needed; delete a history only while its publishers are"
              + " stopped");
  private static final LossCause REMOVED =
      LossCause.durable(
          "history_removed",
          "the history was removed from the realm before the events were read",
          "add the history again within a week; it still has the events");
  private static final LossCause NOT_STORED =
      LossCause.durable(
          "no_history",
          "the events were published while their topic had no durable history",
          "add a durable history, or delete the consumer or bridge entry that reads the topic");

  /** The stranded readers of one topic or pattern. */
  private record Stranded(MatchPolicy match, Uri topic, List<Subject> readers) {}

  private final RealmStore realms;
  private final OtherFeatures features;
  private final EventStorage storage;

  private final AbandonedPositions abandoned;

  /** The histories of each realm that has some, as of its last change. */
  private final Map<Uri, HistoryList> histories = new ConcurrentHashMap<>();

  private final Map<Uri, PatternTable<Stranded>> stranded = new ConcurrentHashMap<>();
  private boolean hasStarted;
  private boolean isRefreshScheduled;

  HistoryLosses(RealmStore realms, OtherFeatures features, EventStorage storage) {
    this.realms = realms;
    this.features = features;
    this.storage = storage;

    this.abandoned = new AbandonedPositions(realms.secrets());
  }

  /** Applies the changes made while the node was down, before any reader runs. Blocks. */
  void start() {
    compareAll().forEach(Runnable::run);
  }

  /**
   * Returns tasks that save the abandoned positions. The store's thread needs this lock for them.
   */
  private synchronized List<Runnable> compareAll() {
    hasStarted = true;
    List<Runnable> saves = new ArrayList<>();
    for (Realm realm : realms.directory().realms()) {
      List<HistorySettings> present = record(realm.uri()).durable();
      List<HistoryReader> readers = features.historyReaders(realm.uri());
      findStranded(realm.uri(), readers);
      List<Path> removed = storage.removed().storedExcept(realm.uri(), names(realm.uri(), present));
      countBacklog(realm.uri(), removed, readers, present, List.of());
      saves.add(() -> abandoned.save(realm.uri(), readers, present));
    }
    return saves;
  }

  /** A reader that is loaded without any history is stranded from the beginning. */
  synchronized void readersChanged(Uri realm) {
    if (hasStarted && realms.directory().realm(realm) != null) {
      findStranded(realm, features.historyReaders(realm));
    }
  }

  /** Must be called before the router applies the change, so that no event goes uncounted. */
  synchronized void changed(Change change) {
    if (hasStarted
        && (change instanceof Change.DefinitionChanged
            || change instanceof Change.RealmAdded
            || change instanceof Change.RealmRemoved)) {
      compare(change);
    }
  }

  private void compare(Change change) {
    Uri realm = change.realm();
    HistoryList before = histories.getOrDefault(realm, HistoryList.EMPTY);
    HistoryList after = record(realm);
    if (realms.directory().realm(realm) == null) {
      stranded.remove(realm);

      return;
    }
    List<HistoryList.Change> changes = after.changesSince(before);
    List<HistorySettings> ended =
        changes.stream()
            .filter(HistoryList.Change::endsDurable)
            .map(each -> Objects.requireNonNull(each.before()))
            .toList();
    boolean hasRemoved = !ended.isEmpty();
    boolean mayRelieve =
        changes.stream().anyMatch(HistoryList.Change::beginsDurable)
            && (stranded.containsKey(realm) || abandoned.hasAny(realm));
    // A bridge can be loaded before its realm exists.
    if (!hasRemoved && !mayRelieve && !(change instanceof Change.RealmAdded)) {
      return;
    }
    List<HistoryReader> readers = features.historyReaders(realm);
    findStranded(realm, readers);
    if (hasRemoved) {
      List<Path> removed = storage.removed().stored(names(realm, ended));
      countBacklog(realm, removed, readers, after.durable(), ended);
    }
    if (hasRemoved || abandoned.hasAny(realm)) {
      savePositions(realm, readers, after.durable());
    }
  }

  /** Readers flush the losses before they save a position, so no later position is saved first. */
  private void savePositions(Uri realm, List<HistoryReader> readers, List<HistorySettings> left) {
    realms.losses().beforeNextFlush(() -> abandoned.save(realm, readers, left));
    storage.soon(realms.losses()::flush);
  }

  private static List<Name> names(Uri realm, List<HistorySettings> histories) {
    return histories.stream().map(one -> new Name(realm, one.match(), one.uri())).toList();
  }

  private HistoryList record(Uri uri) {
    Realm realm = realms.directory().realm(uri);
    HistoryList present = realm == null ? HistoryList.EMPTY : realm.definition().histories();
    histories.compute(uri, (_, _) -> present.isEmpty() ? null : present);
    return present;
  }

  private List<HistorySettings> durableIn(Uri realm) {
    return histories.getOrDefault(realm, HistoryList.EMPTY).durable();
  }

  /** {@code ended} has the settings of the removed histories, which are unknown after a start. */
  private void countBacklog(
      Uri realm,
      List<Path> removed,
      List<HistoryReader> readers,
      List<HistorySettings> left,
      List<HistorySettings> ended) {
    AbandonedBacklog backlog =
        new AbandonedBacklog(
            history -> readersOf(realm, history, readers, left), lost -> countRemoved(realm, lost));
    Runnable awaitStore = () -> realms.secrets().change(_ -> true);
    storage
        .removed()
        .countBacklog(removed, realm, backlog, awaitStore, name -> warnOfRemoval(name, ended));
  }

  private void warnOfRemoval(Name history, List<HistorySettings> ended) {
    if (!names(history.realm(), durableIn(history.realm())).contains(history)) {
      int index = names(history.realm(), ended).indexOf(history);
      RecoverableHistories.log(history, index < 0 ? null : ended.get(index));
    }
  }

  /**
   * Lists the readers at the time of a removal, and those that this node has learned of since. A
   * node that was cut off learns of a reader together with the removal of its history.
   */
  private List<AbandonedBacklog.Reader> readersOf(
      Uri realm, TopicPattern history, List<HistoryReader> known, List<HistorySettings> left)
      throws IOException {
    if (existsAgain(realm, history)) {
      return List.of();
    }
    Set<String> names = known.stream().map(AbandonedPositions::name).collect(Collectors.toSet());
    List<HistoryReader> all = new ArrayList<>(features.historyReaders(realm));
    all.removeIf(reader -> names.contains(AbandonedPositions.name(reader)));
    all.addAll(known);
    List<AbandonedBacklog.Reader> readers = new ArrayList<>();
    for (HistoryReader reader : all) {
      Start start = abandoned.startOf(realm, reader, history);
      readers.add(new AbandonedBacklog.Reader(reader, start, successorLogs(realm, reader, left)));
    }
    return readers;
  }

  /** The count runs a second after the removal. A history that is back by then has lost nothing. */
  private boolean existsAgain(Uri realm, TopicPattern history) {
    return durableIn(realm).stream()
        .anyMatch(one -> one.match() == history.match() && one.uri().equals(history.uri()));
  }

  private void countRemoved(Uri realm, List<AbandonedBacklog.Unread> lost) {
    for (AbandonedBacklog.Unread unread : lost) {
      realms.losses().count(subject(realm, unread.reader()), REMOVED, unread.events().get());
    }
    realms.losses().flush();
  }

  private Collection<LocalLog> successorLogs(
      Uri realm, HistoryReader reader, List<HistorySettings> left) throws IOException {
    HistorySettings next = TopicMatch.closest(left, reader.match(), reader.topic());
    return next == null
        ? List.of()
        : storage.removed().authoredLogs(new Name(realm, next.match(), next.uri()));
  }

  private void findStranded(Uri realm, List<HistoryReader> readers) {
    List<HistorySettings> durable = durableIn(realm);
    PatternTable<Stranded> table = PatternTable.empty();
    boolean isAnyStranded = false;
    for (HistoryReader reader : readers) {
      if (TopicMatch.closest(durable, reader.match(), reader.topic()) == null) {
        Stranded same =
            Objects.requireNonNullElse(
                table.get(reader.match(), reader.topic()),
                new Stranded(reader.match(), reader.topic(), new ArrayList<>()));
        same.readers.add(subject(realm, reader));
        table = table.put(reader.match(), reader.topic(), same);
        isAnyStranded = true;
      }
    }
    if (!isAnyStranded) {
      stranded.remove(realm);
      return;
    }
    stranded.put(realm, table);
    if (!isRefreshScheduled) {
      isRefreshScheduled = true;
      storage.later(this::refresh);
    }
  }

  /** Stranded readers can be deleted, edited or given a history. */
  private synchronized void refresh() {
    isRefreshScheduled = false;
    List.copyOf(stranded.keySet())
        .forEach(realm -> findStranded(realm, features.historyReaders(realm)));
  }

  private static Subject subject(Name history) {
    return new Subject(history.realm(), "history", history.uri().text());
  }

  private static Subject subject(Uri realm, HistoryReader reader) {
    String[] kindAndName = reader.name().split(" ", 2);
    return new Subject(realm, kindAndName[0], kindAndName[1]);
  }

  /** Returns whether any realm has stranded readers. */
  boolean hasStrandedReaders() {
    return !stranded.isEmpty();
  }

  /** Counts a publication for the stranded readers that none of its histories covers. */
  void published(Uri realm, Uri topic, List<? extends TopicPattern> onDisk) {
    Matches<Stranded> matches = new Matches<>();
    stranded.getOrDefault(realm, PatternTable.empty()).matchAll(topic, matches);
    for (int i = 0; i < matches.size(); i++) {
      Stranded same = matches.get(i);
      if (TopicMatch.closest(onDisk, same.match, same.topic) == null) {
        same.readers.forEach(reader -> realms.losses().count(reader, NOT_STORED, 1));
      }
    }
  }

  /** Counts events that were acknowledged after the deletion of their history had begun. */
  void deletedLate(Name history, long events) {
    realms.losses().count(subject(history), DELETED, events);
  }

  /** See {@link HistoryContext#saveDeletedLate}. A deleted realm has no counts. */
  void saveDeletedLate(Name history, long events) {
    realms
        .secrets()
        .change(
            _ -> {
              if (realms.directory().realm(history.realm()) != null) {
                realms.losses().countAtCommit(subject(history), DELETED, events, null);
              }
              return true;
            });
  }
}
