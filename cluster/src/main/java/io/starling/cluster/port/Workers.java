package io.starling.cluster.port;

import java.util.Set;

/**
 * The nodes that are up and share work such as bridges and durable consumers.
 *
 * @param all their names, including this node's
 * @param leaving the names of the nodes that are shutting down
 * @param legacy the names of the nodes that speak protocol 4, which chooses owners differently
 */
public record Workers(Set<String> all, Set<String> leaving, Set<String> legacy) {

  /** Copies the sets. */
  public Workers {
    all = Set.copyOf(all);
    leaving = Set.copyOf(leaving);
    legacy = Set.copyOf(legacy);
  }
}
