package io.starling.cluster.port;

/** Receives membership changes on the cluster's thread, which it must not block. */
public interface MemberListener {

  enum Change {
    /** The member is reachable. */
    UP,
    /** No node can reach the member. */
    DOWN,
    /** The member has left the cluster, or was removed. */
    GONE
  }

  /**
   * Called when a member has changed.
   *
   * @param isForAll whether this node notifies the clients. Only one of the connected nodes does
   */
  void changed(Change change, ClusterMember member, boolean isForAll);

  /**
   * Called when a link comes up, before the other node receives any state over it.
   *
   * @param protocol the highest version of the cluster protocol that the other node speaks
   */
  default void linked(String node, int protocol) {}

  /** Called when the nodes that share work have changed. */
  default void workersChanged(Workers workers) {}

  /** Called when a link begins or ends, and at every heartbeat interval. */
  default void contactChecked(Contact contact) {}

  /**
   * Called when this node cannot stay in the cluster, and must stop.
   *
   * @param reason for the operator
   * @param isRequested whether an operator has asked this node to leave
   */
  void excluded(String reason, boolean isRequested);
}
