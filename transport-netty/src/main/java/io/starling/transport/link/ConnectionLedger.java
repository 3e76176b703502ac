package io.starling.transport.link;

import io.starling.router.loop.LogLimiter;
import io.starling.transport.metrics.TransportCounter;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of one loop that hold reclaimable memory. It chooses which ones to close when
 * {@link ConnectionMemory} is full. An idle session holds none, so it is never chosen.
 *
 * <p>Threads: confined to its loop, except for {@link #evictSoon}.
 */
final class ConnectionLedger {

  private static final Logger log = LoggerFactory.getLogger(ConnectionLedger.class);

  /** Connections without a login keep this part of the memory, so that clients can still log in. */
  private static final int PART_FOR_LOGINS = 4;

  /** With this, a new TLS handshake weighs as much as a silent connection after about 5 s. */
  private static final long INITIAL_AGE = TimeUnit.MILLISECONDS.toNanos(500);

  final ConnectionMemory memory;
  final NettyLoop loop;
  private final Set<ConnectionAccount> holders = new LinkedHashSet<>();
  private final AtomicBoolean isEvictionScheduled = new AtomicBoolean();
  private final LogLimiter warnings = LogLimiter.perMinute(1);
  private long bytes;

  /** What {@link #takeReserve} has granted since the last eviction. */
  private long reserveUsed;

  ConnectionLedger(ConnectionMemory memory, NettyLoop loop) {
    this.memory = memory;
    this.loop = loop;
  }

  /** Records by how many bytes an account has just changed. */
  void changed(ConnectionAccount account, long reclaimable, long ofSessions) {
    if (account.reclaimable() == 0) {
      holders.remove(account);
    } else if (account.reclaimable() == reclaimable) {
      holders.add(account);
    }
    bytes += reclaimable;
    memory.add(reclaimable, ofSessions);
    if (reclaimable > 0
        && memory.isOverrun()
        && !account.survivesOverrun()
        && !takeReserve(account, reclaimable)) {
      evictDuringInput(account);
    }
  }

  /**
   * Lets a connection grow until {@link #evictExcess} closes the largest holders. Otherwise a few
   * of them could displace every client that needs a little memory during the same poll.
   */
  private boolean takeReserve(ConnectionAccount account, long growth) {
    boolean fits =
        (account.isOrdinary() || account.isInUse()) && reserveUsed + growth <= partForLogins();
    if (fits) {
      reserveUsed += growth;
    }
    return fits;
  }

  private long partForLogins() {
    return memory.targetPerLoop() / PART_FOR_LOGINS;
  }

  /**
   * The loop reads all ready sockets before it runs the tasks in which Netty frees a closed
   * channel. The memory stays charged until then.
   */
  private void evictDuringInput(ConnectionAccount account) {
    long held = account.reclaimable();
    memory.add(held, 0);
    evict(account);
    execute(() -> memory.add(-held, 0));
  }

  void evictSoon() {
    if (isEvictionScheduled.compareAndSet(false, true)) {
      execute(this::evictExcess);
    }
  }

  private void execute(Runnable task) {
    try {
      loop.eventLoop().execute(task);
    } catch (RejectedExecutionException _) {
      // The loop has stopped, and has closed its connections.
    }
  }

  private void evictExcess() {
    isEvictionScheduled.set(false);
    reserveUsed = 0;
    if (memory.isTooMuch(bytes)) {
      evictUnused();
    }
    if (memory.isTooMuch(bytes)) {
      evictLargest();
    }
  }

  /**
   * Orders by size times age. By size alone, a flood of silent connections would displace every TLS
   * handshake. By age alone, a flood of large ones would displace every slow login.
   */
  private void evictUnused() {
    long now = loop.currentTime();
    List<ConnectionAccount> unused =
        descending(
            it -> !it.isInUse(),
            it -> (double) it.reclaimable() * (now - it.lastUse() + INITIAL_AGE));
    long left = unused.stream().mapToLong(ConnectionAccount::reclaimable).sum();
    for (ConnectionAccount account : unused) {
      if (!memory.isTooMuch(bytes) || left <= partForLogins()) {
        return;
      }
      left -= account.reclaimable();
      evict(account);
    }
  }

  private void evictLargest() {
    for (ConnectionAccount account :
        descending(ConnectionAccount::isInUse, ConnectionAccount::reclaimable)) {
      if (!memory.isTooMuch(bytes)) {
        return;
      }
      evict(account);
    }
  }

  private List<ConnectionAccount> descending(
      Predicate<ConnectionAccount> which, ToDoubleFunction<ConnectionAccount> weight) {
    return holders.stream()
        .filter(which)
        .sorted(Comparator.comparingDouble(weight).reversed())
        .toList();
  }

  private void evict(ConnectionAccount account) {
    loop.counters()
        .add(
            account.isInUse()
                ? TransportCounter.CONNECTIONS_EVICTED_IN_USE
                : TransportCounter.CONNECTIONS_EVICTED_UNUSED);
    if (warnings.admits(loop.currentTime())) {
      log.atWarn()
          .addKeyValue("peer", account.peer())
          .addKeyValue("bytes", account.reclaimable())
          .log(
              "the memory for connections is full, so the node closes some; enlarge the heap, or,"
                  + " if one address causes this, lower limits.connections-per-address");
    }
    account.evict();
  }
}
