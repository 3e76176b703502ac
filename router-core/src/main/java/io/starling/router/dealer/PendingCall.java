package io.starling.router.dealer;

import io.starling.router.policy.CallPolicy;
import io.starling.router.port.CallRequest;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Principal;
import io.starling.router.port.Rejection;
import io.starling.router.port.Span;
import io.starling.router.port.Told;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A call that has not had its final answer yet (WAMP, "Remote Procedure Calls").
 *
 * <pre>
 *   offered --accepted--> invoked --YIELD/ERROR--> done
 *      |  ^                  |
 *      |  +-- next callee    +-- cancel, timeout, caller or callee leaves --> done
 *      +-- rejected by all --> done
 * </pre>
 *
 * <p>Threads: final fields may be read anywhere; the rest belongs to the caller's loop.
 */
final class PendingCall extends OfferedCall {

  /** The owner of the call, on the caller's loop. */
  final Calls home;

  final Participant caller;
  final long request;

  /** The options of the first CALL: those of later chunks are ignored. */
  final CallOptions options;

  /** Whether the caller or the realm asks to disclose the caller. */
  final boolean disclosed;

  /** The callee that was offered the call last. */
  @Nullable Callee callee;

  /** The final answer was given. */
  boolean done;

  /** Whether the last chunk said that more follow. */
  boolean moreChunks;

  /** Cancelled with mode kill, so the callee's answer is awaited. */
  boolean killed;

  /** The first chunk was taken, and later ones go to the callee by mail. */
  boolean accepted;

  /** A progressive result was passed on, so no other callee can answer. */
  boolean progressed;

  /**
   * Created lazily on the caller's loop. The callee's loop may not see an instance that is created
   * after the offer. That is safe: the fields that it reads were set before, or have their
   * defaults.
   */
  private @Nullable CallExtras extras;

  /** A piece of the call's arguments. */
  record Chunk(Payload payload, boolean more) {}

  PendingCall(Calls home, Participant caller, Call call, Told told, boolean disclosed) {
    super(call.procedure(), told, home.loop().now());
    this.home = home;
    this.caller = caller;
    this.request = call.request();
    this.options = call.options();
    this.disclosed = disclosed;
    this.moreChunks = options.progress();
  }

  @Override
  Party from() {
    return caller.peer.party();
  }

  /** Returns the last callee that was offered the call, or the router if there is none. */
  Party answerer() {
    return callee == null ? Party.ROUTER : callee.party();
  }

  @Override
  boolean isProgressive() {
    return options.progress();
  }

  /** Returns the call's state under its policy, or null if it has none. */
  @Nullable PolicyCall policy() {
    CallExtras present = extras;
    return present == null ? null : present.policy;
  }

  /** Returns the call's limits in a realm that imitates Bondy, and otherwise null. */
  @Nullable BondyCall bondy() {
    CallExtras present = extras;
    return present == null ? null : present.bondy;
  }

  /** Returns the time limit in milliseconds, or 0 for none. */
  long timeoutMillis() {
    BondyCall bondy = bondy();
    return bondy == null ? options.timeoutMillis() : bondy.timeoutMillis();
  }

  boolean hasDeadline() {
    BondyCall bondy = bondy();
    return bondy != null && bondy.hasDeadline();
  }

  /** Returns whether the routing key chooses the callee, whatever the invocation policy. */
  boolean isPartitioned() {
    return options.isPartitioned() && bondy() != null;
  }

  /** Returns how much of its time limit a call with a policy has used before this offer. */
  long waitedMillis() {
    return policy() == null ? 0 : TimeUnit.NANOSECONDS.toMillis(home.loop().now() - begun);
  }

  /** Returns whether the call may be carried out twice. */
  boolean isIdempotent() {
    PolicyCall policy = policy();
    return policy == null ? isMarkedIdempotent() : policy.isIdempotent;
  }

  /** Returns whether the caller says that the call may be carried out twice. */
  boolean isMarkedIdempotent() {
    return options.isIdempotent();
  }

  boolean isRetriedByCaller() {
    return caller.peer.runsTask()
        || Boolean.TRUE.equals(options.attributes().get(CallRequest.CALLER_RETRIES));
  }

  /** Returns whether a task or a consumer calls. They count each call that a callee has taken. */
  boolean isAttempt() {
    return isAttempt(caller, options);
  }

  static boolean isAttempt(Participant caller, CallOptions options) {
    return caller.peer.runsTask()
        || (options.attributes().containsKey(CallRequest.CALLER_RETRIES)
            && caller.peer.principal().rights().equals(Principal.Rights.ROUTER));
  }

  boolean isCancelableOnlyWhileWaiting() {
    return Boolean.TRUE.equals(options.attributes().get(CallPolicy.CANCEL_WAITING_ONLY));
  }

  /** Returns the extras, and creates them if necessary. */
  CallExtras extras() {
    CallExtras present = extras;
    if (present == null) {
      present = new CallExtras(this);
      extras = present;
    }
    return present;
  }

  @Nullable CallExtras extrasIfAny() {
    return extras;
  }

  Span span() {
    CallExtras present = extras;
    return present == null ? Span.NONE : present.span;
  }

  /** Set before an offer. */
  @Override
  long forwardedTimeoutMillis() {
    CallExtras present = extras;
    return present == null ? 0 : present.forwardedTimeoutMillis;
  }

  /** Does nothing, because the answer informs the caller's loop. */
  @Override
  void ended() {}

  /** Returns whether a callee has not rejected the call, and the call's policy admits it. */
  boolean mayGoTo(Callee candidate) {
    CallExtras present = extras;
    if (present == null) {
      return true;
    }
    PolicyCall policy = present.policy;
    return !present.wasRejectedBy(candidate)
        && (policy == null || policy.filter == null || policy.filter.test(candidate));
  }

  boolean wasRejectedBy(Callee candidate) {
    CallExtras present = extras;
    return present != null && present.wasRejectedBy(candidate);
  }

  /** Returns the most relevant reason why callees rejected the call, or null. */
  @Nullable Rejection rejection() {
    CallExtras present = extras;
    return present == null ? null : present.rejection;
  }

  /** Notes that the callee was invoked and is unavailable. This replaces earlier reasons. */
  void decline(Callee by) {
    extras().reject(by, Rejection.DECLINED);
    extras().rejection = Rejection.DECLINED;
  }

  /** Removes the parked chunks, and transfers ownership of their payloads. */
  List<Chunk> takeParked() {
    CallExtras present = extras;
    return present == null ? List.of() : present.takeParked();
  }
}
