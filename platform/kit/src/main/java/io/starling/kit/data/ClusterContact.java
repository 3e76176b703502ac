package io.starling.kit.data;

/** Whether a node can know the subscriptions that its cluster has stored. */
public enum ClusterContact {
  /** The node has its own data, has met its cluster, or has no other node to meet. */
  SETTLED,
  /** The node started empty, and may be cut off from a cluster that has data. */
  POSSIBLE
}
