package io.starling.router.history;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryInMemory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.NamedPublications;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.MemoryAccount;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The histories of a realm (WAMP, "Event History"): one for each topic or pattern that the settings
 * name, whether anybody is subscribed or not.
 *
 * <p>Threads: safe for all; the settings are changed in the realm's write section.
 */
public final class Histories {

  private volatile PatternTable<History> byUri = PatternTable.empty();
  private volatile Map<Long, History> byId = Map.of();

  /** Those that {@link #set} is adding, so that no two of them get the same id. */
  private final Map<Long, History> opening = new ConcurrentHashMap<>();

  private final Uri realm;
  private final Stamps stamps;
  private final HistoryStorage storage;
  private final NamedPublications named;
  private final MemoryAccount memory;

  /**
   * Makes none yet.
   *
   * @param stamps order the events of all histories
   * @param storage keeps what outlives the node
   * @param named learns what the storage has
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
   * Remembers what the settings name. What was remembered already keeps its events, and has the new
   * bounds from the next event on; what is not named any more is forgotten.
   *
   * @param ids the ids that subscriptions have or will have
   */
  public void set(List<HistorySettings> settings, BiFunction<MatchPolicy, Uri, Long> ids) {
    PatternTable<History> table = byUri;
    Map<Long, History> left = LinkedHashMap.newLinkedHashMap(settings.size());
    for (HistorySettings one : settings) {
      History history = find(one.match(), one.uri());
      if (history == null || history.isDurable() != one.durable()) {
        history = open(one, ids.apply(one.match(), one.uri()));
        opening.put(history.id(), history);
        table = table.put(one.match(), one.uri(), history);
      } else {
        history.events().setBounds(one);
      }
      left.put(history.id(), history);
    }
    List<History> unused = all().stream().filter(old -> !old.equals(left.get(old.id()))).toList();
    for (History old : unused) {
      table =
          old.equals(table.get(old.match(), old.uri()))
              ? table.remove(old.match(), old.uri())
              : table;
    }
    byUri = left.isEmpty() ? PatternTable.empty() : table;
    byId = Collections.unmodifiableMap(left);
    opening.clear();
    unused.forEach(history -> history.events().release());
  }

  /** Releases the memory of all histories, because the realm was deleted. */
  public void release() {
    all().forEach(history -> history.events().release());
  }

  private History open(HistorySettings one, long id) {
    EventHistory events =
        one.durable() ? storage.open(realm, one, stamps) : new HistoryInMemory(one, stamps, memory);
    events.tellNames(named);
    return new History(id, one.match(), one.uri(), one.durable(), events);
  }

  /** Returns the histories by topic or pattern; another table when one was added or removed. */
  public PatternTable<History> table() {
    return byUri;
  }

  /** Returns all of them. */
  Collection<History> all() {
    return byId.values();
  }

  /** Returns those that readers can follow from a position. */
  public List<History> numbered() {
    return all().stream().filter(history -> history.numbered() != null).toList();
  }

  /** Returns what keeps the durable ones. */
  public HistoryStorage storage() {
    return storage;
  }

  public Uri realm() {
    return realm;
  }

  /** Returns the history of an id, or null. */
  public @Nullable History get(long id) {
    History history = opening.get(id);
    return history == null ? byId.get(id) : history;
  }

  /** Returns the history of exactly this topic or pattern, or null. */
  public @Nullable History find(MatchPolicy match, Uri uri) {
    return byUri.get(match, uri);
  }

  /**
   * Returns the history that a subscription is read from: its own, else that of the longest pattern
   * which covers all its topics, else null.
   */
  public @Nullable History covering(MatchPolicy match, Uri uri) {
    History own = find(match, uri);
    return own == null ? TopicMatch.closest(byId.values(), match, uri) : own;
  }

  /** Removes some events from the histories that are not durable, and returns their number. */
  public int eraseInMemory(Predicate<EventHistory.Entry> which) {
    int erased = 0;
    for (History history : all()) {
      erased += history.events() instanceof HistoryInMemory events ? events.erase(which) : 0;
    }
    return erased;
  }

  /** Returns the number of events in all histories; one in several counts as often. */
  public int events() {
    return all().stream().mapToInt(history -> history.events().size()).sum();
  }

  /** About how many bytes they take. */
  public long bytes() {
    return all().stream().mapToLong(history -> history.events().bytes()).sum();
  }
}
