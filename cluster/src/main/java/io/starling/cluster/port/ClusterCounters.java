package io.starling.cluster.port;

/** The metrics of a node's links. Any thread can read them. */
public interface ClusterCounters {

  /** Returns a count since the node's start. */
  long get(ClusterCounter counter);

  /** Returns the number of links that are up. */
  int links();

  /** Returns the links that have connections. In a large cluster, idle links have none. */
  int connectedLinks();

  /** Returns the number of links that this node relays between other nodes. */
  int tunnels();

  /** Returns the members of the cluster that are up, this node included. */
  int membersUp();

  /** Returns the members of the cluster that are down. */
  int membersDown();

  /** Returns the largest number of changes that any member lacks. */
  long behind();

  /** Returns the bytes queued on all links. */
  long queuedBytes();
}
