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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The saved positions of bridges and broker rules, by history. Histories ask at every write, so the
 * positions are collected only twice a second.
 *
 * <p>Threads: safe for all; never waits for the disk.
 */
final class BridgePositions {

  private static final Duration VALIDITY = Duration.ofMillis(500);

  private record Collected(long edits, long nanos, Map<Name, List<Place>> byHistory) {}

  private final SecurityDirectory directory;
  private final OtherFeatures features;
  private final AtomicLong edits = new AtomicLong();
  private volatile @Nullable Collected latest;

  BridgePositions(SecurityDirectory directory, OtherFeatures features) {
    this.directory = directory;
    this.features = features;
  }

  /** Makes a new or edited entry count at once. */
  void readersChanged() {
    edits.incrementAndGet();
  }

  /** Returns other positions in a history, followed by those of its bridges. */
  List<Place> addedTo(List<Place> others, Name history) {
    Collected known = latest;
    long now = System.nanoTime();
    if (known == null || known.edits != edits.get() || now - known.nanos >= VALIDITY.toNanos()) {
      known = new Collected(edits.get(), now, collect());
      latest = known;
    }
    List<Place> own = known.byHistory.get(history);
    return own == null ? others : Stream.concat(others.stream(), own.stream()).toList();
  }

  private Map<Name, List<Place>> collect() {
    Map<Name, List<Place>> all = new HashMap<>();
    for (SavedPosition saved : features.savedPositions()) {
      Realm realm = directory.realm(saved.realm());
      List<HistorySettings> durable =
          realm == null ? List.of() : realm.definition().histories().durable();
      HistorySettings history = saved.place().historyAmong(durable, saved.match(), saved.topic());
      if (history != null) {
        Name name = new Name(saved.realm(), history.match(), history.uri());
        all.computeIfAbsent(name, _ -> new ArrayList<>()).add(saved.place());
      }
    }
    return all;
  }
}
