package io.starling.router.session;

import io.starling.router.port.CloseCause;
import io.starling.router.port.Counter;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/** The phase in which a session has lost its transport and can be resumed. */
final class Detached extends Phase {

  private final Session session;

  /** When {@code limits.resume-timeout} runs out. */
  private final long abandonAt;

  Detached(Connection connection, Session session) {
    super(connection);
    this.session = session;
    this.abandonAt = connection.loop.now() + connection.loop.limits().resume().timeout().toNanos();
  }

  /** Waits until the timeout, or until the session's credential expires if that is sooner. */
  void awaitClient() {
    long now = connection.loop.now();
    connection
        .loop
        .timers()
        .schedule(connection, now + Math.min(abandonAt - now, session.leftAt(now)));
  }

  @Override
  void expiryChanged() {
    awaitClient();
  }

  @Override
  Session session() {
    return session;
  }

  @Override
  void overflow() {
    connection.loop.count(Counter.SESSIONS_DETACHED_DROPPED);
    connection.close(CloseCause.SLOW_RECEIVER);
  }

  @Override
  void expired() {
    boolean hasExpired = session.leftAt(connection.loop.now()) <= 0;
    connection.loop.count(hasExpired ? Counter.SESSIONS_EXPIRED : Counter.SESSIONS_ABANDONED);
    connection.close(CloseCause.GOODBYE_TIMEOUT);
  }

  @Override
  void sayGoodbye(Uri reason, @Nullable String message) {
    connection.close(CloseCause.SHUTDOWN);
  }

  @Override
  boolean isAtRest() {
    return !session.isInCall();
  }

  @Override
  void end() {
    connection.sessions.remove(connection);
    connection.sessions.end(session);
  }
}
