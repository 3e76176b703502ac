package io.starling.tasks.run;

import io.starling.tasks.state.Mandate;
import io.starling.tasks.state.Task;
import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The unfinished tasks that have no attempt. A task must be removed while its state changes. */
final class WaitingTasks {

  /** Bounds the cost of a tick, however many procedures a prefix policy covers. */
  private static final int QUEUES_PER_TICK = 256;

  private final SequencedMap<Uri, ProcedureQueue> queues = new LinkedHashMap<>();
  private final SequencedSet<ProcedureQueue> awake = new LinkedHashSet<>();
  private final NavigableSet<Task> delayed =
      new TreeSet<>(
          Comparator.comparingLong((Task task) -> task.state().due())
              .thenComparing(ProcedureQueue.BY_AGE));
  private final Map<Mandate, Set<Task>> held = new LinkedHashMap<>();

  void add(Task task, long now) {
    if (task.state().due() > now) {
      delayed.add(task);
    } else {
      ProcedureQueue queue = queues.computeIfAbsent(task.procedure(), ProcedureQueue::new);
      queue.add(task);
      wake(queue);
    }
  }

  void remove(Task task) {
    delayed.remove(task);
    ProcedureQueue queue = queues.get(task.procedure());
    if (queue != null) {
      queue.remove(task);
    }
    Set<Task> ofMandate = held.get(task.state().mandate());
    if (ofMandate != null && ofMandate.remove(task) && ofMandate.isEmpty()) {
      held.remove(task.state().mandate());
    }
  }

  /** Takes a task out of its queue, so that it does not block other tasks. */
  void hold(Task task) {
    remove(task);
    held.computeIfAbsent(task.state().mandate(), _ -> new TreeSet<>(ProcedureQueue.BY_AGE))
        .add(task);
  }

  void release(Predicate<Mandate> which, long now) {
    for (Mandate mandate : held.keySet().stream().filter(which).toList()) {
      Objects.requireNonNull(held.remove(mandate)).forEach(task -> add(task, now));
    }
  }

  Obstacle obstacle(Uri procedure, int concurrency, long uptime) {
    ProcedureQueue queue = queues.get(procedure);
    return queue == null ? Obstacle.QUEUED : queue.obstacle(concurrency, uptime);
  }

  void wake(ProcedureQueue queue) {
    awake.add(queue);
  }

  /** Returns a queue that may be able to offer a task, or null. */
  @Nullable ProcedureQueue pollAwake() {
    return awake.isEmpty() ? null : awake.removeFirst();
  }

  /** Queues the tasks that have become due, and lets some queues look for workers again. */
  void tick(long now) {
    while (!delayed.isEmpty() && delayed.first().state().due() <= now) {
      add(delayed.removeFirst(), now);
    }
    for (int left = Math.min(QUEUES_PER_TICK, queues.size()); left > 0; left--) {
      ProcedureQueue queue = queues.pollFirstEntry().getValue();
      if (!queue.isUnused()) {
        queues.put(queue.procedure, queue);
        queue.resume();
        wake(queue);
      }
    }
  }
}
