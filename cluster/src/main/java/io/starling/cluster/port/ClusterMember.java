package io.starling.cluster.port;

import java.util.List;
import java.util.UUID;

/**
 * A node that belongs to the cluster, whether up or down.
 *
 * @param name its display name
 * @param id generated once and stored with the node's data
 * @param address its cluster address; empty while unknown
 * @param self whether it is this node
 * @param up whether any reachable node has a link to it
 * @param replaced whether it is down, and a node with another data directory has taken its name
 * @param startedMillis its latest start, by its own clock, in milliseconds since 1970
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

  public ClusterMember {
    missing = List.copyOf(missing);
  }

  /** Returns the command that removes this member, with its id if its name is ambiguous. */
  public String forgetCommand(List<ClusterMember> all) {
    boolean isAmbiguous =
        all.stream().anyMatch(it -> !it.up && it.name.equals(name) && !it.id.equals(id));
    return "starling cluster forget " + (isAmbiguous ? id : name);
  }

  /** Returns a copy without missing links. */
  public ClusterMember withAllLinks() {
    return new ClusterMember(name, id, address, self, up, replaced, startedMillis, List.of());
  }

  /** Returns a copy that is down. */
  public ClusterMember asDown(boolean isReplaced) {
    return new ClusterMember(name, id, address, self, false, isReplaced, startedMillis, List.of());
  }
}
