package io.starling.tasks.run;

import io.starling.tasks.log.TaskLog;
import io.starling.tasks.state.LogEntry.Floor;
import io.starling.tasks.state.Slot;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the start of the log. It notes where the log ends, appends the kept tasks again, and then
 * declares everything up to the noted end obsolete. Nothing else deletes a task. The copies get
 * their present {@link Retention}.
 */
final class Compactor {

  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

  private static final long STEP_BYTES = 256 << 10;
  private static final long GROWTH_MIN = 16 << 20;
  private static final long PAUSE_MILLIS = 5_000;
  private static final long FAILURE_PAUSE_MILLIS = 600_000;
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  /** A pass holds the ids of at most this fraction of a large table, and then scans it again. */
  private static final int BATCHES = 8;

  private static final int BATCH_MIN = 4_096;

  /** About the size of an entry without a part. */
  private static final int STATE_BYTES = 256;

  /** If the realm {@code isCrowded}, a pass also deletes the expired failures that are unread. */
  private record Pass(
      Floor end, Deque<UUID> batch, long foreignEntries, long gaps, boolean isCrowded) {}

  private final RealmContext context;
  private final TaskLog log;
  private final Retention retention;
  private final BooleanSupplier hasAllEntries;
  private long notBefore;
  private boolean isRunning;
  private int unreplicatedRound = Integer.MAX_VALUE;

  Compactor(RealmContext context, BooleanSupplier hasAllEntries) {
    this.context = context;
    this.log = context.log();
    this.retention = new Retention(context);
    this.hasAllEntries = hasAllEntries;
    this.notBefore = context.machine().uptime() + PAUSE_MILLIS;
  }

  /** Starts a pass if it would free enough, or if a retention has changed. */
  void consider(Census census, boolean isFull) {
    long idleMillis = context.machine().uptime() - notBefore;
    boolean hasNewRetention = !isRunning && retention.review(isFull);
    if (isRunning || idleMillis < 0 || !mayDelete()) {
      return;
    }
    boolean isWhole = context.machine().missingMembers() == 0;
    long gaps = log.coverage().gaps();
    boolean isWorthwhile =
        hasNewRetention
            || census.expiredShare() >= (isFull ? 1.0 / 32 : 1.0 / 4)
            || (census.expiredShare() > 0 && idleMillis > DAY_MILLIS)
            || log.bytesSinceFloor() > 2 * census.bytes() + GROWTH_MIN;
    // A missing member may have the entries of a gap.
    if (gaps > 0 ? isWhole : isWorthwhile) {
      isRunning = true;
      Floor end = new Floor(0, log.coverage().ends());
      boolean isCrowded = isFull || context.room().isCrowded();
      step(new Pass(end, new ArrayDeque<>(), log.foreignEntries(), gaps, isCrowded));
    }
  }

  /** Returns whether the table has a floor that the other nodes may lack. */
  boolean hasUnreplicatedFloor() {
    return context.table().floor().round() >= unreplicatedRound;
  }

  private boolean mayDelete() {
    return hasAllEntries.getAsBoolean() && !context.isMinority();
  }

  private void step(Pass pass) {
    if (!mayDelete() || log.foreignEntries() != pass.foreignEntries) {
      finish(PAUSE_MILLIS); // A task that was skipped may be needed now.
    } else if (!findTasksToCopy(pass)) {
      unreplicatedRound = context.table().highestRound() + 1;
      log.put(new Floor(unreplicatedRound, pass.end.numbers()));
      context.application().countLoss(TaskLosses.UNREADABLE, pass.gaps, null);
      log.afterCommit(() -> finish(PAUSE_MILLIS));
    } else {
      try {
        copySome(pass);
        log.afterCommit(() -> step(pass));
      } catch (IOException unreadable) {
        LOG.atWarn()
            .addKeyValue("realm", context.realm())
            .addKeyValue("error", FailureText.of(unreadable))
            .log("cannot delete expired tasks yet");
        finish(FAILURE_PAUSE_MILLIS);
      }
    }
  }

  /** Refills an empty batch. Returns false if no kept task needs the start of the log any more. */
  private boolean findTasksToCopy(Pass pass) {
    if (pass.batch.isEmpty()) {
      long now = context.slowestNow();
      Collection<Task> all = context.table().all();
      all.stream()
          .filter(task -> needsCopy(task, pass, now))
          .limit(Math.max(BATCH_MIN, all.size() / BATCHES + 1))
          .forEach(task -> pass.batch.add(task.state().id()));
    }
    return !pass.batch.isEmpty();
  }

  private boolean needsCopy(Task task, Pass pass, long now) {
    return task.isKept(now) && task.hasEntryBelow(pass.end) && !expiresWithFloor(task, pass, now);
  }

  /** A task whose input is above the floor would stay visible, so its expiry must be stored. */
  private boolean expiresWithFloor(Task task, Pass pass, long now) {
    TaskState state = retention.applyTo(task);
    return state.hasExpired(now)
        && (pass.isCrowded || now >= state.keptUntil())
        && pass.end.covers(Objects.requireNonNull(task.part(Slot.INPUT)).address());
  }

  private void copySome(Pass pass) throws IOException {
    long now = context.slowestNow();
    long copied = 0;
    while (copied < STEP_BYTES && !pass.batch.isEmpty()) {
      Task task = context.table().find(pass.batch.element());
      if (task != null && needsCopy(task, pass, now)) {
        copied += copyOneEntry(task, pass.end);
      } else {
        pass.batch.remove();
      }
    }
  }

  /** Returns the size of the entry. */
  private int copyOneEntry(Task task, Floor end) throws IOException {
    TaskState state = retention.applyTo(task);
    for (Task.Part part : task.parts()) {
      if (end.covers(part.address())) {
        log.put(state, part.slot(), log.read(part));
        return part.size();
      }
    }
    log.put(state);
    return STATE_BYTES;
  }

  private void finish(long pauseMillis) {
    isRunning = false;
    unreplicatedRound = Integer.MAX_VALUE;
    notBefore = context.machine().uptime() + pauseMillis;
  }
}
