package io.starling.kit.job;

import io.starling.kit.report.Status;
import io.starling.security.token.SecretStore;
import java.util.List;
import java.util.Map;

/** The running work of one document, on the node that owns it. */
public interface Job {

  /** Begins to stop, and returns at once. */
  void stop();

  /** Waits until the job has stopped, for a few seconds at most. */
  void awaitEnd();

  /** Does periodic work, about once per second. It must not block. */
  default void tick() {}

  /** Returns the state of each of the job's subjects, for {@link JobRunner#statuses}. */
  default List<Status> statuses() {
    return List.of();
  }

  /** Returns the progress from which the next job continues, on any node. */
  default Map<String, String> checkpoint() {
    return Map.of();
  }

  /** Returns further state that has changed. It is saved together with the checkpoint. */
  default List<SecretStore.Entry> unsaved() {
    return List.of();
  }

  /**
   * Returns whether the store has replaced the state that {@link #unsaved} writes with another
   * node's. The job then saves nothing more, and is restarted. It must not block.
   */
  default boolean isSuperseded() {
    return false;
  }
}
