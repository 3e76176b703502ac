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
 * Passes the node's memory pressure to all loops. At the highest stage, it closes the largest
 * sessions: each loop measures its own, and the last loop to finish chooses the {@link
 * HeaviestSessions}.
 *
 * <p>Threads: safe for all; each loop calls {@link #reach} for itself.
 */
public final class LoadShedding {

  private final MemoryPressure memoryPressure;
  private final AtomicInteger missing;
  private final Queue<Weight> weights = new ConcurrentLinkedQueue<>();

  public LoadShedding(MemoryPressure memoryPressure, int loops) {
    this.memoryPressure = memoryPressure;
    this.missing = new AtomicInteger(loops);
  }

  /** Applies the memory pressure to one loop's sessions; on that loop. */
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
