package io.starling.rabbitmq;

import io.starling.router.port.MemoryAccount;
import io.starling.router.port.Reservation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries of one connection. Each is charged before its body is read, so a backlog waits in
 * RabbitMQ. A message that exceeds the inbox's part of the {@link ReadAhead} is handled alone, when
 * the realm's memory budget has room for it.
 *
 * <p>Threads: the connection's reading thread adds deliveries, and the entry's thread takes them.
 */
final class Inbox {

  private static final int OVERHEAD_BYTES = 512;

  /** A body is held as it was read, and as a payload. */
  private static final int ENCODED_FACTOR = 2;

  /** Parsed values typically need ten times their encoded size on top of that. */
  private static final int PARSED_FACTOR = 12;

  private final ReadAhead readAhead;
  private final MemoryAccount account;
  private final Reservation memory;
  private final int bodyFactor;
  private final Runnable wake;
  private List<AmqpEvent> events = new ArrayList<>();
  private @Nullable CompletableFuture<Reservation> admission;
  private long admissionStart;
  private long arrivingBytes;
  private long takenBytes;
  private boolean isClosed;

  /**
   * Creates an empty inbox.
   *
   * @param keepsValues whether the entry's events can consist of parsed bodies
   * @param wake runs when there is something to take
   */
  Inbox(ReadAhead readAhead, MemoryAccount account, boolean keepsValues, Runnable wake) {
    this.readAhead = readAhead;
    this.account = account;
    this.memory = account.open();
    this.bodyFactor = keepsValues ? PARSED_FACTOR : ENCODED_FACTOR;
    this.wake = wake;
  }

  /** Adds an event. Blocks while an announced message has no room. */
  void add(AmqpEvent event) {
    if (event instanceof AmqpEvent.Announced(long headerSize, long bodySize)) {
      admit(OVERHEAD_BYTES + PARSED_FACTOR * headerSize + bodyFactor * bodySize);
    } else {
      enqueue(event);
      wake.run();
    }
  }

  private void admit(long bytes) {
    try {
      CompletableFuture<Reservation> granted = chargeOrRequest(bytes);
      if (granted != null) {
        try (Reservation _ = granted.join()) {
          charge(bytes);
        }
      }
    } catch (CancellationException _) {
      // The inbox was closed, and will discard the message.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns null unless the message must wait for the budget. */
  private synchronized @Nullable CompletableFuture<Reservation> chargeOrRequest(long bytes)
      throws InterruptedException {
    while (!isClosed && !readAhead.hasRoom(memory.bytes(), bytes)) {
      if (memory.bytes() == 0) {
        admission = account.reserveWhenFree(Math.min(bytes, account.itemLimit()));
        admissionStart = System.nanoTime();
        return admission;
      }
      wait();
    }
    charge(bytes);
    return null;
  }

  private synchronized void charge(long bytes) {
    admission = null;
    arrivingBytes = bytes;
    grow(bytes);
  }

  private synchronized void enqueue(AmqpEvent event) {
    if (!isClosed) {
      events.add(event);
      arrivingBytes = 0;
    }
  }

  /** Removes the events that have arrived. They stay charged until {@link #releaseTaken}. */
  synchronized List<AmqpEvent> take() {
    List<AmqpEvent> taken = events;
    events = new ArrayList<>();
    takenBytes = memory.bytes() - arrivingBytes;
    return taken;
  }

  synchronized void releaseTaken() {
    grow(-takenBytes);
    takenBytes = 0;
    notifyAll();
  }

  /** Returns how long the next message has waited for the memory budget; null if none waits. */
  synchronized @Nullable Duration budgetWait() {
    return admission == null || isClosed
        ? null
        : Duration.ofNanos(System.nanoTime() - admissionStart);
  }

  /** Returns whether no message is held or announced. */
  synchronized boolean isEmpty() {
    return admission == null && memory.bytes() == 0;
  }

  /** Releases the memory and the reading thread. */
  synchronized void close() {
    grow(-memory.bytes());
    isClosed = true;
    events.clear();
    if (admission != null) {
      admission.cancel(false);
    }
    notifyAll();
  }

  private void grow(long bytes) {
    if (!isClosed) {
      readAhead.add(bytes);
      memory.resize(memory.bytes() + bytes);
    }
  }
}
