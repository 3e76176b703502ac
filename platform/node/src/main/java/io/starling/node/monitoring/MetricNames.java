package io.starling.node.monitoring;

import io.starling.cluster.port.ClusterCounter;
import io.starling.kit.Feature.Measure;
import io.starling.kit.Metric;
import io.starling.router.port.Counter;
import io.starling.store.StoreCounter;
import io.starling.transport.metrics.TransportCounter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Prometheus name and help text of each counter. A new counter of the router, the transport,
 * the cluster or the store does not compile until it has a case here.
 *
 * @param label the value of the metric's only label; null if it has none
 */
public record MetricNames(Metric metric, @Nullable String label) {
  private static final Metric CALLS_REFUSED =
      counter("calls.refused", "Calls that the router refused.", "cause");
  private static final Metric CLUSTER_DROPPED =
      counter("cluster.dropped", "Events and calls lost between nodes.", "cause");
  private static final Metric CLUSTER_REFUSED =
      counter("cluster.refused", "Refused connections between nodes.", "cause");
  private static final Metric CONNECTIONS_REFUSED =
      counter(
          "connections.refused",
          "Connections refused because of limits.connections or"
              + " limits.connections-per-address.",
          "cause");
  private static final Metric EVENTS_DROPPED =
      counter("events.dropped", "Events dropped before they reached a subscriber.", "cause");
  private static final Metric HANDSHAKES_FAILED =
      counter("handshakes.failed", "Failed handshakes.", "cause");
  private static final Metric HISTORY_FORGOTTEN =
      counter(
          "history.events.forgotten",
          "Events evicted from a history because of its limit on event count, size or age.",
          "cause");
  private static final Metric INTERNAL_ERRORS =
      counter("internal.errors", "Exceptions caused by bugs.", "part");
  private static final Metric CONNECTIONS_EVICTED =
      counter(
          "connections.evicted",
          "Connections closed because the memory for connections was full.",
          "state");
  private static final Metric MEMORY_RELIEFS =
      counter("memory.reliefs", "Actions taken under memory pressure.", "by");

  private static Metric counter(String name, String help, String... labels) {
    return new Metric("starling." + name, Metric.Kind.COUNTER, help, List.of(labels));
  }

  private static MetricNames of(String name, String help) {
    return new MetricNames(counter(name, help), null);
  }

  /** Returns the counter's time series with a value. */
  public Measure at(long count) {
    return label == null ? metric.of(count) : metric.of(count, label);
  }

  /** Returns the name of a counter of the router. */
  public static MetricNames of(Counter counter) {
    return switch (counter) {
      case CONNECTIONS_OPENED ->
          of("connections.opened", "WAMP connections that completed their handshake.");
      case CONNECTIONS_CLOSED ->
          of(
              "connections.closed",
              "WAMP connections that closed after completing their handshake.");
      case SESSIONS_OPENED -> of("sessions.opened", "Sessions opened with WELCOME.");
      case SESSIONS_CLOSED -> of("sessions.closed", "Sessions closed for any reason.");
      case SESSIONS_REFUSED -> of("sessions.refused", "Sessions refused with ABORT.");
      case MESSAGES_RECEIVED ->
          of("messages.received", "WAMP messages from clients that the router handled.");
      case MESSAGES_SENT -> of("messages.sent", "WAMP messages queued for clients.");
      case INTEGERS_ROUNDED ->
          of("integers.rounded", "Integers converted to floats for MessagePack.");
      case MESSAGES_MALFORMED ->
          of("messages.malformed", "Malformed messages that did not close the session.");
      case PUBLICATIONS -> of("publications", "PUBLISH messages accepted.");
      case EVENTS_RETAINED ->
          of("events.retained", "Publications kept as the retained event of their topic.");
      case RETENTIONS_REFUSED ->
          of(
              "retentions.refused",
              "Publications not retained because their realm or topic has no room for them.");
      case PUBLICATIONS_REPEATED ->
          of(
              "publications.repeated",
              "Duplicate publications that were recognized and not delivered again.");
      case DEDUPLICATION_IDS_EVICTED ->
          of(
              "deduplication.ids.evicted",
              "Deduplication ids that were evicted before they expired.");
      case HISTORY_EVENTS ->
          of(
              "history.events.recorded",
              "Publications stored in a history, counted once per history.");
      case HISTORY_EVENTS_REFUSED ->
          of(
              "history.events.refused",
              "Publications not stored because they exceed the history's size.");
      case HISTORY_EVENTS_SKIPPED ->
          of(
              "history.events.skipped",
              "Publications to a durable topic not stored because they are for certain sessions.");
      case HISTORY_EVENTS_FORGOTTEN_NUMBER -> new MetricNames(HISTORY_FORGOTTEN, "events");
      case HISTORY_EVENTS_FORGOTTEN_SIZE -> new MetricNames(HISTORY_FORGOTTEN, "size");
      case HISTORY_EVENTS_FORGOTTEN_TIME -> new MetricNames(HISTORY_FORGOTTEN, "time");
      case EVENTS -> of("events", "EVENT messages sent.");
      case CALLS -> of("calls", "Calls accepted for routing.");
      case INVOCATIONS -> of("invocations", "INVOCATION messages sent.");
      case RESULTS -> of("results", "RESULT messages sent, including progressive results.");
      case ERRORS -> of("errors", "ERROR messages sent.");
      case CALL_TIMEOUTS -> of("calls.timed.out", "Calls that timed out.");
      case CIRCUIT_BREAKERS_OPENED ->
          of("circuit.breakers.opened", "Times that the circuit breaker of a callee opened.");
      case CALLS_REROUTED ->
          of(
              "calls.rerouted",
              "Calls rerouted to another callee because the first was unavailable.");
      case CALLS_NOT_KEPT ->
          of(
              "calls.not.kept",
              "Calls whose arguments were not kept for rerouting, for lack of memory. They still"
                  + " reach their first callee.");
      case CALLS_LOST ->
          of(
              "calls.lost",
              "Calls that failed because the callee's node was lost before it responded.");
      case CALLS_CANCELED -> of("calls.canceled", "Calls canceled by their callers.");
      case PROTOCOL_VIOLATIONS ->
          of("protocol.violations", "Sessions closed with ABORT wamp.error.protocol_violation.");
      case EVENTS_DROPPED_SLOW_RECEIVER -> new MetricNames(EVENTS_DROPPED, "slow_receiver");
      case EVENTS_DROPPED_MAILBOX -> new MetricNames(EVENTS_DROPPED, "mailbox");
      case EVENTS_DROPPED_LINK -> new MetricNames(EVENTS_DROPPED, "link");
      case EVENTS_DROPPED_TOO_LONG -> new MetricNames(EVENTS_DROPPED, "too_long");
      case EVENTS_DROPPED_UNREPRESENTABLE -> new MetricNames(EVENTS_DROPPED, "unrepresentable");
      case EVENTS_DROPPED_REPLAY -> new MetricNames(EVENTS_DROPPED, "replay");
      case PUBLICATIONS_REFUSED ->
          of(
              "publications.refused",
              "Publications without the acknowledge option that were dropped because of a missing"
                  + " permission, an invalid topic, refused disclosure or a rate limit.");
      case PROGRESS_DROPPED ->
          of(
              "progress.dropped",
              "Progressive results dropped because the caller did not request them.");
      case PUBLISHERS_PAUSED ->
          of(
              "publishers.paused",
              "Times that a slow receiver paused reading from a publisher"
                  + " (limits.slow-receiver: pause).");
      case SLOW_RECEIVERS_CLOSED ->
          of(
              "slow.receivers.closed",
              "Sessions closed because of limits.outbound-hard, limits.outbound-size, or"
                  + " limits.slow-receiver: close.");
      case MEMORY_SESSIONS_REFUSED -> new MetricNames(MEMORY_RELIEFS, "refused_session");
      case MEMORY_PUBLISHERS_SLOWED -> new MetricNames(MEMORY_RELIEFS, "slowed_publisher");
      case MEMORY_SESSIONS_CLOSED -> new MetricNames(MEMORY_RELIEFS, "closed_session");
      case CALLS_REFUSED_PENDING -> new MetricNames(CALLS_REFUSED, "pending_calls");
      case CALLS_REFUSED_UNAVAILABLE -> new MetricNames(CALLS_REFUSED, "unavailable");
      case REGISTRATIONS_REFUSED_LIMIT ->
          of(
              "registrations.refused",
              "Registrations refused because the session, user or realm has too many.");
      case SUBSCRIPTIONS_REFUSED_LIMIT ->
          of(
              "subscriptions.refused",
              "Subscriptions refused because the session, user or realm has too many.");
      case TESTAMENTS_REFUSED_LIMIT ->
          of(
              "testaments.refused",
              "Testaments refused because of limits.testaments-per-session or"
                  + " limits.testament-size.");
      case SUBSCRIPTIONS_REVOKED ->
          of("subscriptions.revoked", "Subscribers removed because they lost their permission.");
      case REGISTRATIONS_REVOKED ->
          of("registrations.revoked", "Callees removed because they lost their permission.");
      case NOT_AUTHORIZED ->
          of("requests.not.authorized", "Requests refused because of a missing permission.");
      case SESSIONS_DETACHED ->
          of(
              "sessions.detachments",
              "Sessions that lost their connection and were kept for resumption.");
      case SESSIONS_RESUMED -> of("sessions.resumed", "Sessions resumed.");
      case SESSIONS_ABANDONED ->
          of(
              "sessions.abandoned",
              "Detached sessions that were not resumed within limits.resume-timeout, or whose"
                  + " client had missed more than limits.resume-buffer.");
      case SESSIONS_DETACHED_DROPPED ->
          of(
              "sessions.detached.dropped",
              "Detached sessions closed because of limits.resume-buffer, limits.detached-sessions"
                  + " or limits.detached-size.");
      case RESUMES_REFUSED -> of("resumes.refused", "Refused attempts to resume a session.");
      case SESSIONS_FLOODING ->
          of(
              "sessions.flooding.closed",
              "Sessions closed because their refused traffic reached flood_factor times their rate"
                  + " limit.");
      case SESSIONS_DELAYED ->
          of(
              "sessions.delayed",
              "Times that a rate limit paused reading from a session (on_rate_limit: delay).");
      case SESSIONS_EXPIRED ->
          of("sessions.expired", "Sessions closed because their ticket or token expired.");
      case SESSIONS_RENEWED -> of("sessions.renewed", "Credentials renewed in open sessions.");
      case RENEWALS_REFUSED ->
          of("renewals.refused", "Refused attempts to renew the credential of a session.");
      case SESSIONS_IDLE ->
          of("sessions.idle.closed", "Sessions closed because of limits.idle-timeout.");
      case AUTHORIZER_FAILURES ->
          of(
              "authorizer.failures",
              "Requests refused because the dynamic_authorizer procedure failed.");
      case AUTHORIZATIONS_ASKED ->
          of("authorizations.asked", "Calls to dynamic_authorizer procedures.");
      case INTERNAL_ERRORS -> new MetricNames(INTERNAL_ERRORS, "router");
    };
  }

  /** Returns the name of a counter of the transport. */
  public static MetricNames of(TransportCounter counter) {
    return switch (counter) {
      case CONNECTIONS_ACCEPTED -> of("sockets.accepted", "Connections accepted by all listeners.");
      case CONNECTIONS_CLOSED -> of("sockets.closed", "Accepted connections that have closed.");
      case CONNECTIONS_REFUSED_TOTAL -> new MetricNames(CONNECTIONS_REFUSED, "connections");
      case CONNECTIONS_REFUSED_ADDRESS ->
          new MetricNames(CONNECTIONS_REFUSED, "connections_per_address");
      case CONNECTIONS_EVICTED_UNUSED -> new MetricNames(CONNECTIONS_EVICTED, "unused");
      case CONNECTIONS_EVICTED_IN_USE -> new MetricNames(CONNECTIONS_EVICTED, "in_use");
      case ACCEPTS_PAUSED ->
          of("accepts.paused", "Times that limits.accept-rate paused accepting connections.");
      case BYTES_IN -> of("bytes.received", "Frame bytes read from clients.");
      case BYTES_OUT -> of("bytes.sent", "Frame bytes written to the network.");
      case FRAMES_IN -> of("frames.received", "WAMP messages read from clients.");
      case FRAMES_OUT -> of("frames.sent", "WAMP messages written to clients.");
      case FLUSHES -> of("flushes", "Network writes.");
      case INFLATERS_OPENED ->
          of(
              "inflaters.opened",
              "Decompressors created for WebSocket clients that keep their compression window"
                  + " between messages.");
      case INFLATERS_CLOSED ->
          of("inflaters.closed", "Decompressors released when their connection closed.");
      case INFLATERS_REFUSED ->
          of("inflaters.refused", "WebSockets that got no compression for lack of memory.");
      case HANDSHAKES_REFUSED_RAWSOCKET -> new MetricNames(HANDSHAKES_FAILED, "rawsocket");
      case HANDSHAKES_REFUSED_WEBSOCKET -> new MetricNames(HANDSHAKES_FAILED, "websocket");
      case HANDSHAKES_REFUSED_HTTP_TRANSPORT ->
          new MetricNames(HANDSHAKES_FAILED, "http_transport");
      case HANDSHAKES_TIMED_OUT -> new MetricNames(HANDSHAKES_FAILED, "timeout");
      case HANDSHAKES_FAILED_TLS -> new MetricNames(HANDSHAKES_FAILED, "tls");
      case HANDSHAKES_FAILED_PROXY -> new MetricNames(HANDSHAKES_FAILED, "proxy_protocol");
      case FRAMING_VIOLATIONS ->
          of("framing.violations", "Connections closed because of invalid framing.");
      case MESSAGES_TOO_LONG ->
          of(
              "messages.too.long",
              "Connections closed because a message exceeded limits.message-size, or"
                  + " limits.hello-size before login.");
      case UNFINISHED_REFUSED ->
          of(
              "unfinished.refused",
              "Clients refused because there was no memory for the rest of their message"
                  + " (limits.unfinished-size).");
      case UNFINISHED_DELAYED ->
          of(
              "unfinished.delayed",
              "Clients that had to wait for memory for the rest of their message.");
      case UNFINISHED_STALLED ->
          of("unfinished.stalled", "Connections closed because of limits.unfinished-timeout.");
      case DEAD_PEERS ->
          of(
              "dead.peers",
              "Connections closed because the client did not respond to pings or TCP keepalives.");
      case UNREAD_REPLIES ->
          of(
              "unread.replies.closed",
              "Connections closed because the client sent requests without reading the responses.");
      case HELD_INPUT_DISCARDED ->
          of(
              "held.input.discarded",
              "Connections that ended before the node had handled all input that it had read.");
      case CLOSES_FORCED -> of("closes.forced", "Connections cut without a closing handshake.");
      case IO_ERRORS -> of("io.errors", "Connections closed by an I/O error.");
      case INTERNAL_ERRORS -> new MetricNames(INTERNAL_ERRORS, "transport");
      case HTTP_TRANSPORTS_OPENED ->
          of(
              "http.transports.opened",
              "HTTP transports (long-poll and server-sent events) opened.");
      case HTTP_TRANSPORTS_CLOSED -> of("http.transports.closed", "HTTP transports closed.");
      case HTTP_TRANSPORTS_EXPIRED ->
          of(
              "http.transports.expired",
              "HTTP transports that expired because the client stopped polling.");
      case HTTP_TRANSPORTS_REFUSED_ADDRESS ->
          of(
              "http.transports.refused",
              "HTTP transports refused because of limits.http-transports-per-address.");
      case HTTP_TRANSPORT_REQUESTS_REFUSED ->
          of(
              "http.transport.requests.refused",
              "HTTP transport requests refused because of an unknown transport, a disallowed"
                  + " origin, or a stream position that has left the buffer.");
      case HTTP_PAGES_REFUSED ->
          of(
              "http.pages.refused",
              "HTTP requests that were refused, or whose password was ignored, because they came"
                  + " from a foreign web page.");
      case HTTP2_CONNECTIONS -> of("http2.connections", "Connections that used HTTP/2.");
      case HTTP2_WEBSOCKETS_OPENED ->
          of("http2.websockets.opened", "WebSockets opened over HTTP/2.");
      case HTTP2_WEBSOCKETS_CLOSED ->
          of("http2.websockets.closed", "WebSockets over HTTP/2 that have closed.");
      case HTTP_REQUESTS -> of("http.requests", "HTTP requests served on all listeners.");
    };
  }

  /** Returns the name of a counter of the cluster. */
  public static MetricNames of(ClusterCounter counter) {
    return switch (counter) {
      case LINKS_OPENED -> of("cluster.links.opened", "Links opened.");
      case LINKS_CLOSED -> of("cluster.links.closed", "Links closed for any reason.");
      case EVENTS_SENT ->
          of("cluster.events.sent", "Events sent to other nodes, counted once per node.");
      case EVENTS_RECEIVED -> of("cluster.events.received", "Events received from other nodes.");
      case EVENTS_LOST -> new MetricNames(CLUSTER_DROPPED, "link_lost");
      case DROPPED -> new MetricNames(CLUSTER_DROPPED, "queue");
      case CALLS_SENT -> of("cluster.calls.sent", "Calls sent to callees on other nodes.");
      case CALLS_RECEIVED -> of("cluster.calls.received", "Calls received from other nodes.");
      case BYTES_SENT -> of("cluster.bytes.sent", "Bytes sent to other nodes, before encryption.");
      case BYTES_RECEIVED ->
          of("cluster.bytes.received", "Bytes received from other nodes, after decryption.");
      case CHANGES_SENT ->
          of(
              "cluster.changes.sent",
              "Changes to realms, users and permissions sent to other nodes, counted once per"
                  + " node.");
      case REPLICATION_BYTES_SENT ->
          of(
              "cluster.replication.bytes.sent",
              "Bytes sent to replicate realms, users and permissions.");
      case REFUSED_SECRET -> new MetricNames(CLUSTER_REFUSED, "secret");
      case REFUSED_TLS -> new MetricNames(CLUSTER_REFUSED, "tls");
      case REFUSED_CLUSTER -> new MetricNames(CLUSTER_REFUSED, "cluster");
      case TUNNELS_REFUSED ->
          of("cluster.tunnels.refused", "Relay requests refused because of cluster.link.tunnels.");
      case PARCELS_DROPPED ->
          of(
              "cluster.forwarding.dropped",
              "Control messages that this node could not forward. Their senders repeat them.");
      case ROUTE_CHECKS ->
          of(
              "cluster.route.checks",
              "Completed checks of one node's routes in this node's tables.");
      case ROUTES_REPAIRED ->
          of("cluster.routes.repaired", "Missing or stale routes that a check has repaired.");
      case REFUSED_VERSION -> new MetricNames(CLUSTER_REFUSED, "version");
      case REFUSED_IDENTITY -> new MetricNames(CLUSTER_REFUSED, "identity");
      case REFUSED_FOREIGN -> new MetricNames(CLUSTER_REFUSED, "foreign");
    };
  }

  /** Returns the name of a counter of the store. */
  public static MetricNames of(StoreCounter counter) {
    return switch (counter) {
      case COMMITS -> of("store.commits", "Changes written to disk.");
      case CONFLICTS ->
          of("store.conflicts", "Changes refused because an entry was modified concurrently.");
      case REFUSALS ->
          of("store.refusals", "Changes refused because too many were queued or the write failed.");
      case SYNCS -> of("store.syncs", "Calls to fsync.");
      case LOG_BYTES -> of("store.log.bytes", "Bytes appended to the log.");
      case CHECKPOINTS -> of("store.checkpoints", "Checkpoints written.");
      case CHECKPOINT_FAILURES ->
          of("store.checkpoint.failures", "Checkpoints that could not be written.");
      case EXPIRED -> of("store.expired", "Entries that expired.");
      case HEALED ->
          of("store.healed", "Entries that differed from other nodes and were repaired.");
      case LISTENER_FAILURES ->
          of("store.listener.failures", "Exceptions in store listeners, which indicate a bug.");
      case TORN_TAILS ->
          of(
              "store.torn.tails",
              "1 if startup truncated an incomplete write, for example after a power failure.");
      case DAMAGE_CUT_OFF ->
          of("store.damage.cut.off", "1 if startup truncated damaged data (store.on-damage).");
      case SPOILED_CHECKPOINTS ->
          of("store.spoiled.checkpoints", "Damaged checkpoints skipped at startup.");
    };
  }
}
