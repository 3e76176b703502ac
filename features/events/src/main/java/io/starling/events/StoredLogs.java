package io.starling.events;

import io.starling.events.EventStorage.Name;
import io.starling.events.backup.Chunk;
import io.starling.events.backup.EventSource;
import io.starling.events.erasure.Eraser;
import io.starling.events.erasure.RealmErasures;
import io.starling.kit.data.Holding;
import io.starling.kit.data.Span;
import io.starling.kit.log.LocalLog;
import io.starling.kit.log.LogBackup.Page;
import io.starling.kit.log.LogBackup.Run;
import io.starling.kit.report.Subject;
import io.starling.router.Router;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.memory.RetainedEvents.Part;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.HistorySettings;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the data report, backups and erasure access to the events of a running node.
 *
 * <p>Threads: safe for all; waits for the disk and for other nodes.
 */
final class StoredLogs implements EventSource, Eraser.Target {

  private static final Uri PARTS = Uri.of("starling.nodes.history_parts");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** The page size for each log. */
  private static final int PAGE_BYTES = 1 << 20;

  private static final long[] KNOWS_NOTHING = {};

  private final EventStorage storage;
  private final Supplier<Router> router;

  /**
   * Creates the access.
   *
   * @param router waits until the node has started
   */
  StoredLogs(EventStorage storage, Supplier<Router> router) {
    this.storage = storage;
    this.router = router;
  }

  /** Lists a realm's durable histories, and its retained events as one unit. */
  List<Holding> holdings(Uri realm, List<HistorySettings> histories) throws IOException {
    List<Holding> holdings = new ArrayList<>();
    for (HistorySettings settings : histories) {
      if (settings.durable()) {
        Name name = new Name(realm, settings.match(), settings.uri());
        holdings.add(
            Holding.replicated(Subject.ofHistory(realm, settings), settings.copies(), spansOf(name))
                .withRoomOnlyIf(storage.hasSpace()));
      }
    }
    int retained = countRetained(realm);
    if (retained > 0 && storage.hasWrittenRetained(realm)) {
      Span all = new Span(Span.State.STORED, 0, 1, 1, retained);
      holdings.add(Holding.everywhere(RetainedFile.subjectIn(realm), List.of(all)));
    }
    return holdings;
  }

  private List<Span> spansOf(Name name) throws IOException {
    if (storage.find(name) == null && storage.isStored(name)) {
      router.get().takeUp(name.realm(), System.nanoTime());
    }
    DurableHistory history = storage.find(name);
    return history == null ? List.of() : history.log().local().spans();
  }

  /** Opens this node's logs of a history, once the node has started. */
  List<LocalLog> open(Name name) throws IOException {
    router.get().takeUp(name.realm(), System.nanoTime());
    DurableHistory history = storage.find(name);
    return history == null || !storage.isStored(name) ? List.of() : history.written().all();
  }

  // --------------------------------------------------------------------------------- backups

  @Override
  public List<Chunk.History> histories(Uri realm) {
    router.get().takeUp(realm, System.nanoTime()); // Other nodes may hold all of its events.
    List<Chunk.History> histories = new ArrayList<>();
    storage
        .openIn(realm)
        .forEach(
            (name, history) ->
                histories.add(
                    new Chunk.History(
                        realm,
                        name.match(),
                        name.uri(),
                        history.log().generation(),
                        history.settings().bytes())));
    return histories;
  }

  @Override
  public boolean isDeleted(Chunk.History history) {
    return find(history) == null && !storage.isClosing(); // A node that stops closes them all.
  }

  private @Nullable DurableHistory find(Chunk.History history) {
    return storage.find(new Name(history.realm(), history.match(), history.uri()));
  }

  @Override
  public Page read(Chunk.History wanted, Place after) throws IOException {
    DurableHistory history = find(wanted);
    if (history == null) {
      throw new IOException("history " + wanted.uri() + " was deleted");
    }
    CallOutcome others = askOthers(wanted, after);
    List<DiskRun> runs = new ArrayList<>();
    try {
      history.log().whenWritten().join();
      runs.addAll(history.runs(new PageRequest(after, PAGE_BYTES)));
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
    for (Object part : (List<?>) Objects.requireNonNull(others.args().getFirst())) {
      runs.addAll(history.runsIn((byte[]) part));
    }
    return new Page(
        UsableRuns.withoutDamage(runs, true).stream()
            .map(run -> new Run(run.sequence(), run.from(), run.last(), run.entries()))
            .toList(),
        Boolean.TRUE.equals(others.args().getLast()));
  }

  private CallOutcome askOthers(Chunk.History history, Place after) throws IOException {
    CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();
    Payload question =
        Payload.of(
            history.match().wireName(), history.uri().text(), after.text(), (long) PAGE_BYTES);
    router.get().client().call(history.realm(), PARTS, question, TIMEOUT, outcome::complete);
    if (outcome.join() instanceof CallOutcome.Failure failure) {
      throw new IOException("history " + history.uri() + " cannot be read: " + failure.text());
    }
    return outcome.join();
  }

  @Override
  public int countRetained(Uri realm) {
    RetainedEvents retained = router.get().retained(realm);
    return retained == null ? 0 : retained.size();
  }

  @Override
  public void readRetained(Uri realm, RetainedSink sink) throws IOException {
    RetainedEvents retained = router.get().retained(realm);
    if (retained == null) {
      return;
    }
    EventWriter writer = new EventWriter(realm);
    for (Part part : parts(retained)) {
      List<byte[]> records = new ArrayList<>();
      long now = System.currentTimeMillis();
      part.changes().stream()
          .collect(Collectors.groupingBy(Change::topic))
          .forEach(
              (topic, changes) ->
                  records.add(RetainedRecord.of(topic, changes, writer, now).bytes()));
      if (!records.isEmpty()) {
        sink.accept(new Chunk.Retained(realm, records));
      }
    }
  }

  private static Iterable<Part> parts(RetainedEvents retained) {
    return () ->
        Stream.iterate(
                retained.missing(KNOWS_NOTHING, null, System.nanoTime()),
                Objects::nonNull,
                part ->
                    part.next() == null
                        ? null
                        : retained.missing(KNOWS_NOTHING, part.next(), System.nanoTime()))
            .iterator();
  }

  // --------------------------------------------------------------------------------- erasure

  @Override
  public long purgeLogs(Uri realm) throws IOException {
    long erased = 0;
    for (DurableHistory history : storage.openIn(realm).values()) {
      for (LocalLog log : history.log().local().all()) {
        erased += log.purge();
      }
    }
    return erased;
  }

  @Override
  public long purgeOthers(Uri realm, RealmErasures erasures) throws IOException {
    long erased =
        router
            .get()
            .eraseInMemory(
                realm, it -> erasures.covers(it.event().id(), it.unixMillis(), it.event()::topic));
    RetainedEvents retained = router.get().retained(realm);
    if (retained != null) {
      erased += clear(retained, erasures);
      storage.purgeRetained(realm, retained); // The file also holds events that were replaced.
    }
    return erased;
  }

  private static int clear(RetainedEvents retained, RealmErasures erasures) {
    int cleared = 0;
    for (Part part : parts(retained)) {
      for (Change change : part.changes()) {
        KeptEvent event = change.event();
        if (event != null
            && erasures.covers(event.id(), Stamps.unixMillis(change.stamp()), event::topic)) {
          cleared +=
              retained.clear(
                  MatchPolicy.EXACT, change.topic(), change.stamp() + 1, System.nanoTime());
        }
      }
    }
    return cleared;
  }
}
