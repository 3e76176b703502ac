package io.starling.kit.http;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The pool of idle connections to one service. It is LIFO, so surplus connections time out and
 * close. One timer serves the whole pool, because a timer per request would long outlive its
 * request.
 *
 * <p>Threads: confined to its loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The timer runs until the pool is empty.
final class IdleConnections {

  private static final int MOST = 64;
  private static final long REST_NANOS = Duration.ofSeconds(30).toNanos();

  /** Some services close an idle connection after only two seconds. */
  private static final long SAFE_NANOS = Duration.ofSeconds(1).toNanos();

  private record Idle(UpstreamConnection connection, long since) {}

  private final EventLoop loop;
  private final ConnectionReuse reuse;

  /** Most recently used first. */
  private final Deque<Idle> connections = new ArrayDeque<>();

  private boolean isWatched;

  IdleConnections(EventLoop loop, ConnectionReuse reuse) {
    this.loop = loop;
    this.reuse = reuse;
  }

  /** Stops reusing connections, because the service has sent a response without a request. */
  void distrust() {
    reuse.suspend(loop.ticker().nanoTime());
  }

  /** Takes a usable connection; null if there is none. */
  @Nullable UpstreamConnection take() {
    return take(REST_NANOS);
  }

  /**
   * Takes a recently used connection, which the service is unlikely to close during a
   * non-idempotent request; null if there is none.
   */
  @Nullable UpstreamConnection takeSafe() {
    return take(SAFE_NANOS);
  }

  private @Nullable UpstreamConnection take(long restMax) {
    long now = loop.ticker().nanoTime();
    if (!reuse.isAllowed(now)) {
      close();
    }
    while (!connections.isEmpty() && now - connections.getFirst().since <= restMax) {
      UpstreamConnection connection = connections.pop().connection;
      if (connection.isOutdated()) {
        connection.close();
      } else if (connection.isUsable()) {
        return connection;
      }
    }
    return null;
  }

  /** Pools a connection, or closes it if it is not reusable. */
  void keep(UpstreamConnection connection) {
    if (!connection.isUsable() || !reuse.isAllowed(loop.ticker().nanoTime())) {
      connection.close();
      return;
    }
    if (connections.size() >= MOST) {
      connections.removeLast().connection.close();
    }
    connections.push(new Idle(connection, loop.ticker().nanoTime()));
    if (!isWatched) {
      isWatched = true;
      look(REST_NANOS);
    }
  }

  private void look(long nanos) {
    loop.schedule(this::closeOld, nanos, TimeUnit.NANOSECONDS);
  }

  private void closeOld() {
    long now = loop.ticker().nanoTime();
    while (!connections.isEmpty() && now - connections.getLast().since >= REST_NANOS) {
      connections.removeLast().connection.close();
    }
    isWatched = !connections.isEmpty();
    if (isWatched) {
      look(REST_NANOS - (now - connections.getLast().since));
    }
  }

  void close() {
    connections.forEach(idle -> idle.connection.close());
    connections.clear();
  }
}
