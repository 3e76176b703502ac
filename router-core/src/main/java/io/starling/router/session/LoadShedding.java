package io.starling.router.session;

import io.starling.router.port.CloseCause;
import io.starling.router.port.Counter;
import io.starling.router.port.MemoryPressure;
import io.starling.router.session.HeaviestSessions.Weight;
import io.starling.wamp.message.WampUris;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Has all loops know how short of memory the node is, and at the last stage end the sessions that
 * take most: each loop weighs its own, and the last loop to finish chooses the {@link
 * HeaviestSessions}.
 *
 * <p>Threads: safe for all; each loop calls {@link #reach} for itself.
 */
public final class LoadShedding {

  private final MemoryPressure memoryPressure;
  private final AtomicInteger missing;
  private final Queue<Weight> weights = new ConcurrentLinkedQueue<>();

  /**
   * Makes one that has reached no loop.
   *
   * @param loops how many there are
   */
  public LoadShedding(MemoryPressure memoryPressure, int loops) {
    this.memoryPressure = memoryPressure;
    this.missing = new AtomicInteger(loops);
  }

  /** Takes effect for the sessions of one loop, on it. */
  public void reach(Sessions sessions) {
    sessions.loop().setShortage(memoryPressure);
    if (!memoryPressure.closesHeaviest()) {
      return;
    }
    sessions.forEachSession(
        session -> {
          if (memoryPressure.refuses(session.realm().settings().uri())) {
            weights.add(Weight.of(session));
          }
        });
    if (missing.decrementAndGet() == 0) {
      for (Weight heavy :
          HeaviestSessions.of(List.copyOf(weights), memoryPressure.negligibleBytes())) {
        Session session = heavy.session();
        sessions.loop().post(session.loop(), () -> close(session), 0);
      }
    }
  }

  private static void close(Session session) {
    if (!session.isOpen()) {
      return;
    }
    Connection connection = session.connection();
    session.loop().count(Counter.MEMORY_SESSIONS_CLOSED);
    if (connection.isDetached()) {
      connection.close(CloseCause.SLOW_RECEIVER);
    } else {
      connection.refuse(
          WampUris.LIMIT_EXCEEDED,
          "the node is low on memory, and this session uses more than others");
    }
  }
}
