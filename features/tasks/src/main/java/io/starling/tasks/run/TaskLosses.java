package io.starling.tasks.run;

import io.starling.kit.report.LossCause;

/**
 * The causes with which tasks are counted as lost. A failed task is still stored and can be
 * retried, so it raises {@code tasks_failed} instead of the alarm for lost data.
 */
final class TaskLosses {

  static final LossCause ATTEMPTS =
      LossCause.live(
          "attempts_exhausted",
          "tasks failed because they used all their attempts",
          "repair the workers, and retry the failed tasks");
  static final LossCause DEADLINE =
      LossCause.live(
          "deadline_exceeded",
          "tasks failed because they did not end before their deadline",
          "add workers or raise the policy's tasks.deadline, and retry the failed tasks");
  static final LossCause ABORTED =
      LossCause.live(
          "task_aborted",
          "tasks failed because they exceeded a limit, or their user or credential was removed",
          "see the errors of the failed tasks");
  static final LossCause FULL =
      LossCause.live(
          "tasks_full",
          "new tasks were refused because the realm's tasks have no room",
          "shorten the policy's tasks.keep, or raise tasks.realm-size or limits.memory-budget");
  static final LossCause UNREADABLE =
      LossCause.durable(
          "task_records_lost",
          "records of tasks are damaged or missing on every node",
          "check the disks, and replace one node at a time");

  private TaskLosses() {}
}
