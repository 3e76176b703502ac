package io.starling.router.history;

import io.starling.router.history.api.CommitFeed;
import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryInMemory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.NamedPublications;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.RemoteNode;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.router.routing.PersistentMap;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The histories of a realm (WAMP, "Event History"): one for each configured topic or pattern, with
 * or without subscribers.
 *
 * <p>Threads: safe for all; the settings are changed in the realm's write section.
 */
public final class Histories {

  /** The histories of one version of the settings. Their list is built lazily. */
  private static final class Snapshot {
    private final HistoryList settings;
    private final PatternTable<History> byUri;
    private final PersistentMap<Long, History> byId;
    private volatile @Nullable List<History> all;

    Snapshot(HistoryList settings, PatternTable<History> byUri, PersistentMap<Long, History> byId) {
      this.settings = settings;
      this.byUri = byUri;
      this.byId = byId;
    }

    List<History> all() {
      List<History> known = all;
      if (known == null) {
        known = settings.stream().map(one -> byUri.get(one.match(), one.uri())).toList();
        all = known;
      }
      return known;
    }
  }

  private volatile Snapshot current =
      new Snapshot(HistoryList.EMPTY, PatternTable.empty(), PersistentMap.empty());

  /** The histories that {@link #set} is adding, so that no two get the same id. */
  private final Map<Long, History> opening = new ConcurrentHashMap<>();

  private final Uri realm;
  private final Stamps stamps;
  private final HistoryStorage storage;
  private final NamedPublications named;
  private final MemoryAccount memory;

  /**
   * Creates an empty set of histories.
   *
   * @param stamps orders the events of all histories
   * @param storage stores the durable histories
   * @param named receives the deduplication ids of stored events
   * @param memory is charged with the events of in-memory histories
   */
  public Histories(
      Uri realm,
      Stamps stamps,
      HistoryStorage storage,
      NamedPublications named,
      MemoryAccount memory) {
    this.realm = realm;
    this.stamps = stamps;
    this.storage = storage;
    this.named = named;
    this.memory = memory;
  }

  /**
   * Applies the settings. An existing history keeps its events, and its new bounds apply from the
   * next event. A history that is no longer listed is released.
   *
   * @param ids returns the id that a subscription has or will have
   */
  public void set(HistoryList settings, BiFunction<MatchPolicy, Uri, Long> ids) {
    PatternTable<History> table = current.byUri;
    PersistentMap<Long, History> byId = current.byId;
    List<History> unused = new ArrayList<>();
    for (HistoryList.Change change : settings.changesSince(current.settings)) {
      HistorySettings before = change.before();
      HistorySettings after = change.after();
      History old = before == null ? null : find(before.match(), before.uri());
      if (old != null && after != null && old.isDurable() == after.durable()) {
        old.events().setBounds(after);
        continue;
      }
      if (old != null) {
        unused.add(old);
        table = table.remove(old.match(), old.uri());
        byId = byId.remove(old.id());
      }
      if (after != null) {
        History history = open(after, ids.apply(after.match(), after.uri()));
        opening.put(history.id(), history);
        table = table.put(after.match(), after.uri(), history);
        byId = byId.put(history.id(), history);
      }
    }
    current = new Snapshot(settings, settings.isEmpty() ? PatternTable.empty() : table, byId);
    opening.clear();
    unused.forEach(history -> history.events().release());
  }

  /** Releases the memory of all histories, because the realm was deleted. */
  public void release() {
    all().forEach(history -> history.events().release());
  }

  /** Ends the pushes from and to a node whose link has ended. */
  public void forget(RemoteNode node) {
    all().stream().map(History::pushed).filter(Objects::nonNull).forEach(it -> it.forget(node));
  }

  private History open(HistorySettings one, long id) {
    EventHistory events =
        one.durable() ? storage.open(realm, one, stamps) : new HistoryInMemory(one, stamps, memory);
    events.tellNames(named);
    CommitFeed feed = events instanceof NumberedHistory numbered ? numbered.commits() : null;
    MemoryAccount forPushes = memory.budget().account(realm, MemoryHolder.PUSHED_EVENTS);
    PushedEvents pushed =
        feed == null ? null : new PushedEvents(one.match(), one.uri(), feed, forPushes);
    return new History(id, one.match(), one.uri(), one.durable(), events, pushed);
  }

  /** Returns the histories by topic or pattern. Adding or removing one creates a new table. */
  public PatternTable<History> table() {
    return current.byUri;
  }

  Collection<History> all() {
    return current.all();
  }

  /** Returns the histories that readers can follow from a position. */
  public List<History> numbered() {
    return all().stream().filter(history -> history.numbered() != null).toList();
  }

  public HistoryStorage storage() {
    return storage;
  }

  public Uri realm() {
    return realm;
  }

  /** Returns the history of an id, or null. */
  public @Nullable History get(long id) {
    History history = opening.get(id);
    return history == null ? current.byId.get(id) : history;
  }

  /** Returns the history of exactly this topic or pattern, or null. */
  public @Nullable History find(MatchPolicy match, Uri uri) {
    return current.byUri.get(match, uri);
  }

  /**
   * Returns the history that a subscription reads: its own, else the one with the longest pattern
   * that covers all its topics, else null.
   */
  public @Nullable History covering(MatchPolicy match, Uri uri) {
    History own = find(match, uri);
    return own == null ? TopicMatch.closest(all(), match, uri) : own;
  }

  /** Returns whether all histories of a topic accept more events. */
  public boolean hasRoomFor(Uri topic) {
    Matches<History> matches = new Matches<>();
    table().matchAll(topic, matches);
    for (int i = 0; i < matches.size(); i++) {
      if (!matches.get(i).events().hasRoom()) {
        return false;
      }
    }
    return true;
  }

  /** Removes some events from the histories that are not durable, and returns their number. */
  public int eraseInMemory(Predicate<EventHistory.Entry> which) {
    int erased = 0;
    for (History history : all()) {
      erased += history.events() instanceof HistoryInMemory events ? events.erase(which) : 0;
    }
    return erased;
  }

  /** Returns the total number of events. An event counts once for each history that has it. */
  public int events() {
    return all().stream().mapToInt(history -> history.events().size()).sum();
  }

  /** Returns the approximate size of all events in bytes. */
  public long bytes() {
    return all().stream().mapToLong(history -> history.events().bytes()).sum();
  }
}
