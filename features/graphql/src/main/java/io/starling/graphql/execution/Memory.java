package io.starling.graphql.execution;

import io.starling.documents.json.Json;
import io.starling.graphql.engine.Failure;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.WampUris;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The memory of one request or event, which is charged to its realm's share of the node's budget.
 *
 * <p>Threads: safe for all, because results of concurrent calls are parsed on several.
 */
public final class Memory implements LongConsumer, AutoCloseable {

  private final Reservation reservation;
  private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();
  private int holders;

  private volatile long used;
  private volatile @Nullable Failure refusal;

  Memory(Reservation reservation) {
    this.reservation = reservation;
  }

  /** Charges bytes that are about to be allocated, or throws a {@link MemoryRefusal}. */
  @Override
  public synchronized void accept(long bytes) {
    try {
      reservation.accept(bytes);
      used += bytes;
    } catch (MemoryRefusal refused) {
      refusal = Failures.of(refused);
      throw refused;
    }
  }

  /** Returns the bytes that have been charged. */
  public long used() {
    return used;
  }

  /** Returns why the request cannot continue: memory was refused, or has been closed. */
  @Nullable Failure refusal() {
    return closed.isDone() ? Failure.of(WampUris.CANCELED, "the client has disconnected") : refusal;
  }

  /** Serializes a JSON value. A response can repeat a long string, so this is charged too. */
  public byte[] json(Object value) {
    return Json.writePlain(value, this);
  }

  /** Runs an action when the request ends, or now if it has ended. */
  void onClose(Runnable action) {
    var _ = closed.thenRun(action);
  }

  /** Keeps the memory charged until work that refers to the request's data has finished. */
  <T> CompletableFuture<T> heldBy(CompletableFuture<T> work) {
    synchronized (this) {
      holders++;
    }
    return work.whenComplete((_, _) -> release(1));
  }

  /** Cancels the request, and releases the memory as soon as no work holds it. */
  @Override
  public void close() {
    closed.complete(null);
    release(0);
  }

  private void release(int finished) {
    synchronized (this) {
      holders -= finished;
      if (holders > 0 || !closed.isDone()) {
        return;
      }
    }
    reservation.close();
  }
}
