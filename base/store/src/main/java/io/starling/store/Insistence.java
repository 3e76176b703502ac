package io.starling.store;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Retries a change while the disk is full. It is for changes that no client would repeat, such as
 * ending a login.
 */
public final class Insistence {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private Insistence() {}

  /**
   * Runs a change until it is stored. Blocks the calling thread.
   *
   * @param notYet called after each attempt that finds the disk full
   * @throws RuntimeException any other exception from the change
   */
  public static void run(Runnable change, Consumer<StoreException> notYet) {
    run(change, notYet, PAUSE);
  }

  static void run(Runnable change, Consumer<StoreException> notYet, Duration pause) {
    while (true) {
      try {
        change.run();
        return;
      } catch (StoreException.NotWritten full) {
        notYet.accept(full);
      }
      try {
        Thread.sleep(pause);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}
