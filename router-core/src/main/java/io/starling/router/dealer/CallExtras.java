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
 * What few calls have: a time limit, callees that did not take it, chunks that wait. It is apart so
 * that all other calls are small, since a node makes one for each call.
 *
 * <p>Threads: belongs to the caller's loop, but for the time limit of the callee, which is set
 * before the callee is offered the call.
 */
final class CallExtras extends Timer {

  /** As many callees are found in a list as fast as in a set. */
  private static final int LISTED_MAX = 8;

  private final PendingCall call;

  /** The time limit that the callee keeps, in milliseconds; 0 when the router does. */
  long forwardedTimeoutMillis;

  /** Why callees did not take the call: the first reason that may pass, if there is one. */
  @Nullable Rejection rejection;

  /** Whether there was no room for the arguments, so that no other callee can get them. */
  boolean unkept;

  /** The call in a trace. */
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

  /** Tells the service that handles the call when it ends. */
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
      // Each search for the next callee looks at those before: many may be busy at a time.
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

  /** Returns the arguments that are kept, borrowed, or null. */
  @Nullable Payload kept() {
    return kept;
  }

  /** Keeps the arguments for another callee, should this one be unavailable; takes a reference. */
  void keep(Payload payload) {
    kept = payload;
  }

  @Nullable Payload takeKept() {
    Payload taken = kept;
    kept = null;
    return taken;
  }
}
