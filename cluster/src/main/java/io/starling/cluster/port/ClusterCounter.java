package io.starling.cluster.port;

/** What a node counts of its links to others; {@code docs/metrics.md} says what each means. */
public enum ClusterCounter {
  /** Links that were established. */
  LINKS_OPENED,
  /** Links that ended, whatever the reason. */
  LINKS_CLOSED,
  /** Events sent to other nodes, once for each of them. */
  EVENTS_SENT,
  /** Events that came from other nodes. */
  EVENTS_RECEIVED,
  /** Events that were under way, in either direction, when a link broke. */
  EVENTS_LOST,
  /** Calls offered to callees of other nodes. */
  CALLS_SENT,
  /** Calls that other nodes offered to callees of this one. */
  CALLS_RECEIVED,
  /** Messages that were not sent because too much waited for the network. */
  DROPPED,
  /** Bytes sent to other nodes, before encryption. */
  BYTES_SENT,
  /** Bytes that came from other nodes, after decryption. */
  BYTES_RECEIVED,
  /** Changes of realms, users and rights sent to other nodes, once for each of them. */
  CHANGES_SENT,
  /** Bytes sent to other nodes to keep realms, users and rights the same. */
  REPLICATION_BYTES_SENT,
  /** Links between other nodes that this one did not carry because it carries too many. */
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
  /** Connections refused because there is no version of the protocol that both speak. */
  REFUSED_VERSION,
  /** Connections refused because two nodes have one id or one name. */
  REFUSED_IDENTITY,
  /** Connections refused because the other end is no node, broke the protocol or was too slow. */
  REFUSED_FOREIGN
}
