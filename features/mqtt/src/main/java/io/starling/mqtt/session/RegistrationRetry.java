package io.starling.mqtt.session;

import io.starling.router.loop.Timer;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * Schedules another attempt to register a session's stored procedures, such as one that another
 * client has registered. The client believes that it serves them, and will not ask again.
 */
final class RegistrationRetry extends Timer {

  private static final Backoff BACKOFF =
      Backoff.doubling(Duration.ofMillis(250), Duration.ofSeconds(10));

  private final MqttSession session;
  private final Backoff.Retries retries;

  RegistrationRetry(MqttSession session) {
    this.session = session;
    this.retries = BACKOFF.start(new SplittableRandom(session.handle().id()));
  }

  void schedule() {
    if (!isScheduled() && session.isConnected()) {
      session.router().timers().schedule(this, session.now() + retries.next().toNanos());
    }
  }

  void cancel() {
    session.router().timers().cancel(this);
  }

  @Override
  public void expired(long nowNanos) {
    session.stored().retrySoon();
  }
}
