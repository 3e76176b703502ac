package io.starling.router.dealer;

import io.starling.router.loop.Peer;
import io.starling.router.policy.CallPolicies.Active;
import io.starling.router.policy.RetryBudget.Cause;
import io.starling.router.realm.ReservedUris;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import org.jspecify.annotations.Nullable;

/**
 * Starts the attempts of calls in a realm that imitates Bondy, within their {@link BondyCall}
 * limits.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class BondyAttempts {

  private final Calls calls;
  private final Rules rules;
  private final BondyOptions bondyOptions;
  private final PolicyLookup lookup;

  BondyAttempts(Calls calls, Rules rules, BondyOptions bondyOptions, PolicyLookup lookup) {
    this.calls = calls;
    this.rules = rules;
    this.bondyOptions = bondyOptions;
    this.lookup = lookup;
  }

  /** Returns the policy of a new call. A call with retries always has one. */
  @Nullable Active policyOf(Peer caller, Call request, @Nullable Registration registration) {
    CallOptions options = request.options();
    if (options.isPartitioned() || !options.attributes().isEmpty()) {
      if (!rules.hasBondyOptions()) {
        bondyOptions.logIgnored(calls.realm(), options);
      } else if (BondyCall.retries(options) > 0 && !caller.runsTask()) {
        return lookup.forRetries(request.procedure());
      }
    }
    return lookup.find(request.procedure(), registration);
  }

  /** Gives a new call Bondy's time limits and retries, if they apply to it. */
  void setLimits(PendingCall call) {
    Peer caller = call.caller.peer;
    if (rules.hasBondyOptions() && !caller.runsTask()) {
      boolean needsTimeout =
          caller.link().isWampTransport() && !ReservedUris.contain(call.procedure);
      call.extras().bondy =
          BondyCall.of(
              call.options, calls.loop().now(), calls.timeouts().maxMillis(), needsTimeout);
    }
  }

  /** Starts the next attempt of a call, and returns false if it gets none. */
  boolean repeat(PendingCall call, Cause cause) {
    BondyCall bondy = call.bondy();
    PolicyCall state = call.policy();
    return state != null && bondy != null && calls.policies().repeat(state, bondy, cause);
  }

  /** Ends an attempt without an answer, and returns the call that replaces it. */
  PendingCall next(PendingCall last, Payload payload) {
    calls.endAttempt(last);
    calls.release(last, null);
    Call request = new Call(last.request, last.options, last.procedure, payload);
    PendingCall next = new PendingCall(calls, last.caller, request, last.told, last.disclosed);
    next.extras().span = last.span();
    next.extras().bondy = last.bondy();
    last.caller.addCall(next);
    return next;
  }
}
