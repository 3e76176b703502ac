package io.starling.cluster.port;

/** The counters of a node's links; {@code docs/metrics.md} describes each. */
public enum ClusterCounter {
  /** Links that were established. */
  LINKS_OPENED,
  /** Links that ended, whatever the reason. */
  LINKS_CLOSED,
  /** Events sent to other nodes, once for each of them. */
  EVENTS_SENT,
  /** Events that came from other nodes. */
  EVENTS_RECEIVED,
  /** Events that were in flight, in either direction, when a link broke. */
  EVENTS_LOST,
  /** Calls offered to callees of other nodes. */
  CALLS_SENT,
  /** Calls that other nodes offered to callees of this one. */
  CALLS_RECEIVED,
  /** Messages dropped because a link's queue was full. */
  DROPPED,
  /** Bytes sent to other nodes, before encryption. */
  BYTES_SENT,
  /** Bytes that came from other nodes, after decryption. */
  BYTES_RECEIVED,
  /** Store changes sent to other nodes, once for each of them. */
  CHANGES_SENT,
  /** Bytes sent for store replication. */
  REPLICATION_BYTES_SENT,
  /** Links that this node refused to relay because it was at its limit. */
  TUNNELS_REFUSED,
  /** Control messages that this node could not forward. Their senders repeat them. */
  PARCELS_DROPPED,
  /** Completed comparisons of one node's routes with this node's tables. */
  ROUTE_CHECKS,
  /** Missing or stale routes that such a comparison has corrected. */
  ROUTES_REPAIRED,
  /** Connections refused because the other end does not know the secret. */
  REFUSED_SECRET,
  /** Connections refused because TLS failed or the other end's certificate is not trusted. */
  REFUSED_TLS,
  /** Connections refused because the other end belongs to another cluster. */
  REFUSED_CLUSTER,
  /** Connections refused for lack of a common protocol version. */
  REFUSED_VERSION,
  /** Connections refused because of a duplicate node id or name. */
  REFUSED_IDENTITY,
  /** Connections refused because the peer is not a node, broke the protocol or was too slow. */
  REFUSED_FOREIGN
}
