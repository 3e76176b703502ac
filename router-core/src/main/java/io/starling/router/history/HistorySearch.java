package io.starling.router.history;

import io.starling.router.history.api.EventHistory;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.meta.MetaCall;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What goes on, on the loop of a call, with what a history has found on a disk.
 *
 * @param <T> what was found
 */
public record HistorySearch<T>(MetaCall call, CompletableFuture<T> found, Consumer<T> then)
    implements Mail {

  /**
   * Searches a history, and goes on with what it finds: at once when that is in memory.
   *
   * @param search may run on another thread
   */
  public static <T> void run(
      MetaCall call, EventHistory history, Supplier<T> search, Consumer<T> then) {
    CompletableFuture<T> found = history.search(search);
    if (found.isDone()) {
      then.accept(found.join());
    } else {
      CompletableFuture<?> _ =
          found.whenComplete(
              (_, _) ->
                  Loop.postFromOutside(call.loop(), new HistorySearch<>(call, found, then), 0));
    }
  }

  @Override
  public void deliver() {
    call.attempt(() -> then.accept(found.join()));
  }

  @Override
  public void failed() {
    call.fail();
  }
}
