package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Counter;
import io.starling.router.port.MemoryPressure;
import io.starling.wamp.message.WampUris;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Has all loops know how short of memory the node is, and at the last stage end the sessions that
 * take most: each loop weighs its own, and when all have done so, each ends those that are among
 * the heaviest of the node.
 *
 * <p>Threads: safe for all; each loop calls {@link #reach} for itself.
 */
public final class LoadShedding {

  private final MemoryPressure memoryPressure;
  private final AtomicInteger missing;
  private final Queue<Sessions> reached = new ConcurrentLinkedQueue<>();
  private final SessionSizes sessionSizes = new SessionSizes();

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
    weigh(sessions).values().forEach(sessionSizes::add);
    reached.add(sessions);
    if (missing.decrementAndGet() == 0) {
      for (Sessions each : reached) {
        sessions.loop().post(each.loop(), () -> closeHeaviest(each), 0);
      }
    }
  }

  private Map<Connection, Long> weigh(Sessions sessions) {
    Map<Connection, Long> all = new HashMap<>();
    sessions.forEachConnection(
        connection -> {
          Session session = connection.session();
          if (session != null && memoryPressure.refuses(session.realm().settings().uri())) {
            all.put(connection, session.weight());
          }
        });
    return all;
  }

  private void closeHeaviest(Sessions sessions) {
    Map<Connection, Long> all = weigh(sessions);
    double tooMuch =
        all.values().stream().mapToDouble(each -> each * sessionSizes.part(each)).sum();
    List<Map.Entry<Connection, Long>> heaviestFirst =
        all.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .toList();
    for (Map.Entry<Connection, Long> next : heaviestFirst) {
      if (tooMuch <= 0) {
        return;
      }
      tooMuch -= next.getValue();
      close(next.getKey(), sessions.loop());
    }
  }

  private static void close(Connection connection, Loop loop) {
    loop.count(Counter.MEMORY_SESSIONS_CLOSED);
    if (connection.isDetached()) {
      connection.close(CloseCause.SLOW_RECEIVER);
    } else {
      connection.refuse(
          WampUris.LIMIT_EXCEEDED,
          "the node is low on memory, and this session uses more than others");
    }
  }
}
