package io.starling.tasks.run;

import io.starling.tasks.run.Request.Detail;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Fields;
import io.starling.tasks.state.Input;
import io.starling.tasks.state.Lineage;
import io.starling.tasks.state.Mandate;
import io.starling.tasks.state.Phase;
import io.starling.tasks.state.Slot;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds one reply in the form that clients see. */
final class TaskViews {

  private static final int SMALL_BYTES = 8 << 10;
  private static final int PAGE_BYTES = 64 << 10;

  private final RealmContext context;
  private final Dispatcher dispatcher;
  private final boolean mayBeLarge;
  private final List<TaskState> unseen = new ArrayList<>();
  private long bytes;

  TaskViews(RealmContext context, Dispatcher dispatcher, boolean mayBeLarge) {
    this.context = context;
    this.dispatcher = dispatcher;
    this.mayBeLarge = mayBeLarge;
  }

  /** Returns the outcomes that this reply is the first to show. */
  List<TaskState> unseen() {
    return unseen;
  }

  /** Returns a task without its payloads. */
  Map<String, Object> summary(Task task) {
    return summary(task, false);
  }

  /** With {@code showsOutput}, it includes the message of the last error. */
  private Map<String, Object> summary(Task task, boolean showsOutput) {
    TaskState state = task.state();
    if (state.hasUnseenOutcome()) {
      unseen.add(state);
    }
    Phase phase = dispatcher.phaseOf(task);
    Map<String, Object> view = new LinkedHashMap<>();
    view.put("id", TaskIds.text(state.id()));
    view.put("procedure", task.procedure().text());
    view.put("owner", state.mandate().caller().authid());
    view.put("state", phase.label());
    view.put("attempt", (long) dispatcher.attemptOf(task));
    view.put("created", time(state.createdMicros() / 1000));
    view.put("updated", time(state.updated()));
    view.put("expires", time(state.keptUntil()));
    view.put("output_count", (long) state.output().count());
    if (state.due() > context.now()) {
      view.put("due", time(state.due()));
    }
    if (phase == Phase.WAITING) {
      Obstacle obstacle = dispatcher.obstacleOf(state);
      view.put("waiting", Map.of("reason", obstacle.label(), "message", obstacle.message));
    }
    boolean showsError = !phase.isFinal() || phase == Phase.FAILED;
    LastError error = showsError ? LastError.of(task, context.log()) : null;
    if (error != null) {
      view.put("last_error", error.view(showsOutput));
    }
    if (task.hasConflict()) {
      view.put("conflict", true);
    }
    return view;
  }

  private static String time(long millis) {
    return Instant.ofEpochMilli(millis).toString();
  }

  private boolean mayReadOutput(Caller caller, Task task) {
    return !caller.equals(Caller.OBSERVER)
        && context.application().mayReadOutput(caller, task.state().mandate());
  }

  Map<String, Object> details(Task task, Request.Get get) throws IOException {
    return details(
        task, get.detail(), get.detail() != Detail.ERROR_URI && mayReadOutput(get.caller(), task));
  }

  private Map<String, Object> details(Task task, Detail detail, boolean showsOutput)
      throws IOException {
    Map<String, Object> view = summary(task, showsOutput);
    Phase phase = task.state().phase();
    if (detail == Detail.INPUT_AND_OUTCOME) {
      view.put("input", payload(Input.from(new Fields(read(task.part(Slot.INPUT)))).payload()));
    }
    if (phase.isFinal()) {
      Fields outcome = new Fields(read(task.part(task.state().outcomeSlot())));
      String error = outcome.text();
      Map<String, Object> shown = new LinkedHashMap<>();
      if (!error.isEmpty()) {
        shown.put("uri", error);
      }
      if (detail != Detail.ERROR_URI) {
        shown.putAll(payload(outcome.bytes()));
      }
      if (!shown.isEmpty()) {
        view.put(error.isEmpty() ? "result" : "error", shown);
      }
    }
    return view;
  }

  /** Returns whether a follower at a position has seen everything, and more can follow. */
  boolean isCurrent(Task task, String after) {
    return task.isUnfinished() && after.equals(position(task, task.state().output()));
  }

  private String position(Task task, Lineage seen) {
    Phase phase = dispatcher.phaseOf(task);
    String state =
        phase == Phase.WAITING ? dispatcher.obstacleOf(task.state()).name() : phase.name();
    return Position.of(Objects.hash(state, dispatcher.attemptOf(task)), seen).text();
  }

  Map<String, Object> page(Task task, String after) throws IOException {
    Lineage output = task.state().output();
    int offset = after.isEmpty() ? 0 : output.sharedWith(Position.parse(after).segments());
    List<Object> items = new ArrayList<>();
    int index = offset;
    while (index < output.count() && bytes < PAGE_BYTES) {
      Task.Part part = task.partOf(output, index);
      List<?> stored = read(part);
      Slot slot = Objects.requireNonNull(part).slot();
      for (int end = Math.min(slot.end(), output.segmentOf(index).end()); index < end; index++) {
        items.add(payload((byte[]) stored.get(index - slot.first())));
      }
    }
    boolean isDone = task.state().phase().isFinal() && index == output.count();
    Map<String, Object> page = new LinkedHashMap<>();
    page.put("offset", (long) offset);
    page.put("output", items);
    page.put("position", position(task, output.prefix(index)));
    page.put("done", isDone);
    page.put("task", isDone ? details(task, Detail.OUTCOME, true) : summary(task, true));
    return page;
  }

  Map<String, @Nullable Object> list(Request.Search search) {
    if (!mayBeLarge) { // A list scans the table, so it always takes a turn.
      throw new TaskRefusal(Reply.TOO_LARGE);
    }
    int limit = search.limit();
    List<Cursor> found =
        Cursor.page(listed(search), Cursor.NEWEST_FIRST, search.after(), limit + 1);
    return listPage(
        found.stream()
            .limit(limit)
            .map(cursor -> Objects.requireNonNull(context.table().find(cursor.id())))
            .map(task -> summary(task, mayReadOutput(search.caller(), task)))
            .toList(),
        found.size() > limit ? found.get(limit - 1) : null);
  }

  static Map<String, @Nullable Object> listPage(List<?> tasks, @Nullable Cursor last) {
    Map<String, @Nullable Object> page = new LinkedHashMap<>();
    page.put("tasks", tasks);
    page.put("next", last == null ? null : last.text());
    return page;
  }

  private Stream<Task> listed(Request.Search search) {
    long now = context.slowestNow();
    IdentityHashMap<Mandate, Boolean> decisions = new IdentityHashMap<>();
    Function<Mandate, Boolean> decide =
        mandate ->
            search.selection().includes(mandate)
                && context.application().mayList(search.caller(), mandate);
    return context
        .table()
        .matching(mandate -> decisions.computeIfAbsent(mandate, decide))
        .filter(
            task ->
                task.isKept(now)
                    && search.selection().includes(task.state(), dispatcher.phaseOf(task)));
  }

  private List<?> read(Task.@Nullable Part part) throws IOException {
    if (part != null && part.size() > PAGE_BYTES && !mayBeLarge) {
      throw new TaskRefusal(Reply.TOO_LARGE);
    }
    return context.log().read(part);
  }

  private Map<String, Object> payload(byte[] packed) {
    bytes += (long) packed.length + Attempt.ITEM_OVERHEAD;
    if (bytes > SMALL_BYTES && !mayBeLarge) {
      throw new TaskRefusal(Reply.TOO_LARGE);
    }
    return Map.of(Reply.PAYLOAD, packed);
  }
}
