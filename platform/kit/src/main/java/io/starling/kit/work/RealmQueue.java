package io.starling.kit.work;

import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Schedules tasks round-robin by realm. Each realm has a limited number of running tasks, and can
 * fill half of the queue slots that the other realms leave.
 *
 * <p>Threads: one at a time.
 */
final class RealmQueue<T> {

  private final int runningPerRealm;
  private final int places;

  // The maps have no entries for idle realms. The first realm that can run has the turn.
  private final SequencedMap<Uri, Queue<T>> waiting = new LinkedHashMap<>();
  private final Map<Uri, Integer> running = new HashMap<>();
  private int size;

  RealmQueue(int runningPerRealm, int places) {
    this.runningPerRealm = runningPerRealm;
    this.places = places;
  }

  /** Adds a task, or returns false if its realm has no slot left. A first task always fits. */
  boolean offer(Uri realm, T task) {
    Queue<T> own = waiting.computeIfAbsent(realm, _ -> new ArrayDeque<>());
    if (!own.isEmpty() && own.size() >= (places - (size - own.size())) / 2) {
      return false;
    }
    size++;
    return own.add(task);
  }

  /** Returns the task whose turn it is, or null. {@link #finished} must follow. */
  @Nullable T poll() {
    Uri realm = waiting.keySet().stream().filter(this::canRun).findFirst().orElse(null);
    if (realm == null) {
      return null;
    }
    Queue<T> own = Objects.requireNonNull(waiting.remove(realm));
    T task = own.remove();
    if (!own.isEmpty()) {
      waiting.putLast(realm, own);
    }
    size--;
    running.merge(realm, 1, Integer::sum);
    return task;
  }

  private boolean canRun(Uri realm) {
    return running.getOrDefault(realm, 0) < runningPerRealm;
  }

  /** Ends a realm's turn: the realms that have begun to wait during its task come first. */
  void finished(Uri realm) {
    running.computeIfPresent(realm, (_, count) -> count == 1 ? null : count - 1);
    Queue<T> own = waiting.get(realm);
    if (own != null) {
      waiting.putLast(realm, own);
    }
  }
}
