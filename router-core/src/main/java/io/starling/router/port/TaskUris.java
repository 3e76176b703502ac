package io.starling.router.port;

import io.starling.wamp.uri.Uri;

/**
 * The names of tasks, which are calls that outlive their caller. The module {@code tasks} runs
 * them.
 */
public final class TaskUris {

  /** Stores a task. It needs the permission to call the procedure in its first argument. */
  public static final Uri START = Uri.of("starling.task.start");

  /** Returns a task's state and outcome. */
  public static final Uri GET = Uri.of("starling.task.get");

  /** Returns a task's output in pages. */
  public static final Uri FOLLOW = Uri.of("starling.task.follow");

  /** Cancels an unfinished task. */
  public static final Uri CANCEL = Uri.of("starling.task.cancel");

  /** Lists the tasks that the caller may read. */
  public static final Uri LIST = Uri.of("starling.task.list");

  /** The task is unknown, has expired, or is hidden from the caller. */
  public static final Uri NO_SUCH_TASK = Uri.of("starling.error.no_such_task");

  /** No call policy makes the procedure durable. */
  public static final Uri NOT_DURABLE = Uri.of("starling.error.not_durable");

  /** A task with the same key has other arguments. */
  public static final Uri KEY_CONFLICT = Uri.of("starling.error.key_conflict");

  /** The outcome of a task that has used all its attempts. */
  public static final Uri ATTEMPTS_EXHAUSTED = Uri.of("starling.error.attempts_exhausted");

  /** The outcome of a task that has not ended in time. */
  public static final Uri DEADLINE_EXCEEDED = Uri.of("starling.error.deadline_exceeded");

  /** The detail of an INVOCATION with the task's id, attempt and checkpoint. */
  public static final String DETAILS = "x_task";

  /** The keyword argument with which a progressive result saves a checkpoint. */
  public static final String CHECKPOINT = "x_checkpoint";

  /** The keyword of {@link #START} that keeps one user's sources of keys apart. */
  public static final String KEY_SOURCE = "key_source";

  private TaskUris() {}
}
