package io.starling.tasks.run;

import io.starling.tasks.state.Phase;
import io.starling.tasks.state.Slot;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies a remedy to one page of the selected tasks. It works in small steps, and waits for the
 * disks after each, so that its entries stay bounded and other requests get their turn.
 */
final class BulkRepair {

  private static final int PAGE_TASKS = 10_000;

  /** Well below the time for which a {@link Forwarder} waits. */
  private static final long PAGE_MILLIS = 2_000;

  private static final int STEP_TASKS = 256;
  private static final long STEP_BYTES = 256 << 10;

  private final Repairs repairs;
  private final RealmContext context;
  private final Request.Repair request;
  private final Consumer<Reply> then;
  private final List<Cursor> page;
  private final long deadline;

  /** The number of tasks for each reason. */
  private final Map<String, Long> skipped = new TreeMap<>();

  private int position;
  private long repaired;

  BulkRepair(Repairs repairs, Request.Repair request, Consumer<Reply> then) {
    this.repairs = repairs;
    this.context = repairs.context();
    this.request = request;
    this.then = then;
    long now = context.slowestNow();
    this.page =
        Cursor.page(
            context
                .table()
                .matching(request.selection()::includes)
                .filter(task -> isSelected(task, now)),
            request.remedy().order(),
            request.after(),
            PAGE_TASKS);
    this.deadline = context.machine().uptime() + PAGE_MILLIS;
  }

  static Reply result(
      Remedy remedy, long repaired, Map<String, Long> skipped, @Nullable Cursor last) {
    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    result.put(remedy.participle(), repaired);
    result.put("skipped", skipped);
    result.put("next", last == null ? null : last.redacted().text());
    return Reply.of(result);
  }

  /** Works until the page or its time ends, and then replies. */
  void advance() {
    if (position == page.size() && position < PAGE_TASKS) {
      finish(null);
    } else if (position == PAGE_TASKS || (position > 0 && context.machine().uptime() >= deadline)) {
      finish(page.get(position - 1));
    } else {
      int end = Math.min(page.size(), position + STEP_TASKS);
      repairs.replies().show(unseenOutcomes(end), Reply.NO_RUNNER, _ -> step(end));
    }
  }

  private List<TaskState> unseenOutcomes(int end) {
    return page.subList(position, end).stream()
        .flatMap(cursor -> Stream.ofNullable(findSelected(cursor)))
        .map(Task::state)
        .filter(TaskState::hasUnseenOutcome)
        .toList();
  }

  private void step(int end) {
    if (!repairs.replies().isServing().getAsBoolean()) {
      if (position == 0) {
        then.accept(Reply.NO_RUNNER);
      } else {
        finish(page.get(position - 1)); // The next runner continues from here.
      }
      return;
    }
    for (long bytes = 0; position < end && bytes < STEP_BYTES; position++) {
      Task task = findSelected(page.get(position));
      if (task != null) {
        if (task.state().hasUnseenOutcome()) {
          break; // It has ended during the wait.
        }
        bytes += request.remedy() == Remedy.RETRY ? task.sizeOf(Slot.INPUT) : 0;
        repair(task);
      }
    }
    advance();
  }

  private void repair(Task task) {
    try {
      repairs.apply(request.remedy(), task);
      repaired++;
    } catch (TaskRefusal refusal) {
      skipped.merge(refusal.reply.value().toString(), 1L, Long::sum);
    } catch (IOException _) {
      skipped.merge("the task's arguments cannot be read at the moment", 1L, Long::sum);
    }
  }

  /** Returns null for a task that has left the selection since the scan. */
  private @Nullable Task findSelected(Cursor cursor) {
    Task task = context.table().find(cursor.id());
    return task != null && isSelected(task, context.slowestNow()) ? task : null;
  }

  private boolean isSelected(Task task, long now) {
    Phase phase = repairs.dispatcher().phaseOf(task);
    return task.isKept(now)
        && request.remedy().takes(phase, request.selection())
        && request.selection().includes(task.state(), phase);
  }

  private void finish(@Nullable Cursor last) {
    repairs.replies().send(result(request.remedy(), repaired, skipped, last), then);
  }
}
