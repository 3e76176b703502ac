package io.starling.router.port;

import java.util.stream.Stream;

/**
 * What a node can do, with the first cluster protocol version that has it. Nodes exchange only
 * their versions, so a released number must never change. Other code asks for a capability, and
 * compares no versions.
 */
public enum Capability {
  /** Stores the retained events of other nodes. */
  RETAINED_EVENTS(2),
  /** Guards the sessions of another node, and publishes their testaments if it is lost. */
  SESSION_GUARDS(2),
  /** Lets a client resume its session through another node. */
  SESSION_RELAYS(2),
  /** Is offered copies of durable histories. */
  HISTORY_COPIES(2),
  /** Reports when its subscribers have kept up with an event. */
  SLOW_SUBSCRIBERS(3),
  /** Carries the links of other nodes. */
  RELAYED_LINKS(4),
  /** Takes its share of the bridges and durable consumers. */
  SHARED_WORK(4),
  /** Balances that work, and hands it over with claims. */
  BALANCED_WORK(5),
  /** Distinguishes a history from a deleted one of the same name. */
  HISTORY_GENERATIONS(5),
  /** Uses {@link ClusterNames} for realms. */
  REALM_INCARNATIONS(5),
  /** Exchanges replacements for damaged events. */
  EVENT_REPLACEMENTS(5),
  /** Has {@link SessionPeers}. */
  CLIENT_SESSIONS(5),
  /** Reads routes that are MQTT topic filters. */
  TOPIC_FILTERS(5),
  /** Reads testaments in every format, and not only in CBOR. */
  TESTAMENT_FORMATS(5),
  /** Confirms on request that it has installed the routes. */
  ROUTE_CONFIRMATIONS(5),
  /** Replies to heartbeats, and reports overdue nodes. */
  SUSPECT_REPORTS(5),
  /** Closes and reopens the connections of idle links. */
  IDLE_LINKS(5),
  /** Keeps login cookies from applications. */
  PRIVATE_LOGIN_COOKIES(6),
  /** Has wide MQTT subscriptions and {@code drop-oldest}. */
  MQTT_QUEUE_OPTIONS(6),
  /** Reads compressed frames on data connections. */
  COMPRESSION(7),
  /** Orders retained events by their revisions, and confirms them. */
  REVISIONS(8),
  /** Stores and runs tasks. */
  TASKS(8),
  /** Runs PostgreSQL outboxes. */
  POSTGRES_OUTBOXES(8),
  /** Deletes and holds tasks, and repairs many at once. */
  TASK_REPAIRS(9),
  /** Keeps the task keys of different HTTP endpoints apart. */
  TASK_KEY_SCOPES(9),
  /** Reports which deduplication ids its histories have. */
  STORED_IDS(9),
  /** Pushes its committed durable events on request. */
  PUSHED_EVENTS(9),
  /** Applies a realm's {@code compatibility: bondy}. */
  BONDY_REALMS(9),
  /** Expects events that exclude sessions in durable histories. */
  DURABLE_EXCLUSIONS(10),
  /** Applies the last member record of a stopping node when their link has ended. */
  LAST_RECORDS(10),
  /** Runs the rules of the MQTT bridge. */
  MQTT_BRIDGES(11),
  /** Sends a digest or a list of its routes on request. */
  ROUTE_CHECKS(11);

  /** The highest version that this program speaks. */
  public static final int CURRENT_PROTOCOL =
      Stream.of(values()).mapToInt(capability -> capability.since).max().orElseThrow();

  private final int since;

  Capability(int since) {
    this.since = since;
  }

  /** Returns whether a node with this highest protocol version has the capability. */
  public boolean isIn(int protocol) {
    return protocol >= since;
  }
}
