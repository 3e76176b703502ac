package io.starling.distribution.node;

import io.starling.cluster.port.ClusterCounter;
import io.starling.router.port.Counter;
import io.starling.store.StoreCounter;
import io.starling.transport.metrics.TransportCounter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What counters are called for Prometheus; {@code docs/metrics.md} says what each means. A counter
 * that is new in the router or the transport does not compile before it has a name here.
 *
 * <p>Micrometer's form is used: {@code starling.calls} is exposed as {@code starling_calls_total}.
 *
 * @param name the name
 * @param label the key of the label, or null when there is none
 * @param value the label's value
 */
record MetricNames(String name, @Nullable String label, String value) {
  static final String ALARM = "starling.alarm";
  static final String BUILD = "starling.build";
  static final String SESSIONS = "starling.sessions";
  static final String CONNECTIONS = "starling.connections";
  static final String UNFINISHED_BYTES = "starling.unfinished.bytes";
  static final String OUTBOUND_BYTES = "starling.outbound.bytes";
  static final String MEMORY_SHORTAGE = "starling.memory.shortage";
  static final String CLOCK_JUMPS = "starling.clock.jumps";
  static final String ROUTING_BYTES = "starling.routing.bytes";
  static final String REGISTRATIONS = "starling.registrations";
  static final String SUBSCRIPTIONS = "starling.subscriptions";
  static final String METHOD = "method";
  static final String RETAINED_EVENTS = "starling.retained.events";
  static final String RETAINED_BYTES = "starling.retained.bytes";
  static final String HISTORY_EVENTS = "starling.history.events";
  static final String HISTORY_BYTES = "starling.history.bytes";
  static final String DETACHED_SESSIONS = "starling.sessions.detached";
  static final String DETACHED_BYTES = "starling.sessions.detached.bytes";

  static final String CALL_ERRORS = "starling.call.errors";
  static final String LIMITS_REACHED = "starling.limits.reached";

  static final String LOGINS = "starling.logins";
  static final String LOGINS_REFUSED = "starling.logins.refused";
  static final String LOGINS_WAITING = "starling.logins.waiting";
  static final String LOGINS_WAITING_FOR_SIGNATURES = "starling.logins.waiting.for.signatures";
  static final String LOGINS_WAITING_FOR_PROCEDURES = "starling.logins.waiting.for.procedures";
  static final String PASSWORD_UPGRADES = "starling.password.upgrades";
  static final String LOCKOUTS = "starling.lockouts";
  static final String LOCKOUT_ENTRIES = "starling.lockout.entries";
  static final String LOCKOUT_ENTRIES_FORGOTTEN = "starling.lockout.entries.forgotten";
  static final String STORE_ENTRIES = "starling.store.entries";
  static final String STORE_WRITABLE = "starling.store.writable";
  static final String STORE_DISK_FULL = "starling.store.disk.full";
  static final String STORE_UNWRITTEN = "starling.store.unwritten";
  static final String AUDIT_FAILURES = "starling.audit.failures";
  static final String VALUES_BYTES = "starling.values.bytes";
  static final String VALUES_REFUSED = "starling.values.refused";
  static final String UPLOADED_BYTES = "starling.uploaded.bytes";
  static final String UPLOADS_REFUSED = "starling.uploads.refused";
  static final String REALMS = "starling.realms";

  /** Returns the name of what a store counts. */
  static String of(StoreCounter counter) {
    return "starling.store." + counter.name().toLowerCase(Locale.ROOT).replace('_', '.');
  }

  static final String CLUSTER_LINKS = "starling.cluster.links";
  static final String CLUSTER_TUNNELS = "starling.cluster.tunnels";
  static final String CLUSTER_MEMBERS = "starling.cluster.members";
  static final String STATE = "state";
  static final String CLUSTER_BEHIND = "starling.cluster.behind";
  static final String CLUSTER_QUEUED_BYTES = "starling.cluster.queued.bytes";

  static final String BY = "by";
  static final String CAUSE = "cause";
  static final String ERROR = "error";
  static final String LIMIT = "limit";

  static final String NAME = "name";
  static final String PART = "part";
  static final String REALM = "realm";
  static final String REASON = "reason";
  static final String SUBJECT = "subject";
  static final String VERSION = "version";

  private static final String CALLS_REFUSED = "starling.calls.refused";
  private static final String CLUSTER_DROPPED = "starling.cluster.dropped";
  private static final String CLUSTER_REFUSED = "starling.cluster.refused";
  private static final String CONNECTIONS_REFUSED = "starling.connections.refused";
  private static final String EVENTS_DROPPED = "starling.events.dropped";
  private static final String HANDSHAKES_FAILED = "starling.handshakes.failed";
  private static final String HISTORY_FORGOTTEN = "starling.history.events.forgotten";
  private static final String MEMORY_RELIEFS = "starling.memory.reliefs";
  private static final String INTERNAL_ERRORS = "starling.internal.errors";

  private static MetricNames of(String name) {
    return new MetricNames(name, null, "");
  }

  private static MetricNames because(String name, String cause) {
    return new MetricNames(name, CAUSE, cause);
  }

  /** Returns the name of a counter of the router. */
  static MetricNames of(Counter counter) {
    return switch (counter) {
      case CONNECTIONS_OPENED -> of("starling.connections.opened");
      case CONNECTIONS_CLOSED -> of("starling.connections.closed");
      case SESSIONS_OPENED -> of("starling.sessions.opened");
      case SESSIONS_CLOSED -> of("starling.sessions.closed");
      case SESSIONS_REFUSED -> of("starling.sessions.refused");
      case MESSAGES_RECEIVED -> of("starling.messages.received");
      case MESSAGES_SENT -> of("starling.messages.sent");
      case INTEGERS_ROUNDED -> of("starling.integers.rounded");
      case MESSAGES_MALFORMED -> of("starling.messages.malformed");
      case PUBLICATIONS -> of("starling.publications");
      case EVENTS_RETAINED -> of("starling.events.retained");
      case RETENTIONS_REFUSED -> of("starling.retentions.refused");
      case PUBLICATIONS_REPEATED -> of("starling.publications.repeated");
      case DEDUPLICATION_IDS_EVICTED -> of("starling.deduplication.ids.evicted");
      case HISTORY_EVENTS -> of("starling.history.events.recorded");
      case HISTORY_EVENTS_REFUSED -> of("starling.history.events.refused");
      case HISTORY_EVENTS_FORGOTTEN_NUMBER -> because(HISTORY_FORGOTTEN, "events");
      case HISTORY_EVENTS_FORGOTTEN_SIZE -> because(HISTORY_FORGOTTEN, "size");
      case HISTORY_EVENTS_FORGOTTEN_TIME -> because(HISTORY_FORGOTTEN, "time");
      case EVENTS -> of("starling.events");
      case CALLS -> of("starling.calls");
      case INVOCATIONS -> of("starling.invocations");
      case RESULTS -> of("starling.results");
      case ERRORS -> of("starling.errors");
      case CALL_TIMEOUTS -> of("starling.calls.timed.out");
      case CIRCUIT_BREAKERS_OPENED -> of("starling.circuit.breakers.opened");
      case CALLS_REROUTED -> of("starling.calls.rerouted");
      case CALLS_NOT_KEPT -> of("starling.calls.not.kept");
      case CALLS_LOST -> of("starling.calls.lost");
      case CALLS_CANCELED -> of("starling.calls.canceled");
      case PROTOCOL_VIOLATIONS -> of("starling.protocol.violations");
      case EVENTS_DROPPED_SLOW_RECEIVER -> because(EVENTS_DROPPED, "slow_receiver");
      case EVENTS_DROPPED_MAILBOX -> because(EVENTS_DROPPED, "mailbox");
      case EVENTS_DROPPED_LINK -> because(EVENTS_DROPPED, "link");
      case EVENTS_DROPPED_TOO_LONG -> because(EVENTS_DROPPED, "too_long");
      case EVENTS_DROPPED_UNREPRESENTABLE -> because(EVENTS_DROPPED, "unrepresentable");
      case EVENTS_DROPPED_REPLAY -> because(EVENTS_DROPPED, "replay");
      case PUBLICATIONS_REFUSED -> of("starling.publications.refused");
      case PROGRESS_DROPPED -> of("starling.progress.dropped");
      case PUBLISHERS_PAUSED -> of("starling.publishers.paused");
      case SLOW_RECEIVERS_CLOSED -> of("starling.slow.receivers.closed");
      case MEMORY_SESSIONS_REFUSED -> new MetricNames(MEMORY_RELIEFS, BY, "refused_session");
      case MEMORY_PUBLISHERS_SLOWED -> new MetricNames(MEMORY_RELIEFS, BY, "slowed_publisher");
      case MEMORY_SESSIONS_CLOSED -> new MetricNames(MEMORY_RELIEFS, BY, "closed_session");
      case CALLS_REFUSED_PENDING -> because(CALLS_REFUSED, "pending_calls");
      case CALLS_REFUSED_UNAVAILABLE -> because(CALLS_REFUSED, "unavailable");
      case REGISTRATIONS_REFUSED_LIMIT -> of("starling.registrations.refused");
      case SUBSCRIPTIONS_REFUSED_LIMIT -> of("starling.subscriptions.refused");
      case TESTAMENTS_REFUSED_LIMIT -> of("starling.testaments.refused");
      case SUBSCRIPTIONS_REVOKED -> of("starling.subscriptions.revoked");
      case REGISTRATIONS_REVOKED -> of("starling.registrations.revoked");
      case NOT_AUTHORIZED -> of("starling.requests.not.authorized");
      case SESSIONS_DETACHED -> of("starling.sessions.detachments");
      case SESSIONS_RESUMED -> of("starling.sessions.resumed");
      case SESSIONS_ABANDONED -> of("starling.sessions.abandoned");
      case SESSIONS_DETACHED_DROPPED -> of("starling.sessions.detached.dropped");
      case RESUMES_REFUSED -> of("starling.resumes.refused");
      case SESSIONS_FLOODING -> of("starling.sessions.flooding.closed");
      case SESSIONS_DELAYED -> of("starling.sessions.delayed");
      case SESSIONS_IDLE -> of("starling.sessions.idle.closed");
      case AUTHORIZER_FAILURES -> of("starling.authorizer.failures");
      case AUTHORIZATIONS_ASKED -> of("starling.authorizations.asked");
      case INTERNAL_ERRORS -> new MetricNames(INTERNAL_ERRORS, PART, "router");
    };
  }

  /** Returns the name of a counter of the transport. */
  static MetricNames of(TransportCounter counter) {
    return switch (counter) {
      case CONNECTIONS_ACCEPTED -> of("starling.sockets.accepted");
      case CONNECTIONS_CLOSED -> of("starling.sockets.closed");
      case CONNECTIONS_REFUSED_TOTAL -> because(CONNECTIONS_REFUSED, "connections");
      case CONNECTIONS_REFUSED_ADDRESS -> because(CONNECTIONS_REFUSED, "connections_per_address");
      case ACCEPTS_PAUSED -> of("starling.accepts.paused");
      case BYTES_IN -> of("starling.bytes.received");
      case BYTES_OUT -> of("starling.bytes.sent");
      case FRAMES_IN -> of("starling.frames.received");
      case FRAMES_OUT -> of("starling.frames.sent");
      case FLUSHES -> of("starling.flushes");
      case INFLATERS_OPENED -> of("starling.inflaters.opened");
      case INFLATERS_CLOSED -> of("starling.inflaters.closed");
      case HANDSHAKES_REFUSED_RAWSOCKET -> because(HANDSHAKES_FAILED, "rawsocket");
      case HANDSHAKES_REFUSED_WEBSOCKET -> because(HANDSHAKES_FAILED, "websocket");
      case HANDSHAKES_REFUSED_HTTP_TRANSPORT -> because(HANDSHAKES_FAILED, "http_transport");
      case HANDSHAKES_TIMED_OUT -> because(HANDSHAKES_FAILED, "timeout");
      case HANDSHAKES_FAILED_TLS -> because(HANDSHAKES_FAILED, "tls");
      case HANDSHAKES_FAILED_PROXY -> because(HANDSHAKES_FAILED, "proxy_protocol");
      case FRAMING_VIOLATIONS -> of("starling.framing.violations");
      case MESSAGES_TOO_LONG -> of("starling.messages.too.long");
      case UNFINISHED_REFUSED -> of("starling.unfinished.refused");
      case UNFINISHED_DELAYED -> of("starling.unfinished.delayed");
      case UNFINISHED_STALLED -> of("starling.unfinished.stalled");
      case DEAD_PEERS -> of("starling.dead.peers");
      case UNREAD_REPLIES -> of("starling.unread.replies.closed");
      case CLOSES_FORCED -> of("starling.closes.forced");
      case IO_ERRORS -> of("starling.io.errors");
      case INTERNAL_ERRORS -> new MetricNames(INTERNAL_ERRORS, PART, "transport");
      case HTTP_TRANSPORTS_OPENED -> of("starling.http.transports.opened");
      case HTTP_TRANSPORTS_CLOSED -> of("starling.http.transports.closed");
      case HTTP_TRANSPORTS_EXPIRED -> of("starling.http.transports.expired");
      case HTTP_TRANSPORTS_REFUSED_ADDRESS -> of("starling.http.transports.refused");
      case HTTP_TRANSPORT_REQUESTS_REFUSED -> of("starling.http.transport.requests.refused");
      case HTTP_PAGES_REFUSED -> of("starling.http.pages.refused");
      case HTTP2_CONNECTIONS -> of("starling.http2.connections");
      case HTTP2_WEBSOCKETS_OPENED -> of("starling.http2.websockets.opened");
      case HTTP2_WEBSOCKETS_CLOSED -> of("starling.http2.websockets.closed");
      case HTTP_REQUESTS -> of("starling.http.requests");
    };
  }

  /** Returns the name of a counter of the cluster. */
  static MetricNames of(ClusterCounter counter) {
    return switch (counter) {
      case LINKS_OPENED -> of("starling.cluster.links.opened");
      case LINKS_CLOSED -> of("starling.cluster.links.closed");
      case EVENTS_SENT -> of("starling.cluster.events.sent");
      case EVENTS_RECEIVED -> of("starling.cluster.events.received");
      case EVENTS_LOST -> because(CLUSTER_DROPPED, "link_lost");
      case DROPPED -> because(CLUSTER_DROPPED, "queue");
      case CALLS_SENT -> of("starling.cluster.calls.sent");
      case CALLS_RECEIVED -> of("starling.cluster.calls.received");
      case BYTES_SENT -> of("starling.cluster.bytes.sent");
      case BYTES_RECEIVED -> of("starling.cluster.bytes.received");
      case CHANGES_SENT -> of("starling.cluster.changes.sent");
      case REPLICATION_BYTES_SENT -> of("starling.cluster.replication.bytes.sent");
      case REFUSED_SECRET -> because(CLUSTER_REFUSED, "secret");
      case REFUSED_TLS -> because(CLUSTER_REFUSED, "tls");
      case REFUSED_CLUSTER -> because(CLUSTER_REFUSED, "cluster");
      case TUNNELS_REFUSED -> of("starling.cluster.tunnels.refused");
      case REFUSED_VERSION -> because(CLUSTER_REFUSED, "version");
      case REFUSED_IDENTITY -> because(CLUSTER_REFUSED, "identity");
      case REFUSED_FOREIGN -> because(CLUSTER_REFUSED, "foreign");
    };
  }
}
