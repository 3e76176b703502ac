package io.starling.router.node;

import io.starling.router.protocol.GuardedSession;
import io.starling.router.protocol.NodeRequest.Guard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What this node would have to tell of the sessions of other nodes if those died. A node tells its
 * sessions to one other node, loop by loop, and begins anew with another one when it has lost that;
 * the greater epoch holds then.
 *
 * <p>Threads: safe for all.
 */
public final class Guardian {

  private record Source(UUID process, long loop) {}

  /** The sessions of a loop of another node, by id. */
  private record Book(long epoch, Map<Long, GuardedSession> wards) {}

  private final Map<Source, Book> books = new HashMap<>();
  private final Map<Source, List<Long>> mourned = new HashMap<>();

  /** Makes one that knows no session. */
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

  /** Returns the epochs of what a node has told, by loop. */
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
   * Takes the sessions of a node that has died, to tell of their ends.
   *
   * @param others the epochs of what it has told to other nodes, by loop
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

  /** Takes out whose ends were told though their node, which asks, is alive. */
  synchronized List<Long> revive(UUID process, long loop) {
    List<Long> sessions = mourned.remove(new Source(process, loop));
    return sessions == null ? List.of() : sessions;
  }

  /** Forgets what a node has told, which has ended its sessions itself. */
  public synchronized void forget(UUID process) {
    books.keySet().removeIf(source -> source.process.equals(process));
    mourned.keySet().removeIf(source -> source.process.equals(process));
  }
}
