package io.starling.mqtt.session;

import io.starling.router.loop.Timer;
import java.time.Duration;

/**
 * Waits for a fence for at most two seconds, so that one slow node does not stop a client.
 *
 * <p>Threads: confined to the session's loop.
 */
final class FenceWait extends Timer {

  private static final Duration LIMIT = Duration.ofSeconds(2);

  private final MqttSession session;
  private final Runnable then;

  /** Creates a wait. {@code then} runs once, when the fence has passed or the time is over. */
  FenceWait(MqttSession session, Runnable then) {
    this.session = session;
    this.then = then;
  }

  /** Starts the wait, and returns the action for the fence's end, which is safe for all threads. */
  Runnable start() {
    session.router().timers().schedule(this, session.now() + LIMIT.toNanos());
    return () -> session.link().execute(this::passed);
  }

  private void passed() {
    if (isScheduled()) {
      session.router().timers().cancel(this);
      then.run();
    }
  }

  @Override
  public void expired(long nowNanos) {
    session.link().execute(then);
  }
}
