package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.policy.CallPolicy.Ejection;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts how the invocations under a policy end, and ejects the callees that keep failing.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class PolicyOutcomes {

  private final Loop loop;
  private final Procedures procedures;
  private final PolicyLookup lookup;

  PolicyOutcomes(Loop loop, Procedures procedures, PolicyLookup lookup) {
    this.lookup = lookup;
    this.loop = loop;
    this.procedures = procedures;
  }

  /** Notes that a callee is about to be offered the call. */
  void offering(PolicyCall state, Callee callee) {
    long now = loop.now();
    state.offeredTo = callee;
    state.offeredAt = now;
    state.isProbe = state.policy.ejection() != null && callee.health(now).takeProbe(now);
  }

  /** Notes that an offer has no outcome, because the callee refused it or the caller gave up. */
  void withdrawn(PolicyCall state) {
    Callee callee = state.offeredTo;
    state.offeredTo = null;
    if (callee != null && state.isProbe) {
      callee.health(loop.now()).returnProbe(loop.now());
    }
  }

  /**
   * Counts the end of an invocation.
   *
   * @param error null for a result
   */
  void ended(PolicyCall state, @Nullable Uri error, long endNanos) {
    Callee callee = state.offeredTo;
    if (callee == null) {
      return;
    }
    state.offeredTo = null;
    long nanos = endNanos - state.offeredAt;
    state.counts.addInvocation(state.variant, error == null, nanos);
    Ejection rule = state.policy.ejection();
    if (rule == null) {
      return;
    }
    if (error == null || !isFailure(error, rule)) {
      callee.health(loop.now()).succeeded(state.isProbe, loop.now());
    } else if (!error.equals(WampUris.TIMEOUT) || hadEnoughTime(nanos, rule)) {
      failed(state, callee, rule);
    } else if (state.isProbe) {
      callee.health(loop.now()).returnProbe(loop.now());
    }
  }

  /** Short timeouts are not failures, or one caller could eject healthy callees. */
  private static boolean hadEnoughTime(long nanos, Ejection rule) {
    return nanos >= rule.minTimeout().toNanos();
  }

  private static boolean isFailure(Uri error, Ejection rule) {
    return error.equals(WampUris.TIMEOUT)
        || error.equals(WampUris.UNAVAILABLE)
        || rule.errors().contains(error);
  }

  private void failed(PolicyCall state, Callee callee, Ejection rule) {
    long now = loop.now();
    boolean hasHealthyPeer =
        PolicyChoice.any(
                procedures.find(callee.options, callee.uri),
                peer ->
                    peer != callee
                        && PolicyChoice.isConnected(peer)
                        && peer.health(now).isHealthy())
            || lookup.connectorHasShare(state);
    long nanos = callee.health(now).failed(rule, state.isProbe, hasHealthyPeer, now);
    if (nanos > 0) {
      state.counts.addEjection(callee.session(), now, now + nanos, isRegistered(callee));
    }
  }

  /** The check does not refer to the callee, so that it keeps no closed session in memory. */
  private BooleanSupplier isRegistered(Callee callee) {
    RegisterOptions options = callee.options;
    Uri uri = callee.uri;
    long session = callee.session();
    return () -> PolicyChoice.any(procedures.find(options, uri), peer -> peer.session() == session);
  }
}
