package io.starling.bridge;

import io.starling.bridge.crossing.Progress;
import io.starling.bridge.document.Direction;
import io.starling.bridge.document.DurableEntry;
import io.starling.bridge.document.SpanDocument;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The positions of a span's durable entries.
 *
 * <p>Threads: safe for all.
 */
final class Positions {

  /** The key under which the {@link RemoteRealm} is saved with the positions. */
  static final String REMOTE_REALM = "remote realm";

  private final Map<DurableEntry, Progress> all = new HashMap<>();
  private volatile @Nullable RemoteRealm remote;

  /**
   * Continues from saved positions.
   *
   * @param saved an earlier result of {@link #toSave}
   * @param now where a new outgoing entry starts; a new incoming one uses the remote clock
   */
  Positions(SpanDocument shared, Map<String, String> saved, Instant now) {
    String savedRemote = saved.get(REMOTE_REALM);
    remote = savedRemote == null ? null : RemoteRealm.parse(savedRemote);
    for (DurableEntry entry : DurableEntry.allOf(shared)) {
      String position = saved.get(entry.key());
      boolean startsNow = position == null && entry.direction() == Direction.OUT;
      all.put(entry, new Progress(startsNow ? now.toString() : position));
    }
  }

  Progress of(DurableEntry entry) {
    return Objects.requireNonNull(all.get(entry));
  }

  /**
   * Records the remote realm of a new connection, if there are incoming entries.
   *
   * @param onReplaced runs first if their positions belong to a realm that no longer exists
   */
  void connectedTo(RemoteRealm realm, Runnable onReplaced) {
    RemoteRealm earlier = remote;
    if (all.keySet().stream().noneMatch(entry -> entry.direction() == Direction.IN)) {
      remote = null;
      return;
    }
    if (earlier != null && realm.replaces(earlier)) {
      onReplaced.run();
    }
    remote = earlier == null ? realm : realm.after(earlier);
  }

  /** Returns the positions that are known, by {@link DurableEntry#key}. */
  Map<String, String> toSave() {
    Map<String, String> positions = new TreeMap<>();
    all.forEach((entry, progress) -> positions.compute(entry.key(), (_, _) -> progress.place()));
    RemoteRealm known = remote;
    if (known != null) {
      positions.put(REMOTE_REALM, known.text());
    }
    return positions;
  }
}
