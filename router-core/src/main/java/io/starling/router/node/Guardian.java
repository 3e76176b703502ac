package io.starling.router.node;

import io.starling.router.protocol.GuardedSession;
import io.starling.router.protocol.NodeRequest.Guard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Stores other nodes' sessions, in order to announce their ends if their node dies. Each loop
 * reports to one guardian. If it loses that guardian, it starts again with another one in a higher
 * epoch, and the highest epoch wins.
 *
 * <p>Threads: safe for all.
 */
public final class Guardian {

  private record Source(UUID process, long loop) {}

  /** The sessions of a loop of another node, by id. */
  private record Book(long epoch, Map<Long, GuardedSession> wards) {}

  private final Map<Source, Book> books = new HashMap<>();
  private final Map<Source, List<Long>> mourned = new HashMap<>();

  public Guardian() {}

  /** Applies another node's report. */
  synchronized void take(UUID process, Guard report) {
    Source source = new Source(process, report.loop());
    Book book = books.get(source);
    if (book == null || report.isFirst()) {
      book = new Book(report.epoch(), new HashMap<>());
      books.put(source, book);
    }
    book.wards.keySet().removeAll(report.gone());
    for (GuardedSession guardedSession : report.changed()) {
      book.wards.put(guardedSession.session(), guardedSession);
    }
  }

  /** Returns the epochs of a process's reports, by loop. */
  synchronized Map<Long, Long> epochs(UUID process) {
    Map<Long, Long> epochs = new HashMap<>();
    books.forEach(
        (source, book) -> {
          if (source.process.equals(process)) {
            epochs.put(source.loop, book.epoch);
          }
        });
    return epochs;
  }

  /**
   * Removes the sessions of a dead node, and returns those whose ends this node must announce.
   *
   * @param others the epochs of its reports to other nodes, by loop
   */
  synchronized List<GuardedSession> mourn(UUID process, Map<Long, Long> others) {
    List<GuardedSession> left = new ArrayList<>();
    epochs(process)
        .forEach(
            (loop, epoch) -> {
              Source source = new Source(process, loop);
              Book book = books.remove(source);
              if (book != null && epoch >= others.getOrDefault(loop, 0L)) {
                left.addAll(book.wards.values());
                mourned.put(source, List.copyOf(book.wards.keySet()));
              }
            });
    return left;
  }

  /** Removes and returns the sessions that were declared dead, although their node is alive. */
  synchronized List<Long> revive(UUID process, long loop) {
    List<Long> sessions = mourned.remove(new Source(process, loop));
    return sessions == null ? List.of() : sessions;
  }

  /** Discards the reports of a node that has ended its sessions itself. */
  public synchronized void forget(UUID process) {
    books.keySet().removeIf(source -> source.process.equals(process));
    mourned.keySet().removeIf(source -> source.process.equals(process));
  }
}
