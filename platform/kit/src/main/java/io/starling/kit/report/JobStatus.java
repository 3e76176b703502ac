package io.starling.kit.report;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields that every job's row has in a {@code status} procedure. They cover the whole cluster.
 *
 * @param pending the messages that wait; null if they cannot be counted now
 * @param lost the messages that were lost or refused; null if they cannot be counted now
 * @param problem why the job makes no progress, without secrets; null if there is no known reason
 */
public record JobStatus(
    String state, @Nullable Long pending, @Nullable Long lost, @Nullable String problem) {

  /** The shape of these fields in a status row. */
  public static final String SHAPE =
      "JobStatus {state: string, pending: integer | null, lost: integer, problem: string | null}";

  /** Returns the fields of a job whose state on one node is that of the cluster. */
  public static JobStatus of(Status status, @Nullable Long pending, @Nullable Long lost) {
    boolean isBlocked = status.state() == Status.State.BLOCKED;
    return new JobStatus(status.state().label(), pending, lost, isBlocked ? status.detail() : null);
  }

  /** Returns the fields of a job whose document this node cannot read. */
  public static JobStatus unreadable(String problem) {
    return new JobStatus(Status.State.BLOCKED.label(), null, null, problem);
  }

  /**
   * Completes a row that was put together from the nodes' reports. A report lacks fields if its
   * node is still starting the job.
   *
   * @param backlog the row's field that counts the waiting messages
   */
  public static void complete(Map<String, @Nullable Object> row, String backlog, long lost) {
    Long pending = row.get(backlog) instanceof Number count ? count.longValue() : null;
    new JobStatus("unknown", pending, lost, null).addTo(row);
  }

  /** Returns the state of a job that runs on every node, from the nodes' rows. */
  public static Optional<String> combinedState(Collection<? extends Map<?, ?>> rows) {
    return Stream.of(
            Status.State.PAUSED, Status.State.BLOCKED, Status.State.FLOWING, Status.State.IDLE)
        .map(Status.State::label)
        .filter(state -> rows.stream().anyMatch(row -> state.equals(row.get("state"))))
        .findFirst();
  }

  /** Adds the fields for which a row has no value yet, and returns the row. */
  public Map<String, @Nullable Object> addTo(Map<String, @Nullable Object> row) {
    row.putIfAbsent("state", state);
    row.putIfAbsent("pending", pending);
    row.putIfAbsent("lost", lost);
    row.putIfAbsent("problem", problem);
    return row;
  }
}
