package io.starling.tasks.run;

import io.starling.kit.attempt.AttemptRules;
import io.starling.kit.attempt.AttemptRules.Ruling;
import io.starling.kit.attempt.Tally;
import io.starling.kit.attempt.Verdict;
import io.starling.router.policy.TaskPolicy;
import io.starling.tasks.state.Fields;
import io.starling.tasks.state.Input;
import io.starling.tasks.state.Lineage;
import io.starling.tasks.state.Phase;
import io.starling.tasks.state.Slot;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call of a worker, and the output that it stores.
 *
 * <p>Items that arrive during a commit share the next entry. The latest items also stay in memory,
 * and are written again as one part that replaces their small parts. A long stream of words
 * therefore needs only a few addresses in the table.
 */
final class Attempt {

  /** The bytes charged for an item in addition to its size. */
  static final int ITEM_OVERHEAD = 32;

  private static final int PART_BYTES = 32 << 10;
  private static final int SMALL_PARTS_MAX = 32;

  final Task task;
  final TaskPolicy policy;
  final ProcedureQueue queue;
  final long turn;

  private final RealmContext context;
  private final Tally tally;
  private final long run;
  private final long memory;
  private final List<byte[]> tail = new ArrayList<>();

  /** The state that this attempt has stored last. */
  private TaskState state;

  private Lineage inherited = Lineage.EMPTY;
  private @Nullable List<?> unsavedCheckpoint;
  private @Nullable Runnable interrupt;
  private long heardAt;
  private long outputBytes;
  private long tailBytes;
  private int count;
  private int savedCount;
  private int smallParts;
  private int inheritedCheckpointHash;
  private boolean hasNewCheckpoint;
  private boolean isAccepted;
  private boolean isSaveDue;
  private boolean isClosed;

  /** Takes the next task of a queue, for which {@code memory} was charged. */
  Attempt(
      RealmContext context,
      Task task,
      TaskState reserved,
      Tally tally,
      TaskPolicy policy,
      ProcedureQueue queue,
      long memory) {
    this.context = context;
    this.task = task;
    this.state = reserved;
    this.policy = policy;
    this.queue = queue;
    this.tally = tally;
    this.turn = queue.offer(context.machine().uptime());
    this.memory = memory;
    this.run = context.random().nextLong(1, Long.MAX_VALUE);
  }

  /** Calls the worker, with the latest checkpoint whose output is complete. */
  void invoke(Consumer<Signal> signals) throws IOException {
    Input input = Input.from(new Fields(context.log().read(task.part(Slot.INPUT))));
    byte[] checkpoint = null;
    if (task.part(Slot.CHECKPOINT) != null) {
      Fields saved = new Fields(context.log().read(task.part(Slot.CHECKPOINT)));
      byte[] value = saved.bytes();
      Lineage covered = Lineage.from(saved.nested());
      if (isStored(covered)) {
        checkpoint = value;
        inherited = covered;
      }
    }
    inheritedCheckpointHash = Arrays.hashCode(checkpoint);
    count = inherited.count();
    savedCount = count;
    heardAt = context.machine().uptime();
    interrupt =
        context
            .application()
            .invoke(new Application.Assignment(state, policy, input, checkpoint), signals);
  }

  private boolean isStored(Lineage output) {
    int index = 0;
    while (index < output.count()) {
      Task.Part part = task.partOf(output, index);
      if (part == null) {
        return false;
      }
      index = Math.min(part.slot().end(), output.segmentOf(index).end());
    }
    return true;
  }

  /** Applies the policy to this attempt's failure. */
  Ruling judge(Verdict verdict) {
    boolean retriesSuspects = policy.attempts() > 1; // One attempt means: do not repeat it.
    return new AttemptRules(
            policy.attempts(), policy.backoff(), policy.retriesErrors(), retriesSuspects)
        .judge(
            hasNewCheckpoint ? tally.afterProgress() : tally,
            verdict,
            queue.isAlone(task),
            context.random());
  }

  TaskState state() {
    return state;
  }

  boolean isClosed() {
    return isClosed;
  }

  long outputBytes() {
    return outputBytes;
  }

  /** Returns how many milliseconds the worker has been silent; 0 before it is called. */
  long silence() {
    return interrupt == null ? 0 : context.machine().uptime() - heardAt;
  }

  /** Notes that a worker has the call, which replaces the output after the checkpoint. */
  void accept() {
    if (!isAccepted) {
      isAccepted = true;
      queue.accepted();
      saveSoon();
    }
  }

  void add(Signal.Progress progress) {
    heardAt = context.machine().uptime();
    byte[] item = progress.item();
    boolean isTailFull = false;
    if (item != null) {
      int size = item.length + ITEM_OVERHEAD;
      tail.add(item);
      count++;
      outputBytes += size;
      isTailFull = tailBytes + size >= PART_BYTES || !context.room().attempts.keep(size);
      tailBytes += isTailFull ? 0 : size;
    }
    if (progress.checkpoint() != null) {
      hasNewCheckpoint = Arrays.hashCode(progress.checkpoint()) != inheritedCheckpointHash;
      unsavedCheckpoint = List.of(progress.checkpoint(), output().toValues());
    }
    if (isTailFull) {
      saveOutput(true);
      tail.clear();
      context.room().attempts.letGo(tailBytes);
      tailBytes = 0;
      smallParts = 0;
    }
    saveSoon();
  }

  private Lineage output() {
    return inherited.continued(run, count);
  }

  private void saveSoon() {
    if (!isSaveDue) {
      isSaveDue = true;
      context.log().afterCommit(this::save);
    }
  }

  private void save() {
    isSaveDue = false;
    if (!isClosed) {
      saveOutput(smallParts >= SMALL_PARTS_MAX);
      if (state.phase() != Phase.RUNNING) {
        put(Slot.NONE, List.of());
      }
    }
  }

  private void saveOutput(boolean mergesTail) {
    if (count > savedCount || (mergesTail && smallParts > 1)) {
      int items = mergesTail ? tail.size() : count - savedCount;
      put(new Slot(run, count - items, count), tail.subList(tail.size() - items, tail.size()));
      savedCount = count;
      smallParts = mergesTail ? 1 : smallParts + 1;
    }
    if (unsavedCheckpoint != null) {
      put(Slot.CHECKPOINT, unsavedCheckpoint);
      unsavedCheckpoint = null;
    }
  }

  private void put(Slot slot, List<?> body) {
    state = state.running(output(), context.now());
    context.log().put(state, slot, body);
  }

  /** Stores all output, and makes it the task's even if another node has written since. */
  void flush() {
    if (isAccepted) {
      saveOutput(true);
      if (!task.state().output().equals(output())) {
        put(Slot.NONE, List.of());
      }
    }
  }

  /** Interrupts the worker if it still has the call. Later signals must be ignored. */
  void close() {
    isClosed = true;
    queue.ended(task, isAccepted);
    context.room().endAttempt(memory + tailBytes);
    if (interrupt != null) {
      interrupt.run();
    }
  }
}
