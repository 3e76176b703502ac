package io.starling.cluster.port;

import java.util.Set;

/**
 * The nodes that are up and share work such as bridges and durable consumers.
 *
 * @param all their names, including this node's
 * @param leaving the names of the nodes that are shutting down
 * @param full the names of the nodes whose disks have no room
 */
public record Workers(Set<String> all, Set<String> leaving, Set<String> full) {

  public Workers {
    all = Set.copyOf(all);
    leaving = Set.copyOf(leaving);
    full = Set.copyOf(full);
  }
}
