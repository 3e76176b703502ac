package io.starling.transport;

import io.starling.router.loop.LogLimiter;
import io.starling.transport.limits.ConnectionLimits;
import io.starling.transport.link.AddressLimit;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the connection limits: in total, per address, and the accept rate.
 *
 * <p>Threads: {@link #delayNanos} is for the accepting thread. The rest is safe for all.
 */
final class ConnectionGate {

  private static final Logger log = LoggerFactory.getLogger(ConnectionGate.class);

  /** Admin listeners can exceed the limits by this many connections. */
  static final int RESERVED = 8;

  /** Maximum connections per address that wait for an error response. */
  private static final int WAITING_REFUSALS_MAX = 8;

  /** The result of checking the per-address limit. */
  enum Admission {
    ADMIT,
    /** Answer the client's first request with an error. */
    REFUSE,
    /** Close without an answer. */
    CLOSE
  }

  /** The default limit. It is computed once, because later the open files include connections. */
  private final int totalOfProcess = OpenFiles.connections() - RESERVED;

  private final AtomicInteger total = new AtomicInteger();
  private final AddressLimit perAddress;
  private final LogLimiter totalWarning = LogLimiter.perMinute(1);
  private final LogLimiter addressWarning = LogLimiter.perMinute(1);
  private volatile int totalMax;
  private volatile long nanosForEach;

  private final CompletableFuture<Void> empty = new CompletableFuture<>();
  private volatile boolean closing;
  private long tokenNanos;
  private boolean begun;

  ConnectionGate(ConnectionLimits limits, boolean loopbackFree) {
    this.perAddress = new AddressLimit(limits.perAddress(), loopbackFree);
    setLimits(limits);
  }

  /** Changes the limits for later connections. */
  void setLimits(ConnectionLimits limits) {
    totalMax = limits.total() == 0 ? totalOfProcess : limits.total();
    nanosForEach = limits.acceptRate() == 0 ? 0 : TimeUnit.SECONDS.toNanos(1) / limits.acceptRate();
    perAddress.setMax(limits.perAddress());
  }

  /** Counts a new connection. Returns false, without counting it, at the total limit. */
  boolean enter(ListenerPurpose purpose) {
    int reserve = purpose == ListenerPurpose.ADMINISTRATION ? RESERVED : 0;
    if (total.incrementAndGet() - reserve > totalMax) {
      leave();
      if (totalWarning.admits(System.nanoTime())) {
        log.atWarn()
            .addKeyValue("limit", totalMax)
            .log("new connections are refused; add a node, or raise limits.connections");
      }
      return false;
    }
    return true;
  }

  /** Returns whether admin connections are using their reserve. */
  boolean usesReserve() {
    return total.get() > totalMax;
  }

  void leave() {
    if (total.decrementAndGet() == 0 && closing) {
      empty.complete(null);
    }
  }

  int count() {
    return total.get();
  }

  /** Completes when the last connection has closed. Accepting must have stopped. */
  CompletableFuture<Void> whenEmpty() {
    closing = true;
    if (total.get() == 0) {
      empty.complete(null);
    }
    return empty;
  }

  /** Counts a connection from an address. Always pair it with {@link #leave(InetAddress)}. */
  Admission enter(InetAddress address, ListenerPurpose purpose) {
    int excess = perAddress.enterAndGetExcess(address);
    if (purpose == ListenerPurpose.ADMINISTRATION) {
      return excess <= WAITING_REFUSALS_MAX + RESERVED ? Admission.ADMIT : Admission.CLOSE;
    }
    if (excess == 0) {
      return Admission.ADMIT;
    }
    if (addressWarning.admits(System.nanoTime())) {
      log.atWarn()
          .addKeyValue("peer", address.getHostAddress())
          .log(
              "new connections from an address are refused; if its clients share a proxy or NAT,"
                  + " raise limits.connections-per-address");
    }
    return excess <= WAITING_REFUSALS_MAX ? Admission.REFUSE : Admission.CLOSE;
  }

  void leave(InetAddress address) {
    perAddress.leave(address);
  }

  /**
   * Takes a token for one accepted connection. The bucket holds the tokens of one second.
   *
   * @return how long accepting should pause, in nanoseconds; usually 0
   */
  long delayNanos(long now) {
    long second = TimeUnit.SECONDS.toNanos(1);
    if (!begun || now - tokenNanos > second) {
      begun = true;
      tokenNanos = now - second;
    }
    tokenNanos += nanosForEach;
    return Math.max(0, tokenNanos - now);
  }
}
