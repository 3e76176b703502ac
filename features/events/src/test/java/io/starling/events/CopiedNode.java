package io.starling.events;

import static org.awaitility.Awaitility.await;

import io.starling.kit.log.ReplicationBatch;
import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.history.api.HistoryStorage.Copy;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.NamedPublications;
import io.starling.router.port.EventLimits;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Route;
import io.starling.security.durable.HistoryGeneration;
import io.starling.store.disk.FileFolder;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import io.starling.store.log.Redaction;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** A node with one durable history, whose copies go to others without any network. */
final class CopiedNode extends StubNode implements RemoteRoutes, HistoryContext, AutoCloseable {

  private static final Uri REALM = Uri.of("realm1");

  private final List<CopiedNode> cluster;
  private final Path folder;
  private final HistorySettings settings;
  private final AtomicInteger sent = new AtomicInteger();
  private final AtomicInteger repairQuestions = new AtomicInteger();
  private final AtomicInteger starts = new AtomicInteger();
  private final AtomicLong lateEvents = new AtomicLong();
  private final List<Long> erased = new CopyOnWriteArrayList<>();
  private volatile EventStorage storage;
  private EventHistory history;
  private NamedPublications named;
  private volatile boolean isAway;
  private volatile boolean isHolding;
  private final List<Runnable> held = new CopyOnWriteArrayList<>();
  private volatile List<Place> readers = List.of();
  private volatile List<Place> deadLetters = List.of();
  private int incarnation;
  private long generation;
  private String counted = "";
  private EventSettings limits = EventSettings.DEFAULT;
  private volatile boolean crashesAtCount;
  private volatile String zone = "";
  private volatile Duration clockError = Duration.ZERO;

  /** Starts a node, and adds it to a cluster. */
  CopiedNode(List<CopiedNode> cluster, Path parent, HistorySettings settings) {
    super(cluster.stream().mapToInt(node -> node.tag() + 1).max().orElse(0));
    this.cluster = cluster;
    this.folder = parent.resolve(name());
    this.settings = settings;
    this.storage = open();
    this.history = openHistory();
    cluster.add(this);
  }

  private EventStorage open() {
    starts.incrementAndGet();
    EventStorage opened = new EventStorage(folder, limits, JournalKeys.NONE, clock(), this);
    opened.removed().setGeneration(generation());
    opened.copyBy(
        new HistoryStorage.Copier() {
          @Override
          public List<RemoteNode> nodes() {
            return CopiedNode.this.nodes();
          }

          @Override
          public boolean isWhole() {
            return CopiedNode.this.nodes().size() + 1 == cluster.size();
          }

          @Override
          public void copy(RemoteNode to, Copy copy, LongConsumer then) {
            sent.incrementAndGet();
            ((CopiedNode) to).count(copy);
            if (isHolding) {
              held.add(() -> ((CopiedNode) to).storage.keep(name(), copy, then));
            } else if (nodes().contains(to)) {
              ((CopiedNode) to).storage.keep(name(), copy, then);
            } else {
              then.accept(HistoryStorage.REFUSED);
            }
          }
        });
    return opened;
  }

  private EventHistory openHistory() {
    EventHistory opened = storage.open(REALM, settings, new Stamps(this));
    named =
        new NamedPublications(
            EventLimits.DEFAULT, MemoryAccount.unlimited(MemoryHolder.DEDUPLICATION_IDS));
    opened.tellNames(named);
    storage.awaitNames();
    return opened;
  }

  void restart() {
    restart(_ -> {});
  }

  /** Stops the node, does something with its folder, and starts it again. */
  void restart(Consumer<Path> meanwhile) {
    storage.close();
    meanwhile.accept(folder);
    storage = open();
    history = openHistory();
  }

  private Clock clock() {
    return Clock.offset(Clock.systemUTC(), clockError);
  }

  /** Starts the node again with a clock that is ahead by this much; negative for behind. */
  void restartWithClock(Duration error) {
    restart(_ -> clockError = error);
  }

  /** Starts the node again with a disk that has no room for more events. */
  void fillDisk() {
    restart(
        _ -> limits = new EventSettings(limits.queueSize(), Long.MAX_VALUE, limits.repairRate()));
    await().until(() -> !storage.hasSpace());
  }

  /** Starts the node again with an empty disk. */
  void loseDisk() {
    restart(FileFolder::delete);
  }

  /** Copies a folder with all its files. */
  static void copy(Path from, Path to) {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Takes the node out of its cluster for ever. */
  void remove() {
    close();
    cluster.remove(this);
  }

  /** Learns that the history was deleted and created again. */
  void learnOfGeneration(long number) {
    generation = number;
    storage.removed().setGeneration(generation());
  }

  /** Learns of a deletion whose count of unread events ended at a position. */
  void learnOfGeneration(long number, Place end) {
    counted = end.text();
    learnOfGeneration(number);
  }

  private HistoryGeneration generation() {
    return new HistoryGeneration(
        REALM, settings.match(), settings.uri(), generation, counted, List.of());
  }

  CopiedNode inZone(String name) {
    zone = name;
    return this;
  }

  @Override
  public String zone() {
    return zone;
  }

  /** Answers for the first node of the cluster, which is the publisher in tests with zones. */
  @Override
  public boolean isInSameZone() {
    return !zone.isEmpty() && zone.equals(cluster.getFirst().zone);
  }

  /** Removes the realm, and makes another one of its name. */
  void makeRealmAnew() {
    storage.removeRealm(REALM);
    incarnation++;
    history = openHistory();
  }

  /** Learns of the erasure of a publication. */
  void erase(long id) {
    erased.add(id);
  }

  @Override
  public Redaction erased(EventStorage.Name name) {
    return new Redaction() {
      @Override
      public JournalEntry apply(JournalEntry entry) {
        return erased.contains(entry.id()) ? ErasedEvents.placeholder(entry, 1) : entry;
      }

      @Override
      public long version() {
        return erased.size();
      }

      @Override
      public List<Long> idsSince(long version) {
        return erased;
      }
    };
  }

  @Override
  public int incarnation(Uri realm) {
    return incarnation;
  }

  @Override
  public void deletedLate(EventStorage.Name history, long events) {
    lateEvents.addAndGet(events);
  }

  @Override
  public void saveDeletedLate(EventStorage.Name history, long events) {
    if (crashesAtCount) {
      crashesAtCount = false;
      throw new IllegalStateException("crashed before the count was saved");
    }
    deletedLate(history, events);
  }

  /** Abandons the next count of late events before it is saved. */
  void crashAtNextCount() {
    crashesAtCount = true;
  }

  long lateEvents() {
    return lateEvents.get();
  }

  void readersAreAt(Place... places) {
    readers = List.of(places);
  }

  void deadLettersAreAfter(Place... places) {
    deadLetters = List.of(places);
  }

  @Override
  public List<Place> unawaitedReaders(EventStorage.Name history) {
    return deadLetters;
  }

  @Override
  public List<Place> readers(EventStorage.Name history) {
    return readers;
  }

  /** Cuts the node off from all others. */
  void leave() {
    isAway = true;
  }

  /** Keeps the pages that this node sends, and returns the list of their deliveries. */
  List<Runnable> holdPages() {
    isHolding = true;
    return held;
  }

  /** Delivers the following pages again. */
  void releasePages() {
    isHolding = false;
  }

  Path folder() {
    return folder;
  }

  void comeBack() {
    isAway = false;
  }

  /** Returns how many copies and questions it has sent. */
  int sent() {
    return sent.get();
  }

  /** Returns how often a repair has asked this node which events it has. */
  int repairQuestions() {
    return repairQuestions.get();
  }

  private void count(Copy copy) {
    ByteBuffer page = new Incarnation(incarnation).open(copy.events(), generation);
    ReplicationBatch batch = page == null ? null : ReplicationBatch.decode(page);
    if (batch != null && !batch.isFromOrigin() && batch.entries().isEmpty()) {
      repairQuestions.incrementAndGet();
    }
  }

  EventHistory history() {
    return history;
  }

  EventStorage storage() {
    return storage;
  }

  /** Publishes events with these ids. */
  void publish(long from, long to) {
    publish(from, to, clock().millis());
  }

  /** Publishes events with these ids at a time. */
  void publish(long from, long to, long unixMillis) {
    for (long id = from; id <= to; id++) {
      history.add(event(id), unixMillis, 0);
    }
  }

  /** Publishes events with these ids to one topic of the history. */
  void publish(Uri topic, long from, long to) {
    for (long id = from; id <= to; id++) {
      history.add(event(id, topic), clock().millis(), 0);
    }
  }

  private KeptEvent event(long id) {
    return event(id, settings.uri());
  }

  private static KeptEvent event(long id, Uri topic) {
    return new KeptEvent(
        id, topic, 7, true, Receivers.ALL, null, 0, null, Map.of(), Payload.of(id).onHeap(), null);
  }

  /** Publishes an event that its publisher has given a name. */
  void publish(long id, String name, long unixMillis) {
    history.add(event(id).named(name(name)), unixMillis, 0);
  }

  /** Returns the id of the publication that has a name; 0 when it is not known here. */
  long publicationOf(String name) {
    return named.add(name(name), 0, System.nanoTime()).id();
  }

  private NamedPublications.Name name(String text) {
    return new NamedPublications.Name("tïll", settings.uri(), text);
  }

  /** Waits until what was published is as safe as it is meant to be, and returns what was said. */
  Optional<Failure> published() {
    CompletableFuture<Optional<Failure>> told = new CompletableFuture<>();
    return history.whenStored(failure -> told.complete(Optional.ofNullable(failure)))
            == Taken.AT_ONCE
        ? Optional.empty()
        : told.join();
  }

  /** Reads the ids of all events that are here, in pages until one is empty. */
  List<Long> ids() {
    List<Long> all = new ArrayList<>();
    long position = 0;
    while (true) {
      long after = position;
      List<Entry> page = history.search(() -> history.after(after, 300, 0)).join();
      if (page.isEmpty()) {
        return all;
      }
      page.forEach(entry -> all.add(entry.event().id()));
      position = page.getLast().position();
    }
  }

  /** Reads the ids of all events that are here, as a subscriber would who begins with the first. */
  List<Long> followed() {
    NumberedHistory numbered = (NumberedHistory) history;
    List<Long> all = new ArrayList<>();
    Place place = Place.START;
    while (true) {
      EventPage page = numbered.next(new PageRequest(place, 2_000), List.of(), 0);
      if (page.events().isEmpty()) {
        return all;
      }
      place = page.start();
      for (PlacedEvent event : page.events()) {
        all.add(event.event().id());
        place = place.with(event.sequence(), event.number());
      }
    }
  }

  @Override
  public void close() {
    storage.close();
  }

  // -------------------------------------------------------------------------- as others see it

  @Override
  public boolean isReachable() {
    return !isAway;
  }

  @Override
  public List<RemoteNode> nodes() {
    return cluster.stream()
        .filter(node -> node != this && !node.isAway && !isAway)
        .map(RemoteNode.class::cast)
        .toList();
  }

  @Override
  public UUID process() {
    return new UUID(starts.get(), tag());
  }

  /** Exact for observers whose own clock is right. */
  @Override
  public long clockOffsetMillis() {
    return clockError.toMillis();
  }

  @Override
  public byte[] key() {
    return new byte[0];
  }

  @Override
  public void changed(Uri realm, Route route, boolean there) {}

  @Override
  public void opened(Uri realm) {}

  @Override
  public void closed(Uri realm) {}
}
