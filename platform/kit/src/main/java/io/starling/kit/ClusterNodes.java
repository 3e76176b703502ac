package io.starling.kit;

import io.starling.kit.assignment.LiveNodes;
import io.starling.kit.data.ClusterContact;
import io.starling.kit.data.ClusterIdentity;
import java.util.Set;
import java.util.function.Consumer;

/** The members of the cluster, as this node sees them. */
public interface ClusterNodes {

  /** Returns this node's name. */
  String nodeName();

  /** Returns the node's availability zone, or an empty string if it has none. */
  String zone();

  /** Returns the identity that marks external resources. It changes when an empty node joins. */
  ClusterIdentity identity();

  /**
   * Returns the live nodes that share the features' work, including this one. All nodes that can
   * reach it agree on them.
   */
  Set<String> nodes();

  /**
   * Returns the names of all members, whether they are up or down, including this node. It does not
   * block. Call it once the node has started.
   */
  Set<String> memberNames();

  /**
   * Returns the members that the cluster waits for: all {@link #memberNames}, except those that are
   * down and have handed their data over, or that the cluster has stopped waiting for. It does not
   * block.
   */
  Set<String> awaitedMembers();

  /**
   * Returns whether it is known that there is no other node to look for: this node is the only
   * member, {@code cluster.join} leads to no other, and none is expected to dial it. It does not
   * block.
   */
  default boolean isOnlyNode() {
    return false;
  }

  /** Returns whether any member is down, even one that the cluster no longer waits for. */
  boolean hasDownMember();

  /**
   * Returns whether this node is linked to all awaited members, and has the administrative changes
   * that each had when its link opened. It does not block.
   */
  boolean hasAllChanges();

  /** Returns whether a node that started empty has met its cluster. It does not block. */
  ClusterContact clusterContact();

  /**
   * Returns whether this node must not act as an owner now; see {@link
   * io.starling.kit.assignment.Fence}. An empty node is also fenced until it has joined its
   * cluster. It is cheap, so ask directly before each action.
   */
  boolean isFenced();

  /** Passes the live nodes to a follower, now and after each change. It must not block. */
  void followNodes(Consumer<LiveNodes> follower);

  /** Returns which members run an older version. */
  MemberVersions versions();
}
