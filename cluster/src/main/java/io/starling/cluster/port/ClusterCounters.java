package io.starling.cluster.port;

/** What a node has counted of its links, for metrics; to be read from any thread. */
public interface ClusterCounters {

  /** Returns a count since the node's start. */
  long get(ClusterCounter counter);

  /** Returns the links that work now. */
  int links();

  /** Returns the links that have connections. In a large cluster, idle links have none. */
  int connectedLinks();

  /**
   * Returns the links between other nodes that this one carries, since they cannot reach each
   * other.
   */
  int tunnels();

  /** Returns the members of the cluster that are up, this node included. */
  int membersUp();

  /** Returns the members of the cluster that are down. */
  int membersDown();

  /** Returns the changes that the member is missing which is missing most. */
  long behind();

  /** Returns the bytes that wait for the network now, of all links. */
  long queuedBytes();
}
