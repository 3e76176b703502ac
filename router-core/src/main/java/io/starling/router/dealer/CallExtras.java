package io.starling.router.dealer;

import io.starling.router.dealer.PendingCall.Chunk;
import io.starling.router.heap.Lease;
import io.starling.router.loop.Timer;
import io.starling.router.port.Rejection;
import io.starling.router.port.Span;
import io.starling.wamp.message.Payload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State that few calls need, such as a timeout, rejections and parked chunks. It is a separate
 * object to keep {@code PendingCall} small, because every call allocates one of those.
 *
 * <p>Threads: belongs to the caller's loop, except for the forwarded timeout, which is set before
 * the callee is offered the call.
 */
final class CallExtras extends Timer {

  /** Up to this size, searching a list is as fast as searching a set. */
  private static final int LISTED_MAX = 8;

  private final PendingCall call;

  /** The timeout that the callee enforces, in milliseconds; 0 if the router does. */
  long forwardedTimeoutMillis;

  /** Why callees rejected the call. The first temporary reason wins, if there is one. */
  @Nullable Rejection rejection;

  /** Whether the arguments were not kept for lack of memory, which prevents rerouting. */
  boolean unkept;

  Span span = Span.NONE;

  /** Set if the realm has a circuit breaker for the procedure. */
  CalleeBreakers.@Nullable Admission admission;

  /** Set if the call has a policy. */
  @Nullable PolicyCall policy;

  /** Replaces {@link #policy} once a split has passed the call to a connector. */
  @Nullable PolicyCall leftPolicy;

  /** Set if the realm imitates Bondy. */
  @Nullable BondyCall bondy;

  /** The memory of the {@link CallerSessionInfo}. */
  @Nullable Lease<?> sessionInfo;

  /** Notifies the service that handles the call when it ends. */
  @Nullable Runnable onEnd;

  private Collection<Callee> tried = List.of();
  private List<Chunk> parked = List.of();
  private @Nullable Payload kept;

  CallExtras(PendingCall call) {
    this.call = call;
  }

  @Override
  public void expired(long nowNanos) {
    call.home.timedOut(call);
  }

  void releaseSessionInfo() {
    if (sessionInfo != null) {
      sessionInfo.release();
      sessionInfo = null;
    }
  }

  void reject(Callee by, Rejection reason) {
    if (tried.isEmpty()) {
      tried = new ArrayList<>(2);
    } else if (tried.size() == LISTED_MAX) {
      // Each choice of a callee searches this, and many callees can be busy at once.
      tried = new HashSet<>(tried);
    }
    tried.add(by);
    if (rejection == null
        || rejection == Rejection.GONE
        || (rejection == Rejection.UNSUPPORTED && reason != Rejection.GONE)) {
      rejection = reason;
    }
  }

  boolean wasRejectedBy(Callee candidate) {
    return tried.contains(candidate);
  }

  int parkedCount() {
    return parked.size();
  }

  void park(Chunk chunk) {
    if (parked.isEmpty()) {
      parked = new ArrayList<>();
    }
    parked.add(new Chunk(chunk.payload().copy(), chunk.more()));
  }

  List<Chunk> takeParked() {
    List<Chunk> taken = parked;
    parked = List.of();
    return taken;
  }

  /** Returns the kept arguments, borrowed, or null. */
  @Nullable Payload kept() {
    return kept;
  }

  /** Keeps the arguments for rerouting, and takes over their reference. */
  void keep(Payload payload) {
    kept = payload;
  }

  @Nullable Payload takeKept() {
    Payload taken = kept;
    kept = null;
    return taken;
  }
}
