package io.starling.tasks.run;

import io.starling.administration.TimeRange;
import io.starling.tasks.state.Fields;
import io.starling.tasks.state.Mandate;
import io.starling.tasks.state.Phase;
import io.starling.tasks.state.TaskState;
import java.util.List;

/**
 * The tasks that a list or a repair is about. An empty string matches every value.
 *
 * @param period when a finished task ended, or when an unfinished one was started
 * @param isUnread selects only failed tasks whose error no client has received
 */
public record Selection(
    String procedure, String state, String owner, TimeRange period, boolean isUnread) {

  /** Selects every task. */
  public static final Selection ALL = new Selection("", "", "", TimeRange.ALL, false);

  /** Returns this selection with the conditions that only operators can set. */
  public Selection within(TimeRange times, boolean onlyUnread) {
    return new Selection(procedure, state, owner, times, onlyUnread);
  }

  boolean includes(Mandate mandate) {
    return matches(procedure, mandate.procedure().text())
        && matches(owner, mandate.caller().authid());
  }

  boolean includes(TaskState task, Phase phase) {
    return includes(task.mandate())
        && matches(state, phase.label())
        && period.contains(phase.isFinal() ? task.updated() : task.createdMicros() / 1000)
        && (!isUnread || task.isUnreadFailure());
  }

  private static boolean matches(String wanted, String value) {
    return wanted.isEmpty() || wanted.equals(value);
  }

  List<?> toValues() {
    return List.of(procedure, state, owner, period.since(), period.until(), isUnread);
  }

  static Selection from(Fields in) {
    return new Selection(
        in.text(), in.text(), in.text(), new TimeRange(in.number(), in.number()), in.flag());
  }
}
