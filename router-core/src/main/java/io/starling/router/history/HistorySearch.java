package io.starling.router.history;

import io.starling.router.history.api.EventHistory;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.meta.MetaCall;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Continues a call on its loop with the result of a disk search.
 *
 * @param <T> the type of the result
 */
public record HistorySearch<T>(MetaCall call, CompletableFuture<T> found, Consumer<T> then)
    implements Mail {

  /**
   * Searches a history and passes on the result, synchronously if it is in memory.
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
