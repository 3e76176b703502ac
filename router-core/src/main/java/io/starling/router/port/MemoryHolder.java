package io.starling.router.port;

import java.util.Locale;

/**
 * What memory of the {@link MemoryBudget} is used for.
 *
 * <p>Each holder is limited to a percentage of its realm's share. Long-lived holders never wait:
 * when they are refused, they evict their oldest entries or do not store the new one.
 */
public enum MemoryHolder {
  /** Parsed HTTP requests and administrative calls; see {@link ValueMemory}. */
  REQUESTS(100),
  /** Pages that {@code wamp.subscription.get_events} reads from a history. */
  HISTORY_READS(75),
  /** Pages that subscribers with {@code x_after} read from a history. */
  FOLLOWERS(75),
  /** The latest durable events, which nodes have pushed for subscribers with {@code x_after}. */
  PUSHED_EVENTS(10),
  /** Events that durable consumers have read or parsed. */
  CONSUMERS(75),
  /** Events and calls that bridges have read or parsed. */
  BRIDGES(75),
  /** Requests and responses of connectors. */
  CONNECTORS(50),
  /** Queued messages that are loaded or encoded for a client, until its socket takes them. */
  DELIVERIES(50),
  /** Durable events that were read for a bridge or a socket, until its receiver has taken them. */
  BACKLOGS(50),
  /** Events that wait to be passed to Kafka's producer, or written to its spool. */
  KAFKA_QUEUES(50),
  /** The arguments of calls that wait for a callee under a call policy. */
  WAITING_CALLS(50),
  /** Large messages that wait for validation against their contracts. */
  VALIDATION(50),
  /** Messages that traces have recorded and not yet returned. */
  TRACES(25),
  /** Presence rooms and their members, from all nodes. */
  PRESENCE(70),
  /** Events in histories that are not durable. */
  HISTORIES(70),
  /** Retained events, and the markers that tell other nodes about removed ones. */
  RETAINED_EVENTS(90),
  /** Messages that connected clients with resumable sessions have not acknowledged. */
  RESUME_BUFFERS(30),
  /** Messages that wait for the clients of detached sessions. */
  DETACHED_SESSIONS(50),
  /** Messages of sessions that have resumed on another node, until the link has room for them. */
  RELAYED_MESSAGES(75),
  /** The deduplication ids ({@code x_id}) of recent publications. */
  DEDUPLICATION_IDS(30),

  /** The cached decisions of dynamic authorizers. */
  AUTHORIZATIONS(25),

  /** The Bloom filters and the newest keys of durable histories' topic indexes. */
  HISTORY_INDEXES(25),

  /** The index of a realm's stored tasks. */
  TASKS(100),

  /** The arguments of running tasks, and their latest output. */
  TASK_ATTEMPTS(50),

  /** The output and results of tasks, until they are replicated. */
  TASK_OUTPUT(50);

  private final int percent;

  MemoryHolder(int percent) {
    this.percent = percent;
  }

  /** Returns the name in metrics, messages and the node's status. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether the holder's work continues without this memory, at a small cost. */
  public boolean isOptional() {
    return this == PUSHED_EVENTS;
  }

  /** Returns whether the holder keeps its memory indefinitely, not just while it works. */
  boolean isLongLived() {
    return this == HISTORIES
        || this == RETAINED_EVENTS
        || this == RESUME_BUFFERS
        || this == DETACHED_SESSIONS
        || this == DEDUPLICATION_IDS
        || this == AUTHORIZATIONS
        || this == HISTORY_INDEXES
        || this == TASKS
        || this == PRESENCE;
  }

  /** Returns how many bytes of a realm's share this holder may use. */
  long partOf(long share) {
    return share / 100 * percent;
  }
}
