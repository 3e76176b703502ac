package io.starling.events;

import io.starling.events.EventStorage.Name;
import io.starling.events.HistoryFolders.Uncounted;
import io.starling.kit.log.LocalLog;
import io.starling.kit.log.LocalLogs;
import io.starling.kit.log.LogFiles;
import io.starling.kit.log.LogPolicy;
import io.starling.kit.log.ReplicatedLog;
import io.starling.router.history.api.Place;
import io.starling.router.port.TopicPattern;
import io.starling.security.durable.HistoryGeneration;
import io.starling.store.disk.FileFolder;
import io.starling.store.log.JournalKeys;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disposes of the files of histories that were deleted or removed from their realm, and counts the
 * events that are lost with them.
 *
 * <p>Threads: safe for all.
 */
final class RemovedHistories {

  private static final Logger LOG = LoggerFactory.getLogger(RemovedHistories.class);

  /** How long the files of a history are kept once it is no longer configured. */
  private static final Duration KEPT_UNNAMED = Duration.ofDays(7);

  /** A marker file. Its modification time is when the history was first found unconfigured. */
  private static final String UNNAMED = "unnamed";

  private final Map<Name, DurableHistory> open;
  private final HistoryFolders folders;
  private final EventWork work;
  private final JournalKeys keys;
  private final HistoryContext context;

  /** The current generation of each history that was ever deleted. */
  private final Map<Name, HistoryGeneration> generations = new ConcurrentHashMap<>();

  private final DeletedSequences deleted = new DeletedSequences();

  /** Spares each resuming client the opening of a closed history's logs. */
  private final Map<Path, CachedEnd> ends = new ConcurrentHashMap<>();

  /** Valid until the history is written to again. */
  private record CachedEnd(Place position, boolean hasEvents, OptionalLong lastWrite) {}

  /** Shares the map of open histories with the storage, which adds to it. */
  RemovedHistories(
      Map<Name, DurableHistory> open,
      HistoryFolders folders,
      EventWork work,
      JournalKeys keys,
      HistoryContext context) {
    this.open = open;
    this.folders = folders;
    this.work = work;
    this.keys = keys;
    this.context = context;
  }

  /** Deletes the events that a history stored before this generation, soon. */
  void setGeneration(HistoryGeneration generation) {
    Name name = new Name(generation.realm(), generation.match(), generation.uri());
    long number = generation.number();
    open.compute(
        name,
        (_, history) -> {
          deleted.replace(generations.get(name), generation);
          generations.compute(name, (_, _) -> number == 0 ? null : generation);
          if (history != null) {
            history.log().setGeneration(number, dropped -> context.deletedLate(name, dropped));
          } else {
            work.read(() -> deleteOlder(name, number));
          }
          return history;
        });
  }

  private void deleteOlder(Name history, long generation) {
    try {
      work.generations().deleteOlder(folders.of(history), generation, lateEventsOf(history));
    } catch (IOException failure) { // Opening the history tries again.
      LOG.atWarn()
          .addKeyValue("history", history)
          .addKeyValue("error", failure)
          .log("cannot remove a deleted history's events yet");
    }
  }

  DeletedSequences deleted() {
    return deleted;
  }

  long generationOf(Name history) {
    HistoryGeneration known = generations.get(history);
    return known == null ? 0 : known.number();
  }

  /**
   * Counts the events after the time of the deletion, which is the generation's number, and those
   * that the count of unread events did not reach. Replicas are counted by their owners.
   */
  Generations.Inspection lateEventsOf(Name history) {
    return (folder, generation) -> {
      HistoryGeneration known = generations.get(history);
      Place counted = known == null ? null : Place.of(known.counted());
      long late = 0;
      try (LocalLogs files = unused(folder)) {
        for (LocalLog log : files.authored()) {
          long first =
              Math.min(
                  log.firstSince(generation),
                  counted == null ? Long.MAX_VALUE : new EventLog(log).next(counted));
          late += Math.max(0, log.latest() + 1 - Math.max(first, log.oldest()));
        }
      } catch (IOException unreadable) { // The files stay, so that a later sweep can count them.
        throw new UncheckedIOException(unreadable);
      }
      if (late > 0) {
        context.saveDeletedLate(history, late);
      }
    };
  }

  /**
   * Finishes the deletions that a crash or a failed count has interrupted. A store that was
   * restored to before a deletion has no history to count the loss for.
   */
  private void resumeDeletions() throws IOException {
    for (Uncounted events : folders.uncounted()) {
      Generations.Inspection count =
          generations.keySet().stream()
              .filter(name -> folders.of(name).equals(events.history()))
              .findAny()
              .map(this::lateEventsOf)
              .orElse((_, _) -> {});
      work.generations().dispose(events, count);
    }
  }

  /** Opens the files of a history that is not in use. Opening them evicts nothing. */
  private LocalLogs unused(Path folder) throws IOException {
    work.generations().enter(folder, 0, (_, _) -> {});
    ReplicatedLog.Name name = new ReplicatedLog.Name("history", folder.toString());
    LogFiles files = new LogFiles(new FileFolder(work.openFiles(), folder), keys);
    ReplicatedLog.Setup setup = new ReplicatedLog.Setup(name, files, LogPolicy.ofSize(1 << 30), 0);
    return new LocalLogs(setup, work, new LocalLogs.Retention() {});
  }

  /** Returns the logs that this node has written for a history; none if it is not open. */
  List<LocalLog> authoredLogs(Name name) throws IOException {
    DurableHistory history = open.get(name);
    return history == null ? List.of() : history.written().authored();
  }

  /**
   * Counts a backlog in histories that were removed from their realm, in a second.
   *
   * @param awaitStore returns when the store has reported all of its last commit. It reports the
   *     generation of a deleted history only after the history's removal from the realm
   * @param recoverable is given each of the histories that still has events
   */
  void countBacklog(
      List<Path> removed,
      Uri realm,
      AbandonedBacklog backlog,
      Runnable awaitStore,
      Consumer<Name> recoverable) {
    if (!removed.isEmpty()) {
      Runnable count =
          () -> {
            awaitStore.run();
            for (Path folder : removed) {
              Name name = nameOf(realm, folder);
              countBacklog(name, folder, backlog);
              if (hasEvents(name, folder)) {
                recoverable.accept(name);
              }
            }
          };
      work.readLater(() -> work.onRemoved(count));
    }
  }

  /** Returns the folders of a realm's stored histories, except the given ones. */
  List<Path> storedExcept(Uri realm, Collection<Name> left) {
    Set<Path> kept = left.stream().map(folders::of).collect(Collectors.toSet());
    return folders.historiesOf(realm).stream().filter(folder -> !kept.contains(folder)).toList();
  }

  /** Returns the folders of those histories that have one. */
  List<Path> stored(Collection<Name> histories) {
    return histories.stream().map(folders::of).filter(Files::isDirectory).toList();
  }

  /** Only a folder with a shortened name needs a search. */
  private Name nameOf(Uri realm, Path folder) {
    TopicPattern pattern = HistoryFolders.patternOf(folder);
    Name spelled = new Name(realm, pattern.match(), pattern.uri());
    return folders.of(spelled).equals(folder)
        ? spelled
        : Stream.concat(open.keySet().stream(), generations.keySet().stream())
            .filter(name -> name.realm().equals(realm) && folders.of(name).equals(folder))
            .findAny()
            .orElse(spelled);
  }

  /** A deletion has counted its events itself, so they are removed first. */
  private void countBacklog(Name name, Path folder, AbandonedBacklog backlog) {
    try {
      DurableHistory inUse = open.get(name);
      if (inUse != null) {
        backlog.count(inUse.settings(), inUse.written().authored());
        return;
      }
      deleteOlder(name, generationOf(name));
      if (Files.isDirectory(folder)) {
        try (LocalLogs files = unused(folder)) {
          backlog.count(HistoryFolders.patternOf(folder), files.authored());
        }
      }
    } catch (IOException unreadable) {
      LOG.atError()
          .addKeyValue("folder", folder)
          .addKeyValue("error", unreadable)
          .log("the unread events of a removed history cannot be counted");
    }
  }

  /** See {@link EventStorage#endOfRemoved}; must run in {@link EventWork#onRemoved}. */
  Place endOf(Uri realm, Place position) {
    try {
      for (Path folder : folders.historiesOf(realm)) {
        TopicPattern history = HistoryFolders.patternOf(folder);
        if (position.belongsTo(history)) {
          DurableHistory inUse = open.get(new Name(realm, history.match(), history.uri()));
          return inUse == null ? endOfClosed(folder).position : endOf(inUse.written().all());
        }
      }
      return Place.START;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private CachedEnd endOfClosed(Path folder) throws IOException {
    CachedEnd cached = ends.get(folder);
    if (cached != null && cached.lastWrite.equals(HistoryFolders.lastWrite(folder))) {
      return cached;
    }
    Place end;
    boolean hasEvents;
    try (LocalLogs files = unused(folder)) {
      end = endOf(files.all());
      hasEvents = hasEvents(files.all());
    }
    CachedEnd read = new CachedEnd(end, hasEvents, HistoryFolders.lastWrite(folder));
    ends.put(folder, read);
    return read;
  }

  /** Returns a realm's removed histories whose files on this node still have events. */
  CompletableFuture<List<Name>> recoverable(Uri realm, List<Path> removed) {
    return CompletableFuture.supplyAsync(
        () ->
            removed.stream()
                .filter(folder -> hasEvents(nameOf(realm, folder), folder))
                .map(folder -> nameOf(realm, folder))
                .toList(),
        work::onRemoved);
  }

  private boolean hasEvents(Name name, Path folder) {
    try {
      DurableHistory inUse = open.get(name);
      return inUse == null
          ? Files.isDirectory(folder) && endOfClosed(folder).hasEvents
          : hasEvents(inUse.written().all());
    } catch (IOException _) {
      return Files.isDirectory(folder); // Unreadable files may still have events.
    }
  }

  private static boolean hasEvents(List<LocalLog> logs) {
    return logs.stream().anyMatch(log -> log.size() > 0);
  }

  private static Place endOf(List<LocalLog> logs) {
    return logs.stream()
        .map(log -> Place.START.with(log.sequence(), log.latest()))
        .reduce(Place.START, Place::merged);
  }

  /** Closes histories; their files stay. */
  void end(Predicate<Name> which) {
    for (Name name : Set.copyOf(open.keySet())) {
      DurableHistory history = which.test(name) ? open.remove(name) : null;
      if (history != null) {
        history.writer().end();
      }
    }
  }

  /** Closes the histories that are no longer configured. */
  void closeUnnamed(Supplier<Collection<Name>> settings) {
    Set<Name> unnamed = new HashSet<>(open.keySet());
    unnamed.removeAll(settings.get());
    for (Name name : unnamed) {
      open.computeIfPresent(
          name,
          (_, history) -> {
            if (settings.get().contains(name)) { // Just configured again, so it may be in use.
              return history;
            }
            close(name, history);
            return null;
          });
    }
  }

  /** A history that is deleted while it is open starts new files. Without events, they can go. */
  private void close(Name name, DurableHistory history) {
    try {
      if (generationOf(name) > 0 && history.written().closeAndCheckEmpty()) {
        Path aside = folders.discard(folders.of(name));
        work.onRemoved(() -> FileFolder.delete(aside));
      }
    } catch (IOException failure) {
      LOG.atDebug().setCause(failure).log("the empty files of a deleted history stay for a week");
    } finally {
      history.writer().end();
    }
  }

  /**
   * Deletes histories that have been unconfigured for a week. The delay makes a typo harmless.
   *
   * @param named all configured histories
   */
  void sweep(Collection<Name> named) {
    ends.clear();
    Set<Path> wanted = named.stream().map(folders::of).collect(Collectors.toSet());
    try {
      folders.removed().forEach(FileFolder::delete);
      resumeDeletions();
      for (Path folder : folders.all()) {
        Path mark = folder.resolve(UNNAMED);
        if (wanted.contains(folder)) {
          Files.deleteIfExists(mark);
        } else if (!Files.exists(mark)) {
          Files.createFile(mark);
          Files.setLastModifiedTime(mark, FileTime.from(work.clock().instant()));
        } else if (isOver(Files.getLastModifiedTime(mark))) {
          LOG.atInfo()
              .addKeyValue("folder", folder)
              .log("deleting a history that is no longer configured");
          end(name -> folders.of(name).equals(folder));
          FileFolder.delete(folder);
        }
      }
    } catch (IOException unreadable) {
      LOG.atWarn().addKeyValue("error", unreadable).log("cannot search for old histories");
    }
  }

  private boolean isOver(FileTime unnamedSince) {
    return unnamedSince.toMillis()
        < work.retention().millis(KEPT_UNNAMED) - KEPT_UNNAMED.toMillis();
  }
}
