package io.starling.kit.log;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Tracks which nodes have yet to learn that a sequence has entries. Any message from the origin
 * tells them; see {@link KnownWriters}. A node that is linked later gets a question anyway.
 *
 * <p>Threads: guarded by its {@link Replicator}.
 */
final class FirstEntryNotice {

  private final Set<ReplicaProgress> unsent = new HashSet<>();
  private final Set<ReplicaProgress> unanswered = new HashSet<>();
  private boolean hasStarted;

  /** Takes the reachable nodes of a sequence that has entries. Only the first call counts. */
  void start(Collection<ReplicaProgress> nodes) {
    if (!hasStarted) {
      hasStarted = true;
      unsent.addAll(nodes);
    }
  }

  boolean isDue(ReplicaProgress node) {
    return unsent.contains(node);
  }

  void sending(ReplicaProgress node) {
    if (unsent.remove(node)) {
      unanswered.add(node);
    }
  }

  /** A refusal or a timeout counts too, so that one node cannot block the log. */
  void answered(ReplicaProgress node) {
    unanswered.remove(node);
  }

  /** Stops waiting for the nodes that are no longer reachable. */
  void retain(Collection<ReplicaProgress> nodes) {
    unsent.retainAll(nodes);
    unanswered.retainAll(nodes);
  }

  boolean isComplete() {
    return hasStarted && unsent.isEmpty() && unanswered.isEmpty();
  }
}
