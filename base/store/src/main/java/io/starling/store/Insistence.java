package io.starling.store;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Carries out changes that nobody else would ask for again, such as the end of a login: as long as
 * the disk has no room for them, they are tried again.
 */
public final class Insistence {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private Insistence() {}

  /**
   * Runs a change until it is kept, on a thread that may wait.
   *
   * @param notYet is told each time that there was no room
   * @throws RuntimeException what the change throws otherwise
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
