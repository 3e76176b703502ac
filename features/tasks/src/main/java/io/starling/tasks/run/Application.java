package io.starling.tasks.run;

import io.starling.kit.report.LossCause;
import io.starling.router.policy.TaskPolicy;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Input;
import io.starling.tasks.state.Mandate;
import io.starling.tasks.state.TaskState;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives tasks access to their realm's policies, permissions and workers. No method blocks. */
public interface Application {

  /** Whether a task may run. */
  enum Standing {
    ALLOWED,
    /** A dynamic authorizer has recently refused or failed. The router reviews running attempts. */
    UNCONFIRMED,
    FORBIDDEN,
    /** The credential that started the task was revoked. */
    REVOKED,
    USER_DELETED
  }

  /**
   * One attempt.
   *
   * @param checkpoint a payload with one value, or null
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Assignment(TaskState task, TaskPolicy policy, Input input, byte @Nullable [] checkpoint) {}

  /** Returns null unless the procedure is durable. */
  @Nullable TaskPolicy policy(Uri procedure);

  /** Returns how long a procedure's stored tasks are kept, or null to leave them as they are. */
  @Nullable Duration keep(Uri procedure);

  /** Returns whether an operator keeps the procedure's tasks from running. */
  boolean isHeld(Uri procedure);

  boolean hasWorker(Uri procedure);

  Standing standing(Mandate mandate);

  /**
   * Notes the realm's present records of revocations.
   *
   * @return deletes these records, except those about the callers that it is given
   */
  Consumer<Stream<Caller>> planDeletionOfRevocations();

  boolean mayRead(Caller caller, Mandate mandate);

  /** Returns whether a caller who may read a task also gets what its worker has sent. */
  boolean mayReadOutput(Caller caller, Mandate mandate);

  boolean mayList(Caller caller, Mandate mandate);

  boolean owns(Caller caller, Mandate mandate);

  /**
   * Calls a worker, and returns the action that interrupts it.
   *
   * @param signals is called on one other thread
   */
  Runnable invoke(Assignment assignment, Consumer<Signal> signals);

  /** Counts tasks that were refused, or that the router has given up. */
  void countLoss(LossCause cause, long tasks, @Nullable Uri procedure);
}
