package io.starling.tasks.run;

import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Phase;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Deletes the record of a revocation when no task can need it any more. */
final class RevocationCleanup {

  /** How long a task can be on its way to the runner while all members are reachable. */
  private static final long IN_FLIGHT_MILLIS = 60_000;

  private final RealmContext context;
  private final CatchUp catchUp;
  private @Nullable Consumer<Stream<Caller>> deletion;
  private long due;

  RevocationCleanup(RealmContext context, CatchUp catchUp) {
    this.context = context;
    this.catchUp = catchUp;
  }

  void everySecond() {
    long uptime = context.machine().uptime();
    if (context.machine().mayMemberReturn() || !catchUp.isComplete()) {
      deletion = null;
    } else if (deletion == null) {
      deletion = context.application().planDeletionOfRevocations();
      due = uptime + IN_FLIGHT_MILLIS;
    } else if (uptime >= due) {
      deletion.accept(callersOfRunnableTasks());
      deletion = null;
    }
  }

  /** Includes failed and canceled tasks, because an operator can retry them. */
  private Stream<Caller> callersOfRunnableTasks() {
    long now = context.slowestNow();
    return context.table().all().stream()
        .filter(task -> task.isKept(now) && task.state().phase() != Phase.COMPLETED)
        .map(task -> task.state().mandate().caller())
        .distinct();
  }
}
