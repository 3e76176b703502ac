package io.starling.tasks.state;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * A task without its payloads. Times are in milliseconds since 1970.
 *
 * @param round rises when the task starts over, after an operator's retry or the reuse of its key
 * @param createdMicros also orders the tasks
 * @param attempt the highest number that a worker may have received
 * @param failures the number of attempts that count towards the policy's limit
 * @param due when the task may run; 0 for now
 * @param expires the deadline of an unfinished task, or the end of a finished task's retention
 * @param outcome a random id that tells the outcomes of different runners apart; 0 if unfinished
 * @param isSeen whether a client may have seen the outcome
 * @param isRead whether a client has received the error of a failed task
 * @param keep the retention in {@code expires}; 0 if unfinished, or if the record has none
 */
public record TaskState(
    UUID id,
    Mandate mandate,
    int round,
    long createdMicros,
    Phase phase,
    int attempt,
    int failures,
    long due,
    long expires,
    long updated,
    Lineage output,
    int outcome,
    boolean isSeen,
    boolean isRead,
    long keep) {

  /** The minimum retention of a failure that no client has read, while its realm has room. */
  private static final long UNREAD_KEEP = Duration.ofDays(14).toMillis();

  /** Oldest first. */
  public static final Comparator<TaskState> BY_AGE =
      Comparator.comparingLong(TaskState::createdMicros).thenComparing(TaskState::id);

  /**
   * The greater state wins a merge. Between equal ones, the later revision does. A crashed runner
   * can return with updates that no other node has had, so a seen outcome wins over other outcomes,
   * and a higher attempt over other unfinished states.
   */
  static final Comparator<TaskState> PRECEDENCE =
      Comparator.comparingInt(TaskState::round)
          .thenComparing(TaskState::isSeen)
          .thenComparing(state -> state.phase.isFinal() ? state.phase : Phase.WAITING)
          .thenComparingLong(state -> state.phase.isFinal() ? -state.updated : state.attempt)
          .thenComparingInt(TaskState::outcome);

  /** Creates the state of an unfinished task. */
  public TaskState(
      UUID id,
      Mandate mandate,
      int round,
      long createdMicros,
      Phase phase,
      int attempt,
      int failures,
      long due,
      long expires,
      long updated,
      Lineage output) {
    this(
        id,
        mandate,
        round,
        createdMicros,
        phase,
        attempt,
        failures,
        due,
        expires,
        updated,
        output,
        0,
        false,
        false,
        0);
  }

  /** Returns this state with the number of the next attempt. */
  public TaskState reserved() {
    return unfinished(Phase.WAITING, attempt + 1, failures, 0, updated, output);
  }

  public TaskState running(Lineage produced, long now) {
    return unfinished(Phase.RUNNING, attempt, failures, 0, now, produced);
  }

  public TaskState waiting(int failed, long until, long now) {
    return unfinished(Phase.WAITING, attempt, failed, until, now, output);
  }

  private TaskState unfinished(
      Phase next, int number, int failed, long at, long now, Lineage produced) {
    return new TaskState(
        id, mandate, round, createdMicros, next, number, failed, at, expires, now, produced);
  }

  public TaskState ended(Phase end, int outcomeId, long keptFor, long keptUntil, long now) {
    return new TaskState(
        id,
        mandate,
        round,
        createdMicros,
        end,
        attempt,
        failures,
        0,
        keptUntil,
        now,
        output,
        outcomeId,
        false,
        false,
        keptFor);
  }

  /** Returns this finished state as one that clients can see. */
  public TaskState seen() {
    return marked(expires, keep, true, isRead);
  }

  /**
   * Returns this seen state after a client has received its error. An expired task's retention
   * starts again, so that the client can retry it.
   */
  public TaskState read(long now) {
    return marked(hasExpired(now) ? now + keep : expires, keep, true, true);
  }

  /** Returns this seen state as one that has expired by every clock. */
  public TaskState deleted() {
    return marked(0, keep, true, isRead);
  }

  /** Returns this finished state with another retention, which starts at the same time. */
  public TaskState keptFor(long millis) {
    return marked(keptSince() + millis, millis, isSeen, isRead);
  }

  private long keptSince() {
    return keep == 0 ? updated : expires - keep;
  }

  /** Returns whether the task has finished, and its policy's retention has ended. */
  public boolean hasExpired(long now) {
    return phase.isFinal() && now >= expires;
  }

  /** Returns {@link #expires}, or the later time until which an unread failure is kept. */
  public long keptUntil() {
    return isUnreadFailure() && expires != 0
        ? Math.max(expires, keptSince() + UNREAD_KEEP)
        : expires;
  }

  private TaskState marked(long keptUntil, long keptFor, boolean wasSeen, boolean wasRead) {
    return new TaskState(
        id,
        mandate,
        round,
        createdMicros,
        phase,
        attempt,
        failures,
        due,
        keptUntil,
        updated,
        output,
        outcome,
        wasSeen,
        wasRead,
        keptFor);
  }

  public boolean isUnreadFailure() {
    return phase == Phase.FAILED && !isRead;
  }

  public boolean hasUnseenOutcome() {
    return phase.isFinal() && !isSeen;
  }

  /** Returns the slot with the result or error of a finished task. */
  public Slot outcomeSlot() {
    return Slot.ofOutcome(outcome);
  }

  /** Returns the first state of the next round. */
  public TaskState restarted(long deadline, long now) {
    return new TaskState(
        id,
        mandate,
        round + 1,
        createdMicros,
        Phase.WAITING,
        attempt,
        0,
        0,
        deadline,
        now,
        Lineage.EMPTY);
  }

  /** Returns an equal state that refers to objects that are in memory already. */
  TaskState sharing(UUID sameId, Mandate sameMandate) {
    return new TaskState(
        sameId,
        sameMandate,
        round,
        createdMicros,
        phase,
        attempt,
        failures,
        due,
        expires,
        updated,
        output,
        outcome,
        isSeen,
        isRead,
        keep);
  }

  List<?> toValues() {
    return List.of(
        Fields.of(id),
        mandate.toValues(),
        round,
        createdMicros,
        phase.label(),
        attempt,
        failures,
        due,
        expires,
        updated,
        output.toValues(),
        outcome,
        isSeen,
        isRead,
        keep);
  }

  static TaskState from(Fields in) {
    return new TaskState(
        in.id(),
        Mandate.from(in.nested()),
        in.count(),
        in.number(),
        Phase.of(in.text()),
        in.count(),
        in.count(),
        in.number(),
        in.number(),
        in.number(),
        Lineage.from(in.nested()),
        in.count(),
        in.flag(),
        // A record without this flag counts as read, so its failure raises no alarm.
        !in.hasNext() || in.flag(),
        in.hasNext() ? in.number() : 0);
  }
}
