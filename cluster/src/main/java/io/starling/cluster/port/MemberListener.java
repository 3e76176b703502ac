package io.starling.cluster.port;

/** Is told what becomes of the members, on the cluster's thread, which it must not keep. */
public interface MemberListener {

  /** What can become of a member. */
  enum Change {
    /** It can be reached. */
    UP,
    /** Nobody can reach it. */
    DOWN,
    /** It has left the cluster, or was forgotten. */
    GONE
  }

  /**
   * Called when a member has changed.
   *
   * @param isForAll whether it is this node that tells clients: of the nodes that reach each other
   *     one does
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
   * Called when this node cannot stay in the cluster, and has to stop.
   *
   * @param reason for people
   * @param isRequested whether an operator has asked this node to leave
   */
  void excluded(String reason, boolean isRequested);
}
