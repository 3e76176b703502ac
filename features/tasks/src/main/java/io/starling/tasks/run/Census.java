package io.starling.tasks.run;

import io.starling.kit.report.Evidence;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Mandate;
import io.starling.tasks.state.Phase;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The counts of a realm's tasks at one moment. It is not changed after {@link #take}.
 *
 * @param expiredShare the part of the table or of its bytes that a compaction would free
 * @param lacksRoom whether a task waits for room
 */
public record Census(
    SortedMap<String, Row> procedures, long bytes, double expiredShare, boolean lacksRoom) {

  /** The census of a node that is not the runner. */
  static final Census NONE = new Census(new TreeMap<>(), 0, 0, false);

  /** How long clients have to read an error before it needs an operator. */
  private static final long UNREAD_MILLIS = 10_000;

  /** A task that has failed this often suggests more than a brief fault. */
  private static final int REPEATED_FAILURES = 3;

  private static final String KEEPS_FAILING =
      "attempts keep failing, and no task has completed in the last minute; 'starling task inspect'"
          + " shows a waiting task's last error";

  /** The tasks of one procedure. */
  public static final class Row {

    private final Map<Phase, Long> counts = new EnumMap<>(Phase.class);

    /** How long the oldest task has been due, for each reason to wait. */
    private final Map<Obstacle, Long> waitMillis = new EnumMap<>(Obstacle.class);

    private final Evidence evidence = new Evidence();
    private long blockedMillis;
    private long sinceAttemptEnded = Long.MAX_VALUE;
    private long failingRepeatedly;
    private long unread;
    private @Nullable TaskState firstUnread;

    public long count(Phase phase) {
      return counts.getOrDefault(phase, 0L);
    }

    /** Returns why tasks are blocked; empty if none is. */
    public String problem() {
      return Objects.requireNonNullElse(evidence.problem(), "");
    }

    /** Adds the facts that depend on all of the procedure's tasks. */
    private void complete(boolean isHeld) {
      evidence.paused(isHeld).items(count(Phase.WAITING) + count(Phase.RUNNING));
      waitMillis.keySet().removeIf(this::isLackOfCapacity);
      waitMillis.forEach(
          (obstacle, millis) -> {
            if (obstacle.isBlocking()) {
              evidence.obstacle(obstacle.message);
            } else { // A task's turn may have come only with the end of the last attempt.
              evidence.waiting(
                  Duration.ofMillis(Math.min(millis, sinceAttemptEnded)), obstacle.message);
            }
          });
      blockedMillis = evidence.problem() == null ? 0 : Collections.max(waitMillis.values());

      // A running attempt may be long or may hang, so it outweighs only one failing task.
      evidence.retrying(failingRepeatedly > count(Phase.RUNNING) ? KEEPS_FAILING : null);
    }

    /** Only running tasks excuse a wait. Other calls can occupy the workers without end. */
    private boolean isLackOfCapacity(Obstacle obstacle) {
      return count(Phase.RUNNING) > 0
          && (obstacle == Obstacle.WORKERS_BUSY
              || obstacle == Obstacle.CONCURRENCY
              || obstacle == Obstacle.QUEUED);
    }

    /** Returns how long the oldest blocked task has been due. */
    public long blockedMillis() {
      return blockedMillis;
    }

    /** Returns the number of failed tasks whose error no client has read in time. */
    public long unread() {
      return unread;
    }

    /** Returns the id of the oldest of these, except anonymous tasks, whose ids are secrets. */
    public Optional<String> firstUnread() {
      return Optional.ofNullable(firstUnread).map(task -> TaskIds.text(task.id()));
    }

    private void addUnread(TaskState task, Application application) {
      unread++;
      if ((firstUnread == null || TaskState.BY_AGE.compare(task, firstUnread) < 0)
          && application.mayList(Caller.OBSERVER, task.mandate())) {
        firstUnread = task;
      }
    }

    public Status statusOf(Subject subject) {
      return evidence.statusOf(subject);
    }

    Status.State state() {
      return evidence.state();
    }

    Map<String, Object> view(String procedure, String node) {
      Map<String, Object> view = new LinkedHashMap<>();
      view.put("procedure", procedure);
      view.put("state", state().label());
      for (Phase phase : Phase.values()) {
        view.put(phase.label(), count(phase));
      }
      view.put("node", node);
      if (!problem().isEmpty()) {
        view.put("problem", problem());
      }
      return view;
    }
  }

  static Census take(RealmContext context, Dispatcher dispatcher) {
    SortedMap<String, Row> rows = new TreeMap<>();
    IdentityHashMap<Mandate, Obstacle> obstacles = new IdentityHashMap<>();
    long now = context.now();
    long slowestNow = context.slowestNow();
    boolean isCrowded = context.room().isCrowded();
    double expired = 0;
    double expiredBytes = 0;
    for (Task task : context.table().all()) {
      boolean isKept = task.isKept(slowestNow);
      if (!isKept || (isCrowded && !task.isCurrent(slowestNow))) {
        expired++;
        expiredBytes += task.bytes();
      }
      if (!isKept) {
        continue;
      }
      TaskState state = task.state();
      Phase phase = dispatcher.phaseOf(task);
      Row row = rows.computeIfAbsent(task.procedure().text(), _ -> new Row());
      row.counts.merge(phase, 1L, Long::sum);
      if (phase == Phase.WAITING && state.failures() >= REPEATED_FAILURES) {
        row.failingRepeatedly++;
      }
      if (phase == Phase.COMPLETED) {
        row.evidence.completed(Duration.ofMillis(now - state.updated()));
      }
      if (phase != Phase.RUNNING && state.attempt() > 0) {
        row.sinceAttemptEnded = Math.min(row.sinceAttemptEnded, now - state.updated());
      }
      if (state.isUnreadFailure() && now - state.updated() >= UNREAD_MILLIS) {
        row.addUnread(state, context.application());
      }
      if (phase == Phase.WAITING && state.due() <= now) {
        Obstacle obstacle =
            obstacles.computeIfAbsent(state.mandate(), _ -> dispatcher.obstacleOf(state));
        row.waitMillis.merge(obstacle, now - Math.max(state.due(), state.updated()), Math::max);
      }
    }
    rows.forEach((procedure, row) -> row.complete(context.application().isHeld(Uri.of(procedure))));
    long bytes = context.table().usage().disk();
    return new Census(
        rows,
        bytes,
        Math.max(
            expired / Math.max(1, context.table().all().size()), expiredBytes / Math.max(1, bytes)),
        obstacles.containsValue(Obstacle.NO_ROOM));
  }
}
