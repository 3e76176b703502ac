package io.starling.tasks.run;

import io.starling.kit.attempt.Isolation;
import io.starling.kit.attempt.Tally;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import io.starling.wamp.uri.Uri;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The due tasks of one procedure. Users take turns, and each user's oldest task is first.
 *
 * <p>Only a refusal shows that workers are busy. The queue therefore limits its unanswered offers
 * to a window, which grows with each accepted offer and shrinks with each refused one.
 */
final class ProcedureQueue {

  static final Comparator<Task> BY_AGE = Comparator.comparing(Task::state, TaskState.BY_AGE);

  private static final int FIRST_WINDOW = 8;

  private static final class Lane {
    final NavigableSet<Task> tasks = new TreeSet<>(BY_AGE);
    long turn;
  }

  final Uri procedure;

  private final Map<String, Lane> lanes = new HashMap<>();
  private final NavigableMap<Long, Lane> turns = new TreeMap<>();
  private final Isolation<Task> isolation = new Isolation<>();
  private long lastTurn;
  private int window = FIRST_WINDOW;
  private int offered;
  private int running;
  private boolean isPaused;
  private Obstacle refusal = Obstacle.QUEUED;

  ProcedureQueue(Uri procedure) {
    this.procedure = procedure;
  }

  private static String userOf(Task task) {
    return task.state().mandate().caller().user();
  }

  void add(Task task) {
    Lane lane = lanes.computeIfAbsent(userOf(task), _ -> new Lane());
    if (lane.tasks.isEmpty()) {
      move(lane, ++lastTurn);
    }
    lane.tasks.add(task);
  }

  /** Removes a task that has no attempt. */
  void remove(Task task) {
    isolation.remove(task);
    removeFromLane(task);
  }

  private void removeFromLane(Task task) {
    Lane lane = lanes.get(userOf(task));
    if (lane != null && lane.tasks.remove(task) && lane.tasks.isEmpty()) {
      lanes.remove(userOf(task));
      turns.remove(lane.turn);
    }
  }

  private void move(Lane lane, long turn) {
    turns.remove(lane.turn);
    lane.turn = turn;
    turns.put(turn, lane);
  }

  boolean isUnused() {
    return lanes.isEmpty() && isolation.waitingCount() == 0 && offered + running == 0;
  }

  /** Returns the task to offer now, or null. */
  @Nullable Task next(int concurrency, long uptime) {
    for (Task suspect = isolation.nextSuspect(uptime);
        suspect != null;
        suspect = isolation.nextSuspect(uptime)) {
      isolation.admit(suspect);
      add(suspect);
    }
    window = Math.min(window, concurrency);
    return turns.isEmpty() || isPaused || offered >= window || offered + running >= concurrency
        ? null
        : turns.firstEntry().getValue().tasks.first();
  }

  /** Lets other tasks pass the {@link #next} one if it is a suspect, and returns whether it is. */
  boolean setAside(Task task, Tally tally) {
    boolean isAside = isolation.setAside(task, tally);
    if (isAside) {
      removeFromLane(task);
    }
    return isAside;
  }

  boolean mayStart(Task task, long uptime) {
    return isolation.mayStart(task, uptime);
  }

  boolean isAlone(Task task) {
    return isolation.isAlone(task);
  }

  Obstacle obstacle(int concurrency, long uptime) {
    if (lanes.isEmpty() ? isolation.waitingCount() > 0 : uptime < isolation.quietUntil()) {
      return Obstacle.ISOLATION;
    }
    return running >= concurrency ? Obstacle.CONCURRENCY : refusal;
  }

  /** Removes the {@link #next} task, and returns the turn that it has used. */
  long offer(long uptime) {
    Lane lane = turns.firstEntry().getValue();
    long turn = lane.turn;
    move(lane, ++lastTurn);
    isolation.started(lane.tasks.first(), uptime);
    removeFromLane(lane.tasks.first());
    offered++;
    return turn;
  }

  void accepted() {
    offered--;
    running++;
    window++;
    refusal = Obstacle.QUEUED;
  }

  void ended(Task task, boolean wasAccepted) {
    isolation.remove(task);
    isolation.ended();
    if (wasAccepted) {
      running--;
    } else {
      offered--;
    }
    resume();
  }

  /** Pauses the offers. If workers are only busy, the task's user gets the turn back. */
  void refused(Task task, long turn, boolean isBusy) {
    isPaused = true;
    window = Math.max(1, offered);
    refusal = isBusy ? Obstacle.WORKERS_BUSY : Obstacle.NO_WORKER;
    Lane lane = lanes.get(userOf(task));
    if (isBusy && lane != null) {
      move(lane, Math.min(turn, lane.turn));
    }
  }

  void resume() {
    isPaused = false;
  }
}
