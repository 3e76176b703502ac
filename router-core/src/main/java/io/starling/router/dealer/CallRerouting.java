package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Counter;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.Payload;
import org.jspecify.annotations.Nullable;

/**
 * Decides which calls can move to another callee when the invoked one is unavailable (WAMP, "Call
 * Rerouting") or gone, and keeps their arguments for that.
 *
 * <p>Arguments are kept while their loop has room for them. Otherwise the call still runs, but gets
 * the callee's error instead of being rerouted.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class CallRerouting {

  private final Loop loop;

  CallRerouting(Loop loop) {
    this.loop = loop;
  }

  /**
   * Returns whether the call can be rerouted if this callee is unavailable. It cannot if it is sent
   * in chunks, or has had a progressive result.
   */
  boolean allows(PendingCall call, Callee callee) {
    CallExtras extras = call.extrasIfAny();
    return mayStillMove(call, callee) && (extras == null || !extras.unkept);
  }

  /** Returns whether the call may run a second time, and has its arguments and an attempt left. */
  boolean canRepeat(PendingCall call, Callee callee) {
    PolicyCall state = call.policy();
    return call.isIdempotent()
        && allows(call, callee)
        && (state == null || state.retries < state.policy.retries().attempts());
  }

  private static boolean mayStillMove(PendingCall call, Callee callee) {
    return !call.options.progress()
        && !call.progressed
        && !call.killed
        && !call.caller.peer.runsTask()
        && (callee.has(Feature.CALL_REROUTE)
            || call.isIdempotent()
            || callee.options.isLastResort());
  }

  /**
   * Called before an offer. Keeps the arguments if another callee may need them, including one that
   * registers while the call is open.
   */
  void prepare(PendingCall call, Registration registration, Callee callee, Payload payload) {
    PolicyCall policy = call.policy();
    boolean mayFindAnother =
        registration.policy != InvocationPolicy.SINGLE
            || call.isIdempotent()
            || (policy != null && (policy.mayWait() || policy.policy.split() != null));
    BondyCall bondy = call.bondy();
    if ((mayFindAnother && mayStillMove(call, callee))
        || (bondy != null && bondy.isRetriedAfter(callee))) {
      keep(call, call.extras(), payload);
    }
  }

  private void keep(PendingCall call, CallExtras extras, Payload payload) {
    if (extras.kept() != null) {
      return;
    }
    Payload copy = payload.copy();
    extras.unkept = !take(call.caller.peer, copy.pinnedBytes());
    if (extras.unkept) {
      copy.release();
      loop.count(Counter.CALLS_NOT_KEPT);
    } else {
      extras.keep(copy);
    }
  }

  private boolean take(Peer caller, long bytes) {
    if (!caller.keep(bytes)) {
      return false;
    }
    boolean taken = loop.keptArguments().take(bytes);
    if (!taken) {
      caller.letGo(bytes);
    }
    return taken;
  }

  /** Returns the kept arguments, valid until the call ends, or null. */
  @Nullable Payload kept(PendingCall call) {
    CallExtras extras = call.extrasIfAny();
    return extras == null ? null : extras.kept();
  }

  /** Releases the kept arguments of an ended call. */
  void forget(PendingCall call) {
    CallExtras extras = call.extrasIfAny();
    Payload kept = extras == null ? null : extras.takeKept();
    if (kept != null) {
      loop.keptArguments().giveBack(kept.pinnedBytes());
      call.caller.peer.letGo(kept.pinnedBytes());
      kept.release();
    }
  }
}
