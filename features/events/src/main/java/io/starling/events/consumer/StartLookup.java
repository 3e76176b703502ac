package io.starling.events.consumer;

import io.starling.administration.AdminException;
import io.starling.events.consumer.running.Scan;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds the position that a {@code start} such as {@code now} means at this moment. The consumer
 * itself may begin to read much later, for example when it is resumed.
 */
final class StartLookup {

  private static final long TIMEOUT_SECONDS = 20;

  /** An attempt never blocks, so it can run on the timer's thread. */
  private static final Executor AFTER_PAUSE =
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

  private final Scan.Target target;
  private final Start start;
  private final CompletableFuture<@Nullable Place> found = new CompletableFuture<>();
  private volatile String obstacle = "the history does not respond";

  private StartLookup(Scan.Target target, Start start) {
    this.target = target;
    this.start = start;
  }

  /**
   * Waits for the position.
   *
   * @param failure begins the message of the exception
   * @throws AdminException if the history does not have it, or cannot be read
   */
  static Place resolve(Scan.Target target, Start start, String failure) {
    StartLookup lookup = new StartLookup(target, start);
    lookup.attempt();
    Place place = lookup.found.completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    if (place == null) {
      throw AdminException.invalid(failure + ": " + lookup.obstacle);
    }
    return place;
  }

  private void attempt() {
    if (!found.isDone()) {
      CompletableFuture<?> _ =
          target
              .source()
              .findPosition(target.realm(), target.match(), target.topic(), start)
              .whenComplete(this::answered);
    }
  }

  /** A history that was just created is there soon, but an unknown publication never is. */
  private void answered(@Nullable Place place, @Nullable Throwable failure) {
    if (failure == null) {
      found.complete(place);
      return;
    }
    obstacle = String.valueOf(failure.getMessage());
    if (start instanceof Start.AfterPublication) {
      found.complete(null);
    } else {
      AFTER_PAUSE.execute(this::attempt);
    }
  }
}
