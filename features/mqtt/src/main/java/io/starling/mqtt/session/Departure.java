package io.starling.mqtt.session;

import io.starling.router.loop.Timer;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the router's session after its connection is gone: until a dynamic authorizer has decided
 * on the client's last messages, and then for the will delay.
 */
final class Departure extends Timer {

  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The approximate memory of a session without a connection. */
  private static final int SESSION_BYTES = 2 << 10;

  private final MqttSession session;
  private long delaySeconds;
  private int bytes;
  private boolean isDelaying;

  Departure(MqttSession session) {
    this.session = session;
  }

  void delayWill(long seconds, int willBytes) {
    delaySeconds = seconds;
    bytes = SESSION_BYTES + willBytes;
  }

  void limitDelay(long seconds) {
    delaySeconds = Math.min(delaySeconds, seconds);
  }

  boolean delaysWill() {
    return delaySeconds > 0;
  }

  /** The connection is gone. */
  void begin() {
    if (session.handle().isWaiting()) {
      session.router().timers().schedule(this, session.now() + RECHECK_NANOS);
    } else if (delaysWill() && session.realm().reserveWill(bytes)) {
      isDelaying = true;
      session.handle().withdraw();
      session
          .router()
          .timers()
          .schedule(this, session.now() + TimeUnit.SECONDS.toNanos(delaySeconds));
    } else {
      session.end();
    }
  }

  @Override
  public void expired(long nowNanos) {
    session.link().execute(isDelaying ? session::end : this::begin);
  }

  /** The session has ended. */
  void cancel() {
    session.router().timers().cancel(this);
    delaySeconds = 0;
    if (isDelaying) {
      isDelaying = false;
      session.realm().releaseWill(bytes);
    }
  }
}
