package io.starling.router.port;

/** The core's per-loop counters, which {@code docs/metrics.md} explains. */
public enum Counter {
  CONNECTIONS_OPENED,
  CONNECTIONS_CLOSED,
  /** Sessions opened with WELCOME. */
  SESSIONS_OPENED,
  /** Sessions ended in any way. */
  SESSIONS_CLOSED,
  /** Sessions refused with ABORT. */
  SESSIONS_REFUSED,
  /** Sessions ended because the client sent no message for longer than allowed. */
  SESSIONS_IDLE,
  /** Sessions closed because their ticket or token expired. */
  SESSIONS_EXPIRED,
  /** Tickets and tokens that replaced the credential of an open session. */
  SESSIONS_RENEWED,
  /** Attempts to renew a credential that were denied or could not be decided. */
  RENEWALS_REFUSED,
  /** Sessions closed because they kept sending far above a rate limit. */
  SESSIONS_FLOODING,
  /** Sessions whose reading was paused by a rate limit. */
  SESSIONS_DELAYED,
  /** Sessions that lost their transport and began to wait for resumption. */
  SESSIONS_DETACHED,
  /** Sessions resumed on another connection. */
  SESSIONS_RESUMED,
  /** Detached sessions that were not resumed in time. */
  SESSIONS_ABANDONED,
  /** Detached sessions ended because there was no room for them or their messages. */
  SESSIONS_DETACHED_DROPPED,
  /** Failed attempts to resume a session. */
  RESUMES_REFUSED,
  /** Messages received from clients. */
  MESSAGES_RECEIVED,
  /** Messages sent to clients. */
  MESSAGES_SENT,
  /** PUBLISH messages accepted. */
  PUBLICATIONS,
  /** Publications kept as the retained event of their topic. */
  EVENTS_RETAINED,
  /** Publications not retained because their realm or topic has no room for them. */
  RETENTIONS_REFUSED,
  /** Publications skipped as duplicates. */
  PUBLICATIONS_REPEATED,
  /** Deduplication ids that were evicted before they expired. */
  DEDUPLICATION_IDS_EVICTED,
  /** Publications stored in a history, counted once per history. */
  HISTORY_EVENTS,
  /** Publications not stored because they alone exceed the history's size limit. */
  HISTORY_EVENTS_REFUSED,
  /**
   * Publications to a durable topic that were not stored, because only some sessions are eligible.
   */
  HISTORY_EVENTS_SKIPPED,
  /** Events evicted by a history's count limit. */
  HISTORY_EVENTS_FORGOTTEN_NUMBER,
  /** Events evicted by a history's size limit. */
  HISTORY_EVENTS_FORGOTTEN_SIZE,
  /** Events that expired from a history. */
  HISTORY_EVENTS_FORGOTTEN_TIME,
  /** EVENT messages sent. */
  EVENTS,
  /** Calls accepted for routing. */
  CALLS,
  /** INVOCATION messages sent. */
  INVOCATIONS,
  /** RESULT messages sent. */
  RESULTS,
  /** ERROR messages sent. */
  ERRORS,
  /** Calls that timed out. */
  CALL_TIMEOUTS,
  /** A callee's circuit breaker opened. */
  CIRCUIT_BREAKERS_OPENED,
  /** A callee was unavailable, and its call offered to another one. */
  CALLS_REROUTED,
  /** Calls whose arguments were not kept for rerouting, for lack of memory. */
  CALLS_NOT_KEPT,
  /** Calls whose callee's node became unreachable before it answered. */
  CALLS_LOST,
  /** Calls cancelled by their callers. */
  CALLS_CANCELED,
  /** Sessions closed for a protocol violation. */
  PROTOCOL_VIOLATIONS,
  /** Malformed messages that were refused without closing the session. */
  MESSAGES_MALFORMED,
  /** Events dropped because the receiver's outbound queue was over its soft limit. */
  EVENTS_DROPPED_SLOW_RECEIVER,
  /** Events dropped because the mailbox of the receiver's loop was over its limit. */
  EVENTS_DROPPED_MAILBOX,
  /** Events dropped because the queue for another node was full. */
  EVENTS_DROPPED_LINK,
  /** Events dropped because they exceed the receiver's maximum message size. */
  EVENTS_DROPPED_TOO_LONG,
  /** Events dropped because the receiver's serializer cannot express them. */
  EVENTS_DROPPED_UNREPRESENTABLE,
  /** Integers converted to floats because they exceed the range of the receiver's serializer. */
  INTEGERS_ROUNDED,
  /** Retained events that a new subscriber did not get because there are too many of them. */
  EVENTS_DROPPED_REPLAY,
  /** Unacknowledged publications dropped: not allowed, invalid topic or refused disclosure. */
  PUBLICATIONS_REFUSED,
  /** Progressive results dropped because the caller had not asked for them. */
  PROGRESS_DROPPED,
  /** Publishers whose reading was paused because of a slow receiver. */
  PUBLISHERS_PAUSED,
  /** Sessions closed because their outbound queue passed a limit. */
  SLOW_RECEIVERS_CLOSED,
  /** Sessions refused because the node is short of memory. */
  MEMORY_SESSIONS_REFUSED,
  /** Pauses in reading from a publisher because the node is short of memory. */
  MEMORY_PUBLISHERS_SLOWED,
  /** Sessions closed to free memory, largest first. */
  MEMORY_SESSIONS_CLOSED,
  /** Calls refused because the caller has too many open. */
  CALLS_REFUSED_PENDING,
  /** Calls refused because no callee could take them: busy, or over its outbound budget. */
  CALLS_REFUSED_UNAVAILABLE,
  /** Registrations refused because the session has too many. */
  REGISTRATIONS_REFUSED_LIMIT,
  /** Subscriptions refused because the session has too many. */
  SUBSCRIPTIONS_REFUSED_LIMIT,
  /** Testaments refused because the session has too many. */
  TESTAMENTS_REFUSED_LIMIT,
  /** Memberships ended because the session lost the permission to subscribe. */
  SUBSCRIPTIONS_REVOKED,
  /** Registrations ended because the session lost the permission to register. */
  REGISTRATIONS_REVOKED,
  /** Requests refused for lack of permission. */
  NOT_AUTHORIZED,
  /** Requests refused because the authorizer failed. */
  AUTHORIZER_FAILURES,
  /** Calls to dynamic authorizers. */
  AUTHORIZATIONS_ASKED,
  /** Messages whose handling failed inside the router: bugs. */
  INTERNAL_ERRORS
}
