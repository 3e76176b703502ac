package io.starling.router.dealer;

import io.starling.router.loop.Timer;
import io.starling.router.policy.CallPolicies.Active;
import io.starling.router.policy.CallPolicy;
import io.starling.router.policy.PolicyCounts;
import io.starling.router.policy.Split;
import io.starling.router.port.Rejection;
import io.starling.wamp.message.Payload;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of an open call that has a policy. Its timer ends the call's wait.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class PolicyCall extends Timer {

  final PendingCall call;

  /** The policy that matched the procedure last; null once none does. */
  @Nullable Active matched;

  CallPolicy policy;
  PolicyCounts counts;

  /** The latest limits for waiting. They outlast their policy, so that no edit fails the call. */
  CallPolicy.@Nullable Waiting waiting;

  /** Rises with each call of the loop, so that a call keeps its position in a queue. */
  final long number;

  boolean isIdempotent;

  /** The route that names the caller, if there is one. */
  Split.@Nullable Route route;

  /** Decides the call's variant; see {@link Split#draw}. */
  long seed;

  /** The label value of the callees that were last considered for the call. */
  String variant = "";

  /** Restricts the callees while one is being chosen. */
  @Nullable Predicate<Callee> filter;

  /** The callee whose outcome has yet to be counted. */
  @Nullable Callee offeredTo;

  long offeredAt;

  /** Whether the call tests an ejected callee. */
  boolean isProbe;

  /** The number of invocations that have ended without an answer for the caller. */
  int retries;

  /** Whether the caller has canceled the call, but lets its current callee finish it. */
  boolean isWithdrawn;

  /** Whether the caller has lost the permission, so that the call goes to no further callee. */
  boolean isRevoked;

  /** Whether the call may wait only because it has lost its callee. */
  boolean isStranded;

  /** The latest reason why a callee did not take the call. */
  @Nullable Rejection obstacle;

  /** Whether {@link #waitingSince} is set. Only a retry starts the wait again. */
  boolean hasWaited;

  long waitingSince;

  /** Set while the call waits. */
  @Nullable CallQueue queue;

  /** The arguments, on the heap, while the call waits. */
  Payload payload = Payload.EMPTY;

  /** What the call takes of the memory budget while it waits. */
  long waitingBytes;

  PolicyCall(PendingCall call, Active active, long number) {
    this.call = call;
    this.matched = active;
    this.policy = active.policy();
    this.waiting = call.caller.peer.runsTask() ? null : policy.waiting();
    this.counts = active.counts();
    this.number = number;
  }

  boolean mayWait() {
    return waiting != null;
  }

  /** Returns the longest time that the policy lets the call wait, in nanoseconds. */
  long waitNanos() {
    return waiting == null ? 0 : waiting.time().toNanos();
  }

  @Override
  public void expired(long nowNanos) {
    call.home.policies().waitedTooLong(this);
  }

  String user() {
    return call.caller.peer.principal().authid();
  }
}
