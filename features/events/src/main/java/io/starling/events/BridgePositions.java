package io.starling.events;

import io.starling.events.EventStorage.Name;
import io.starling.kit.OtherFeatures;
import io.starling.kit.SavedPosition;
import io.starling.router.history.api.Place;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The saved positions of bridges and broker rules, by history. Histories ask at every write, so the
 * positions are collected only twice a second.
 *
 * <p>Threads: safe for all; never waits for the disk.
 */
final class BridgePositions {

  private static final Duration VALIDITY = Duration.ofMillis(500);

  private record Group(Name history, boolean isAwaited) {}

  private record Collected(long edits, long nanos, Map<Group, List<Place>> groups) {}

  private final SecurityDirectory directory;
  private final OtherFeatures features;
  private final AtomicLong edits = new AtomicLong();
  private volatile @Nullable Collected latest;

  BridgePositions(SecurityDirectory directory, OtherFeatures features) {
    this.directory = directory;
    this.features = features;
  }

  /** Invalidates the cache, so that a new or edited entry takes effect at once. */
  void readersChanged() {
    edits.incrementAndGet();
  }

  /** Returns the positions for which a history with {@code full: refuse} waits. */
  List<Place> awaited(Name history) {
    return of(new Group(history, true));
  }

  /** Returns the positions of the entries that are durable only by default. */
  List<Place> unawaited(Name history) {
    return of(new Group(history, false));
  }

  private List<Place> of(Group group) {
    Collected known = latest;
    long now = System.nanoTime();
    if (known == null || known.edits != edits.get() || now - known.nanos >= VALIDITY.toNanos()) {
      known = new Collected(edits.get(), now, collect());
      latest = known;
    }
    return known.groups.getOrDefault(group, List.of());
  }

  private Map<Group, List<Place>> collect() {
    Map<Group, List<Place>> all = new HashMap<>();
    for (SavedPosition saved : features.savedPositions()) {
      Realm realm = directory.realm(saved.realm());
      List<HistorySettings> durable =
          realm == null ? List.of() : realm.definition().histories().durable();
      HistorySettings history = saved.place().historyAmong(durable, saved.match(), saved.topic());
      if (history != null) {
        Name name = new Name(saved.realm(), history.match(), history.uri());
        all.computeIfAbsent(new Group(name, saved.isAwaited()), _ -> new ArrayList<>())
            .add(saved.place());
      }
    }
    return all;
  }
}
