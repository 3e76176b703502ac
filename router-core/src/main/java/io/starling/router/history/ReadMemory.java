package io.starling.router.history;

import io.starling.router.heap.UserTurns;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.loop.Timer;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.Refusal;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Makes the readers of a realm's histories wait for the memory budget, so that only a few of them
 * hold events at a time. Sizes are estimates, because memory is reserved before the disk is read.
 *
 * <p>Threads: belongs to one loop.
 */
public record ReadMemory(Loop loop, Uri realm) {

  private static final long PAGE_BYTES_MAX = 1 << 20;

  /** A page is in memory as it was read, as it is decoded, and as it is sent; replicas add one. */
  private static final int FORMS_OF_PAGE = 4;

  /** Reads of this size are paced; see {@link #release}. */
  private static final long LARGE_BYTES = 256 << 10;

  /** Returns the size of a page without its last event. All nodes together fill it. */
  long pageBytes() {
    return Math.min(PAGE_BYTES_MAX, loop.limits().outboundSoft() / 4);
  }

  /** Reserves the memory for a page that is read to find a position. */
  public void forPage(Consumer<Reservation> then, Consumer<Refusal> otherwise) {
    forPage(UserTurns.NODE, then, otherwise);
  }

  /**
   * Reserves the memory for one page of a follower, in its user's turn.
   *
   * @return withdraws the request, unless it has been granted
   */
  Runnable forPage(String user, Consumer<Reservation> then, Consumer<Refusal> otherwise) {
    CompletableFuture<Reservation> granted =
        reserve(MemoryHolder.FOLLOWERS, user, FORMS_OF_PAGE * pageBytes());
    whenGranted(granted, then, otherwise);
    return () -> granted.cancel(false);
  }

  /**
   * Reserves the memory for a query: one page at a time, and the largest result. The caller pays
   * for the call's arguments, and the query stops waiting when the call ends.
   */
  void forQuery(MetaCall call, Consumer<Reservation> then) {
    Peer caller = call.caller();
    long kept = call.memory();
    if (!caller.keep(kept)) {
      throw new Refusal(WampUris.LIMIT_EXCEEDED, caller.memoryExceeded().text());
    }
    long bytes = FORMS_OF_PAGE * pageBytes() + loop.limits().outboundSoft();
    CompletableFuture<Reservation> granted =
        reserve(MemoryHolder.HISTORY_READS, caller.principal().authid(), bytes);
    call.onEnd(
        () -> {
          caller.letGo(kept);
          granted.cancel(false);
        });
    whenGranted(granted, then, call::refuse);
  }

  private CompletableFuture<Reservation> reserve(MemoryHolder holder, String user, long bytes) {
    MemoryAccount account = loop.budget().account(realm, holder);
    return account.reserveWhenFree(user, Math.min(bytes, account.itemLimit()));
  }

  private void whenGranted(
      CompletableFuture<Reservation> granted,
      Consumer<Reservation> then,
      Consumer<Refusal> otherwise) {
    if (granted.state() == CompletableFuture.State.SUCCESS) {
      then.accept(granted.resultNow());
      return;
    }
    CompletableFuture<?> _ =
        granted.whenComplete(
            (_, _) -> {
              if (!granted.isCancelled()) {
                Loop.postFromOutside(loop, () -> settle(granted, then, otherwise), 0);
              }
            });
  }

  private static void settle(
      CompletableFuture<Reservation> granted,
      Consumer<Reservation> then,
      Consumer<Refusal> otherwise) {
    if (granted.isCompletedExceptionally()) {
      MemoryRefusal refusal = (MemoryRefusal) granted.exceptionNow();
      otherwise.accept(new Refusal(refusal.error(), refusal.text()));
    } else {
      then.accept(granted.resultNow());
    }
  }

  /**
   * Releases the memory of a read whose events were queued for clients. The transport counts what
   * is queued only when it flushes. So a large read holds its memory until the next timer tick, or
   * the waiting reads would all queue their events before the transport could limit them.
   */
  void release(Reservation memory, long sentBytes) {
    if (sentBytes < LARGE_BYTES) {
      memory.close();
      return;
    }
    Timer release =
        new Timer() {
          @Override
          public void expired(long nowNanos) {
            memory.close();
          }
        };
    loop.timers().schedule(release, loop.now() + 1);
  }

  /** Releases the memory of a query once its answer is in the caller's queue. */
  public void releaseAfterAnswer(Reservation memory, Peer caller) {
    loop.post(loop, () -> release(memory, caller.link().queuedBytes()), 0);
  }

  /** Returns a callback that releases memory after it has run. */
  public static <T> Consumer<T> closing(Reservation memory, Consumer<T> callback) {
    return value -> {
      try (memory) {
        callback.accept(value);
      }
    };
  }
}
