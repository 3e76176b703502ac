package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.policy.Split;
import io.starling.wamp.message.InvocationPolicy;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Narrows a registration's callees by a policy's split, ejection and slow start. The registration's
 * invocation policy then chooses among the rest.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class PolicyChoice {

  /** A callee's share at the beginning of its slow start. Without one it would never warm up. */
  private static final double COLD_SHARE = 0.1;

  private final Loop loop;
  private final PolicyLookup lookup;
  private final CalleeChoice choice;

  PolicyChoice(Loop loop, PolicyLookup lookup) {
    this.loop = loop;
    this.lookup = lookup;
    this.choice = new CalleeChoice(loop.random());
  }

  /** Returns the callees of the call's variant, or null if it has none. Sets the call's variant. */
  @Nullable Registration candidates(PolicyCall state, @Nullable Registration registration) {
    Split split = state.policy.split();
    if (split == null) {
      return registration;
    }
    Split.Route route = state.route;
    int variant =
        route == null ? draw(state, split, registration) : split.variants().indexOf(route.to());
    state.variant = split.variants().get(variant);
    return callees(registration, split, variant);
  }

  /**
   * Returns whether a connector takes a call that has no {@link #candidates}. Under weights, a call
   * has no label value only if every value's callees have refused it, which gives the connector no
   * share.
   */
  boolean isForConnector(PolicyCall state) {
    Split split = state.policy.split();
    return split != null
        && (!state.variant.isEmpty() || split.weights().isEmpty())
        && lookup.hasConnector(state);
  }

  private static @Nullable Registration callees(
      @Nullable Registration all, Split split, int variant) {
    return all == null ? null : all.variant(split, variant);
  }

  /** Prefers variants with a usable callee, then those with an ejected one, then those with any. */
  private int draw(PolicyCall state, Split split, @Nullable Registration all) {
    int variant = draw(state, split, all, callee -> isUsable(state, callee));
    if (variant < 0) {
      variant = draw(state, split, all, callee -> isPresent(state, callee));
    }
    if (variant < 0) {
      variant = draw(state, split, all, callee -> !state.call.wasRejectedBy(callee));
    }
    return Math.max(Split.OTHERS, variant);
  }

  private int draw(
      PolicyCall state, Split split, @Nullable Registration all, Predicate<Callee> test) {
    int variant =
        split.draw(
            state.seed,
            each -> {
              Registration callees = callees(all, split, each);
              return callees == null ? lookup.hasConnector(state) : any(callees, test);
            });
    return variant != Split.OTHERS || any(callees(all, split, variant), test) ? variant : -1;
  }

  /** Returns one of the candidates that is not closed, or null. */
  @Nullable Callee choose(PolicyCall state, Registration candidates, Predicate<Callee> isClosed) {
    boolean avoidsEjected =
        state.policy.ejection() != null && any(candidates, callee -> isUsable(state, callee));
    Predicate<Callee> isOpen =
        callee ->
            !(state.mayWait() && (callee.isDetached || isClosed.test(callee)))
                && !(avoidsEjected && isEjected(callee));
    if (state.policy.slowStart().isPositive()
        && spreadsCalls(candidates.policy)
        && !state.call.isPartitioned()) {
      double threshold = loop.random().nextDouble();
      Callee warm = chooseIf(state, candidates, isOpen.and(it -> threshold < share(state, it)));
      if (warm != null) {
        return warm;
      }
    }
    return chooseIf(state, candidates, isOpen);
  }

  private @Nullable Callee chooseIf(
      PolicyCall state, Registration candidates, Predicate<Callee> filter) {
    state.filter = filter;
    Callee chosen = choice.choose(candidates, state.call);
    state.filter = null;
    return chosen;
  }

  private double share(PolicyCall state, Callee callee) {
    long age = loop.now() - callee.health(loop.now()).firstSeen;
    return Math.max(COLD_SHARE, (double) age / state.policy.slowStart().toNanos());
  }

  private static boolean spreadsCalls(InvocationPolicy policy) {
    return switch (policy) {
      case ROUNDROBIN, RANDOM, QUEUE_LEAST_LOADED, QUEUE_LEAST_LOADED_SAMPLE -> true;
      case SINGLE, FIRST, LAST, JUMP_CONSISTENT_HASH -> false;
    };
  }

  private boolean isUsable(PolicyCall state, Callee callee) {
    return isPresent(state, callee) && (state.policy.ejection() == null || !isEjected(callee));
  }

  private boolean isEjected(Callee callee) {
    return callee.health(loop.now()).refuses(loop.now());
  }

  private static boolean isPresent(PolicyCall state, Callee callee) {
    return isConnected(callee) && !state.call.wasRejectedBy(callee);
  }

  static boolean isConnected(Callee callee) {
    return !callee.isDetached
        && !(callee instanceof RemoteCallee remote && !remote.node.takesCalls());
  }

  static boolean any(@Nullable Registration callees, Predicate<Callee> test) {
    for (int i = 0; callees != null && i < callees.size(); i++) {
      if (test.test(callees.callee(i))) {
        return true;
      }
    }
    return false;
  }
}
