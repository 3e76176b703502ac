package io.starling.mqtt.session;

import io.starling.router.loop.Timer;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Waits for a fence for a limited time, so that one slow node does not stop a client.
 *
 * <p>Threads: confined to the session's loop.
 */
final class FenceWait extends Timer {

  private final MqttSession session;
  private final Consumer<FenceWait> then;
  private Runnable whenLate = () -> {};
  private boolean hasPassed;

  /** Creates a wait. {@code then} runs once, when the fence has passed or the time is over. */
  FenceWait(MqttSession session, Consumer<FenceWait> then) {
    this.session = session;
    this.then = then;
  }

  /** Starts the wait, and returns the action for the fence's end, which is safe for all threads. */
  Runnable start(Duration limit) {
    session.router().timers().schedule(this, session.now() + limit.toNanos());
    return () -> session.link().execute(this::passed);
  }

  boolean hasPassed() {
    return hasPassed;
  }

  /** Sets an action for the end of a fence that has not passed in time. */
  void whenPassed(Runnable action) {
    whenLate = action;
  }

  private void passed() {
    hasPassed = true;
    if (isScheduled()) {
      session.router().timers().cancel(this);
      then.accept(this);
    } else {
      whenLate.run();
    }
  }

  @Override
  public void expired(long nowNanos) {
    session.link().execute(() -> then.accept(this));
  }
}
