package io.starling.mqtt.persistent.replica;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** Callbacks that wait for a counter to reach their marks, which never decrease. */
final class Waiters {

  private static final long TIMEOUT_MILLIS = 20_000;

  private record Waiter(long mark, long sinceMillis, Consumer<Boolean> then) {}

  private final Environment environment;
  private final Queue<Waiter> waiting = new ArrayDeque<>();

  Waiters(Environment environment) {
    this.environment = environment;
  }

  void add(long mark, Consumer<Boolean> then) {
    waiting.add(new Waiter(mark, environment.uptimeMillis(), then));
  }

  /**
   * Calls the waiters up to a mark with true, and those that have waited too long with false.
   *
   * @return whether any was called
   */
  boolean complete(long reached) {
    long oldest = environment.uptimeMillis() - TIMEOUT_MILLIS;
    boolean hasCalled = false;
    for (int left = waiting.size(); left > 0; left--) {
      Waiter first = waiting.element();
      if (first.mark() > reached && first.sinceMillis() > oldest) {
        break;
      }
      waiting.remove().then().accept(first.mark() <= reached);
      hasCalled = true;
    }
    return hasCalled;
  }
}
