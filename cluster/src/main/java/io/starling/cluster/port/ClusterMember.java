package io.starling.cluster.port;

import java.util.List;
import java.util.UUID;

/**
 * A node that belongs to the cluster, whether it runs or not.
 *
 * @param name for people
 * @param id made once and kept with the node's data
 * @param address where it is reached; empty while that is not known
 * @param self whether it is the node that was asked
 * @param up whether any node that can be reached has a link to it
 * @param replaced whether it is down, and a node with another data directory has taken its name
 * @param startedMillis when it started last, by its own clock, in milliseconds since 1970
 * @param missing the names of members that are up and that it has no link to
 */
public record ClusterMember(
    String name,
    UUID id,
    String address,
    boolean self,
    boolean up,
    boolean replaced,
    long startedMillis,
    List<String> missing) {

  /** Makes an immutable copy. */
  public ClusterMember {
    missing = List.copyOf(missing);
  }

  /** Returns the command that removes this member, with its id if its name is ambiguous. */
  public String forgetCommand(List<ClusterMember> all) {
    boolean isAmbiguous =
        all.stream().anyMatch(it -> !it.up && it.name.equals(name) && !it.id.equals(id));
    return "starling cluster forget " + (isAmbiguous ? id : name);
  }

  /** Returns this member as one that misses no link. */
  public ClusterMember withAllLinks() {
    return new ClusterMember(name, id, address, self, up, replaced, startedMillis, List.of());
  }

  /** Returns this member as one that is down. */
  public ClusterMember asDown(boolean isReplaced) {
    return new ClusterMember(name, id, address, self, false, isReplaced, startedMillis, List.of());
  }
}
