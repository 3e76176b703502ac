package io.starling.tasks.run;

import io.starling.kit.attempt.Suspicion;
import io.starling.kit.attempt.Tally;
import io.starling.tasks.log.TaskLog;
import io.starling.tasks.state.Fields;
import io.starling.tasks.state.Slot;
import io.starling.tasks.state.Task;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a task's latest attempt has failed. It stays on disk, with the attempts that do not count.
 *
 * @param message can quote payloads, so it needs the same permission as the task's output
 */
record LastError(String uri, String message, Tally tally) {

  /** Returns null if there is none, or if it is unreadable. A task can run without it. */
  static @Nullable LastError of(Task task, TaskLog log) {
    Task.Part part = task.part(Slot.LAST_ERROR);
    if (part == null) {
      return null;
    }
    try {
      Fields in = new Fields(log.read(part));
      return new LastError(
          in.text(),
          in.text(),
          new Tally(task.state().failures(), in.count(), in.count(), readSuspicion(in)));
    } catch (IOException _) {
      return null;
    }
  }

  /** A stored error can have only the flag. */
  private static Suspicion readSuspicion(Fields in) {
    Suspicion flagged = in.flag() ? Suspicion.WEAK : Suspicion.NONE;
    return in.hasNext() ? Suspicion.of(in.count()) : flagged;
  }

  static Tally tallyOf(Task task, TaskLog log) {
    LastError last = of(task, log);
    return last == null ? new Tally(task.state().failures(), 0, 0, Suspicion.NONE) : last.tally;
  }

  List<?> toValues() {
    return List.of(
        uri,
        message,
        tally.crashes(),
        tally.departures(),
        tally.isSuspect(),
        tally.suspicion().code());
  }

  String text() {
    return message.isEmpty() ? uri : uri + ": " + message;
  }

  Map<String, String> view(boolean showsMessage) {
    return showsMessage && !message.isEmpty()
        ? Map.of("uri", uri, "message", message)
        : Map.of("uri", uri);
  }
}
