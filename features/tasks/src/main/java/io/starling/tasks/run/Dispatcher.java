package io.starling.tasks.run;

import io.starling.kit.attempt.AttemptRules;
import io.starling.kit.attempt.AttemptRules.Fate;
import io.starling.kit.attempt.AttemptRules.Ruling;
import io.starling.kit.attempt.Tally;
import io.starling.kit.attempt.Verdict.Cause;
import io.starling.kit.report.LossCause;
import io.starling.router.policy.TaskPolicy;
import io.starling.router.port.TaskUris;
import io.starling.tasks.run.Application.Standing;
import io.starling.tasks.state.Mandate;
import io.starling.tasks.state.Payloads;
import io.starling.tasks.state.Phase;
import io.starling.tasks.state.Slot;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.text.DurationText;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives waiting tasks to workers, and stores what the {@link AttemptRules} decide.
 *
 * <pre>
 *   waiting --number is replicated--> offered --not refused--> running --> completed, failed
 *      ^  ^--------- refused ------------+                        |
 *      +--------------------------- retried ----------------------+
 * </pre>
 */
final class Dispatcher {

  /**
   * WAMP does not confirm an invocation. One that is not refused in this time counts as running.
   */
  private static final long ACCEPTED_MILLIS = 50;

  private static final int ATTEMPT_MEMORY = (2 << 10) + SignalInbox.PREPAID_BYTES;

  private final RealmContext context;
  private final Application application;
  private final BooleanSupplier isServing;
  private final WaitingTasks waiting = new WaitingTasks();
  private final Map<Task, Attempt> attempts = new LinkedHashMap<>();

  /** The attempt numbers that are stored, but that no worker has received. */
  private final Map<Task, Integer> unusedNumbers = new HashMap<>();

  private boolean isDispatchDue;
  private boolean isDraining;

  Dispatcher(RealmContext context, BooleanSupplier isServing) {
    this.context = context;
    this.application = context.application();
    this.isServing = isServing;
  }

  void setDraining(boolean drains) {
    isDraining = drains;
  }

  boolean isIdle() {
    return attempts.isEmpty();
  }

  /** Returns the phase for clients. The attempts of an earlier runner have ended with it. */
  Phase phaseOf(Task task) {
    Phase stored = task.state().phase();
    return stored == Phase.RUNNING && !attempts.containsKey(task) ? Phase.WAITING : stored;
  }

  /** Returns the number of the last attempt that has started. */
  int attemptOf(Task task) {
    boolean isReserved =
        phaseOf(task) == Phase.WAITING
            && (attempts.containsKey(task) || unusedNumbers.containsKey(task));
    return task.state().attempt() - (isReserved ? 1 : 0);
  }

  Obstacle obstacleOf(TaskState task) {
    if (task.due() > context.now()) {
      return task.attempt() == 0 ? Obstacle.DELAYED : Obstacle.RETRY;
    }
    Uri procedure = task.mandate().procedure();
    TaskPolicy policy = application.policy(procedure);
    if (policy == null) {
      return Obstacle.NO_POLICY;
    }
    if (application.isHeld(procedure)) {
      return Obstacle.HELD;
    }
    if (!isAllowed(task.mandate())) {
      return Obstacle.NOT_AUTHORIZED;
    }
    if (!hasRoom(task.mandate())) {
      return Obstacle.NO_ROOM;
    }
    return application.hasWorker(procedure)
        ? waiting.obstacle(procedure, policy.concurrency(), context.machine().uptime())
        : Obstacle.NO_WORKER;
  }

  private boolean isAllowed(Mandate mandate) {
    return application.standing(mandate) == Standing.ALLOWED;
  }

  private boolean hasRoom(Mandate mandate) {
    return context.room().takesAttempt(mandate.caller().user());
  }

  void beforeChange(Task task) {
    if (!attempts.containsKey(task)) {
      waiting.remove(task);
    }
  }

  /** Follows a change of the table, which another node can have made. */
  void afterChange(Task task) {
    Attempt attempt = attempts.get(task);
    if (attempt != null
        && (!task.isUnfinished()
            || task.state().round() != attempt.state().round()
            || task.state().attempt() > attempt.state().attempt())) {
      close(attempt);
    }
    if (!task.isUnfinished()) {
      unusedNumbers.remove(task);
    } else if (!attempts.containsKey(task)) {
      waiting.add(task, context.now());
      dispatchSoon();
    }
  }

  // -------------------------------------------------------------------------------- offering

  private void dispatchSoon() {
    if (!isDispatchDue) {
      isDispatchDue = true;
      context.thread().execute(this::dispatch);
    }
  }

  private void dispatch() {
    isDispatchDue = false;
    if (isDraining || !isServing.getAsBoolean()) {
      return;
    }
    for (ProcedureQueue queue = waiting.pollAwake(); queue != null; queue = waiting.pollAwake()) {
      TaskPolicy policy = application.policy(queue.procedure);
      if (policy != null
          && !application.isHeld(queue.procedure)
          && application.hasWorker(queue.procedure)
          && advance(queue, policy)) {
        waiting.wake(queue);
      }
    }
  }

  /** Takes one task from a queue. Returns false if the queue has to wait. */
  private boolean advance(ProcedureQueue queue, TaskPolicy policy) {
    long uptime = context.machine().uptime();
    Task task = queue.next(policy.concurrency(), uptime);
    if (task == null) {
      return false;
    }
    Standing standing = application.standing(task.state().mandate());
    if (failIfOver(task, standing, context.slowestNow())) {
      return true;
    }
    if (standing != Standing.ALLOWED || !hasRoom(task.state().mandate())) {
      waiting.hold(task);
      return true;
    }
    Tally tally = LastError.tallyOf(task, context.log());
    if (queue.setAside(task, tally)) {
      return true;
    }
    if (!queue.mayStart(task, uptime)) {
      return false;
    }
    int checkpointCopies = policy.detailsArg() == null ? 1 : 2;
    long memory =
        ATTEMPT_MEMORY + task.sizeOf(Slot.INPUT) + checkpointCopies * task.sizeOf(Slot.CHECKPOINT);
    if (!context.room().startAttempt(memory)) {
      return false;
    }
    boolean hasNumber = Objects.equals(unusedNumbers.remove(task), task.state().attempt());
    Attempt attempt =
        new Attempt(
            context,
            task,
            hasNumber ? task.state() : task.state().reserved(),
            tally,
            policy,
            queue,
            memory);
    attempts.put(task, attempt);
    if (!hasNumber) {
      context.log().put(attempt.state());
    }
    context.log().afterCommit(() -> invoke(attempt));
    return true;
  }

  private void invoke(Attempt attempt) {
    if (attempt.isClosed()) {
      return;
    }
    if (!isServing.getAsBoolean()) {
      takeBack(attempt, true); // Another runner may have ended the task during the commit.
      return;
    }
    try {
      attempt.invoke(new SignalInbox(context, signal -> handle(attempt, signal)));
    } catch (IOException | RuntimeException failure) {
      failed(
          attempt, Signal.Failed.of(Cause.ERROR, WampUris.INTERNAL_ERROR, FailureText.of(failure)));
    }
  }

  // --------------------------------------------------------------------------------- running

  private void handle(Attempt attempt, Signal signal) {
    if (attempt.isClosed()) {
      return;
    }
    String user = attempt.state().mandate().caller().user();
    switch (signal) {
      case Signal.Progress _ when !context.room().takesOutput(user) -> suspend(attempt);
      case Signal.Progress progress -> store(attempt, progress);
      case Signal.Completed _, Signal.Failed _
          when !context.room().takesResult(user, signal.size()) ->
          suspend(attempt);
      case Signal.Completed(byte[] payload) -> {
        attempt.accept();
        end(attempt.task, Phase.COMPLETED, null, payload);
      }
      case Signal.Invalid(Uri error, String reason) -> abort(attempt.task, error, reason);
      case Signal.Refused(boolean isBusy) -> takeBack(attempt, isBusy);
      case Signal.Revoked _, Signal.NoRoom _ -> suspend(attempt);
      case Signal.Failed failure when isCausedByNode(failure) -> suspend(attempt);
      case Signal.Failed failure -> failed(attempt, failure);
    }
  }

  private boolean isCausedByNode(Signal.Failed failure) {
    Machine machine = context.machine();
    return failure.hasLostWorker()
        && (machine.isRestarting()
            || !isServing.getAsBoolean()
            || (failure.error().equals(WampUris.NETWORK_FAILURE) && machine.missingMembers() > 0));
  }

  private void store(Attempt attempt, Signal.Progress progress) {
    attempt.accept();
    if (attempt.outputBytes() + progress.size() > context.settings().outputSize()) {
      abort(attempt.task, WampUris.LIMIT_EXCEEDED, "the output exceeds tasks.output-size");
    } else {
      attempt.add(progress);
    }
  }

  private void takeBack(Attempt attempt, boolean isBusy) {
    Task task = attempt.task;
    close(attempt);
    unusedNumbers.put(task, attempt.state().attempt());
    if (task.state().phase() == Phase.RUNNING) {
      context.log().put(task.state().waiting(task.state().failures(), 0, context.now()));
    }
    waiting.add(task, context.now());
    attempt.queue.refused(task, attempt.turn, isBusy);
  }

  /** Ends an attempt without counting it towards the policy's limit. */
  private void suspend(Attempt attempt) {
    long pause = TaskPolicy.DEFAULT_BACKOFF.delay(1, context.random()).toMillis();
    context.counters().lostAttempts().increment();
    context.log().put(closeForRetry(attempt, attempt.state().failures(), pause));
  }

  private void failed(Attempt attempt, Signal.Failed failure) {
    Ruling ruling = attempt.judge(failure.verdict());
    Tally tally = ruling.tally();
    LastError last = failure.with(tally);
    if (ruling.fate() == Fate.REJECTED) {
      attempt.accept();
    } else if (failure.hasLostWorker()) {
      context.counters().lostAttempts().increment();
    }
    TaskState next = closeForRetry(attempt, tally.failures(), ruling.pauseMillis());
    boolean needsTally = tally.isSuspect() || tally.attempts() > tally.failures();
    if (needsTally || context.room().takesError(next.mandate().caller().user())) {
      context.log().put(next, Slot.LAST_ERROR, last.toValues());
    } else {
      context.log().put(next);
    }
    if (ruling.fate() == Fate.REJECTED) {
      end(attempt.task, Phase.FAILED, failure.error(), failure.payload());
    } else if (ruling.fate() == Fate.EXHAUSTED) {
      fail(
          attempt.task,
          TaskLosses.ATTEMPTS,
          TaskUris.ATTEMPTS_EXHAUSTED,
          "the task has used all its attempts; the last one failed with " + last.text());
    }
  }

  /** Ends an attempt, and returns the state in which its task waits for the next one. */
  private TaskState closeForRetry(Attempt attempt, int failures, long pauseMillis) {
    attempt.flush();
    close(attempt);
    long now = context.now();
    return attempt.state().waiting(failures, now + pauseMillis, now);
  }

  void tick() {
    for (Attempt attempt : attempts.values()) {
      if (attempt.silence() >= ACCEPTED_MILLIS) {
        attempt.accept();
      }
    }
    waiting.tick(context.now());
    dispatchSoon();
  }

  /** Applies time limits and changed permissions. Call it once a second. */
  void review() {
    waiting.release(mandate -> isAllowed(mandate) && hasRoom(mandate), context.now());
    long slowestNow = context.slowestNow();
    for (Attempt attempt : List.copyOf(attempts.values())) {
      Standing standing = application.standing(attempt.state().mandate());
      Duration timeout = attempt.policy.timeout();
      if (failIfOver(attempt.task, standing, slowestNow)) {
        continue;
      }
      if (standing == Standing.FORBIDDEN) {
        suspend(attempt);
      } else if (timeout != null && attempt.silence() >= timeout.toMillis()) {
        // The dealer ends a detached worker's calls only while another worker is connected.
        Cause cause = application.hasWorker(attempt.task.procedure()) ? Cause.ERROR : Cause.CRASH;
        String message = "the worker was silent for " + DurationText.of(timeout);
        failed(attempt, Signal.Failed.of(cause, WampUris.TIMEOUT, message));
      } else if (!attempt.task.state().equals(attempt.state())) {
        context.log().put(attempt.state()); // Another runner's last update has arrived late.
      }
    }
  }

  // ---------------------------------------------------------------------------------- ending

  /** Fails an unfinished task that can never run again, and returns whether it did. */
  boolean failIfOver(Task task, Standing standing, long slowestNow) {
    TaskState state = task.state();
    if (slowestNow >= state.expires() && !context.isMinority()) {
      String cause =
          phaseOf(task) == Phase.RUNNING ? "it was still running" : obstacleOf(state).message;
      fail(
          task,
          TaskLosses.DEADLINE,
          TaskUris.DEADLINE_EXCEEDED,
          "the task has missed its deadline: " + cause);
    } else if (standing == Standing.REVOKED) {
      abort(task, WampUris.NOT_AUTHORIZED, "the credential that started the task was revoked");
    } else if (standing == Standing.USER_DELETED) {
      abort(task, WampUris.NOT_AUTHORIZED, "the user who started the task was deleted");
    }
    return !task.isUnfinished();
  }

  void cancel(Task task) {
    end(
        task,
        Phase.CANCELED,
        WampUris.CANCELED,
        Payloads.pack(Payload.of("the task was canceled")));
  }

  private void abort(Task task, Uri error, String text) {
    fail(task, TaskLosses.ABORTED, error, text);
  }

  private void fail(Task task, LossCause cause, Uri error, String text) {
    application.countLoss(cause, 1, task.procedure());
    end(task, Phase.FAILED, error, Payloads.pack(Payload.of(text)));
  }

  private void end(Task task, Phase phase, @Nullable Uri error, byte[] payload) {
    Attempt attempt = attempts.get(task);
    if (attempt != null) {
      attempt.flush();
    }
    context.end(task, phase, error, payload);
  }

  private void close(Attempt attempt) {
    attempts.remove(attempt.task);
    attempt.close();
    waiting.wake(attempt.queue);
    dispatchSoon();
  }

  /** Saves and interrupts all attempts. The next runner continues their tasks. */
  void close() {
    for (Attempt attempt : List.copyOf(attempts.values())) {
      attempt.flush();
      close(attempt);
    }
  }
}
