package io.starling.kit.member;

import io.starling.kit.ClusterNodes;
import java.util.Set;

/**
 * Which members are missing among a feature's {@link Peers}. A node of a version without the
 * feature is not missing while it is linked.
 *
 * <p>Threads: safe for all; never blocks.
 */
public record Attendance(ClusterNodes cluster, Peers peers) {

  /** Counts the {@linkplain ClusterNodes#awaitedMembers awaited members} that are not peers. */
  public int missing() {
    return countAbsent(cluster.awaitedMembers());
  }

  /** Returns whether any member is not a peer, even one that is no longer awaited. */
  public boolean mayMemberReturn() {
    return countAbsent(cluster.memberNames()) > 0;
  }

  /** Returns whether a node is up, and about to become a peer. */
  public boolean expectsPeer() {
    return countAbsent(cluster.nodes()) > 0;
  }

  private int countAbsent(Set<String> names) {
    Set<String> absent = peers.missingOf(names);
    absent.remove(cluster.nodeName());
    return absent.size();
  }
}
