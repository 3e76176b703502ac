package io.starling.cli.bench;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A workload for a router: its sessions, and the messages that they send and expect. {@link Bench}
 * calls these methods from one thread, in this order: {@link #open}, {@link #begin}, {@link
 * #expire} periodically, {@link #end} and {@link #close}. It closes the load even after a failure.
 */
public interface Load extends AutoCloseable {

  String scenario();

  /** Returns what is counted, in the plural: {@code calls}, {@code events} or {@code sessions}. */
  String operations();

  /** Returns the messages that the router forwards per operation: 2 for a call, 1 for an event. */
  int messagesPerOperation();

  Tally tally();

  /**
   * Returns the settings by their documented names; after {@link #open}, with negotiated values.
   */
  Map<String, Object> settings();

  /**
   * Opens the sessions, and registers or subscribes.
   *
   * @throws RuntimeException the client's exception
   */
  void open();

  /** Starts sending. */
  void begin();

  /** Marks the start of the measurement. Without a warm-up, this precedes {@code begin}. */
  default void warmedUp() {}

  /** Completes when all operations are done, or no sender is left. */
  CompletableFuture<?> over();

  /** Counts operations that started before this time as lost. */
  void expire(long beforeNanos);

  /** Returns the number of operations in flight. */
  int underWay();

  /** Stops sending. */
  void end();

  /** Returns how long the sessions stay open after the end. */
  default Duration hold() {
    return Duration.ZERO;
  }

  /** Closes the sessions. */
  @Override
  void close();
}
