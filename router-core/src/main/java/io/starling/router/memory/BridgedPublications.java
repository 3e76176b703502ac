package io.starling.router.memory;

import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.memory.NamedPublications.Named;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;

/**
 * The latest publications that have come over bridges. When its line is back, after however long, a
 * bridge repeats what was on its way. So time does not count here: each user's latest names stay.
 *
 * <p>Threads: belongs to one at a time.
 */
final class BridgedPublications {

  /** What the names of bridges begin with. They never use one for a second event. */
  private static final String PREFIX = "bridge:";

  /** More than a bridge sends in the seconds that another node goes back when it takes over. */
  private static final int EACH_MAX = 100_000;

  private final int most;
  private final Map<String, SequencedMap<Name, Named>> byPublisher = new HashMap<>();
  private int size;

  /**
   * Begins without any.
   *
   * @param most how many are remembered; then those who have the most forget their oldest
   */
  BridgedPublications(int most) {
    this.most = most;
  }

  /** Returns whether a name is of this kind. */
  static boolean takes(Name name) {
    return name.text().startsWith(PREFIX);
  }

  /** Remembers a publication; returns it, or the one that had this name before. */
  Named add(Name name, long publication) {
    SequencedMap<Name, Named> names =
        byPublisher.computeIfAbsent(name.publisher(), _ -> new LinkedHashMap<>());
    Named first = names.get(name);
    if (first == null) {
      first = new Named(publication, new CompletableFuture<>());
      names.put(name, first);
      size++;
      trim(names, EACH_MAX);
      if (size > most) {
        makeRoom();
      }
    }
    return first;
  }

  /** Frees a thousandth, so that it is rarely needed and never takes long. */
  private void makeRoom() {
    int wanted = most - most / 1000;
    int share = wanted / byPublisher.size();
    for (SequencedMap<Name, Named> names : byPublisher.values()) {
      trim(names, Math.max(share, names.size() - (size - wanted)));
    }
    byPublisher.values().removeIf(Map::isEmpty);
  }

  private void trim(SequencedMap<Name, Named> names, int left) {
    for (; names.size() > left; size--) {
      names.pollFirstEntry();
    }
  }

  /** Forgets a publication that was refused. */
  void remove(Name name) {
    Map<Name, Named> names = byPublisher.get(name.publisher());
    if (names != null && names.remove(name) != null) {
      size--;
    }
  }
}
