package io.starling.events;

import io.starling.administration.HistoryReader;
import io.starling.kit.FeatureContext;
import io.starling.kit.assignment.LiveNodes;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.port.HistorySettings;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The positions of consumers and bridges as this node knew them when it lost contact with other
 * nodes. By the time it learns that a history was removed, a reader may have moved to another
 * history, and then only its earlier position shows what it left unread.
 *
 * <p>Threads: safe for all; never waits for the disk.
 */
final class EarlierReaders {

  private record Key(String name, MatchPolicy match, Uri topic) {

    static Key of(HistoryReader reader) {
      return new Key(reader.name(), reader.match(), reader.topic());
    }
  }

  private final FeatureContext node;
  private final Map<Uri, Map<Key, HistoryReader>> realms = new ConcurrentHashMap<>();
  private final AtomicReference<Set<String>> live = new AtomicReference<>(Set.of());

  EarlierReaders(FeatureContext node) {
    this.node = node;
  }

  /** Remembers the current positions in all realms. */
  void remember() {
    node.directory().realms().forEach(realm -> remember(realm.uri()));
  }

  /** Remembers the current positions in one realm. */
  void remember(Uri realm) {
    Map<Key, HistoryReader> readers = new HashMap<>();
    node.historyReaders(realm).forEach(reader -> readers.putIfAbsent(Key.of(reader), reader));
    realms.compute(realm, (_, _) -> readers.isEmpty() ? null : readers);
  }

  /** Drops the positions of a deleted realm. */
  void forget(Uri realm) {
    realms.remove(realm);
  }

  /** Remembers the current positions if a node has become unreachable. */
  void nodesChanged(LiveNodes nodes) {
    if (!nodes.all().containsAll(live.getAndSet(nodes.all()))) {
      remember();
    }
  }

  /**
   * Returns the readers, with the earlier position for each one that has since moved to one of the
   * remaining histories.
   */
  List<HistoryReader> beforeMoving(
      Uri realm, List<HistoryReader> readers, List<HistorySettings> remaining) {
    Map<Key, HistoryReader> known = realms.getOrDefault(realm, Map.of());
    return readers.stream()
        .map(
            reader -> {
              HistoryReader earlier = known.getOrDefault(Key.of(reader), reader);
              return readsAny(reader, remaining) && !readsAny(earlier, remaining)
                  ? earlier
                  : reader;
            })
        .toList();
  }

  /**
   * Adds the current readers that are not among the known ones. A node that was cut off learns of a
   * reader together with the removal of its history.
   */
  static List<HistoryReader> withNewcomers(List<HistoryReader> known, List<HistoryReader> current) {
    Set<Key> keys = known.stream().map(Key::of).collect(Collectors.toSet());
    return Stream.concat(known.stream(), current.stream().filter(it -> !keys.contains(Key.of(it))))
        .toList();
  }

  private static boolean readsAny(HistoryReader reader, List<HistorySettings> histories) {
    return reader.start() instanceof Start.After(Place place)
        && histories.stream().anyMatch(place::belongsTo);
  }
}
