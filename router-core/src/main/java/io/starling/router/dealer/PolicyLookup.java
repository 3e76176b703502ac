package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.policy.CallPolicies;
import io.starling.router.policy.CallPolicies.Active;
import io.starling.router.policy.CallPolicy;
import io.starling.router.policy.CallPolicy.Retries;
import io.starling.router.policy.PolicyCounts;
import io.starling.router.policy.Split;
import io.starling.router.policy.TaskPolicy;
import io.starling.router.port.Descriptions;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the policy of a call, and decides what it means for that caller.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class PolicyLookup {

  /** Gives a retry budget to procedures that only their description marks as idempotent. */
  private static final CallPolicy DESCRIBED = plain(true);

  /** Replaces the policy of a waiting call once that has been paused or deleted. */
  private static final CallPolicy REMOVED = plain(null);

  private final Loop loop;
  private final Rules rules;
  private final Procedures procedures;
  private final CallPolicies policies;
  private final Descriptions written;
  private final MetaProcedures meta;
  private @Nullable Active described;
  private @Nullable Active retried;
  private long calls;

  PolicyLookup(
      Loop loop,
      Rules rules,
      Procedures procedures,
      CallPolicies policies,
      Descriptions written,
      MetaProcedures meta) {
    this.loop = loop;
    this.rules = rules;
    this.procedures = procedures;
    this.policies = policies;
    this.written = written;
    this.meta = meta;
  }

  private static CallPolicy plain(@Nullable Boolean idempotent) {
    return new CallPolicy(
        "",
        MatchPolicy.PREFIX,
        Uri.of(""),
        null,
        idempotent,
        Retries.DEFAULT,
        null,
        Duration.ZERO,
        null);
  }

  /** Returns the policy for a procedure, or null if its calls take the plain path. */
  @Nullable Active find(Uri procedure, @Nullable Registration registration) {
    Active active = policies.match(rules.settings().uri(), procedure);
    if (active != null) {
      return registration != null || active.policy().waiting() != null ? active : null;
    }
    if (registration == null
        || registration.policy == InvocationPolicy.SINGLE
        || !isDescribedAsIdempotent(procedure, registration)) {
      return null;
    }
    return forIdempotentCalls();
  }

  /** Returns the keyword that workers trust, even while their policy is paused; null for none. */
  @Nullable String detailsArg(Uri procedure, @Nullable Active active) {
    TaskPolicy tasks = active == null ? null : active.policy().tasks();
    if (tasks == null || tasks.detailsArg() == null) {
      tasks = policies.pausedTasks(rules.settings().uri(), procedure);
    }
    return tasks == null ? null : tasks.detailsArg();
  }

  /** Returns the policy of the idempotent calls that no administrator's policy matches. */
  Active forIdempotentCalls() {
    if (described == null) {
      described = new Active(DESCRIBED, new PolicyCounts());
    }
    return described;
  }

  /** Returns the policy for a call with Bondy's {@code _retries}, which always needs one. */
  Active forRetries(Uri procedure) {
    if (retried == null) {
      retried = new Active(REMOVED, new PolicyCounts());
    }
    return Objects.requireNonNullElse(policies.match(rules.settings().uri(), procedure), retried);
  }

  /** Returns whether the administrator's policy, if there is one, allows another attempt. */
  boolean allowsRetry(PolicyCall state) {
    Active active = policies.match(rules.settings().uri(), state.call.procedure);
    return active == null
        || (!Boolean.FALSE.equals(active.policy().idempotent())
            && state.retries < active.policy().retries().attempts());
  }

  /** Attaches a policy to a new call. */
  PolicyCall attach(PendingCall call, Active active) {
    PolicyCall state = new PolicyCall(call, active, calls++);
    call.extras().policy = state;
    BondyCall bondy = call.bondy();
    if (!state.mayWait() && bondy != null && bondy.retries() > 0) {
      state.waiting = bondy.waiting(loop.now());
    }
    state.counts.retryBudget().callBegan(loop.now());
    assignVariant(state);
    return state;
  }

  /** Returns a number that differs whenever the realm's policies do. */
  long version() {
    return policies.version(rules.settings().uri());
  }

  /**
   * Gives a call that can wait the policy that matches its procedure now. Returns whether that is
   * another one than before. The call must not be offered to a callee.
   */
  boolean update(PolicyCall state) {
    if (!state.mayWait()) {
      return false;
    }
    Active current = policies.match(rules.settings().uri(), state.call.procedure);
    if (Objects.equals(current, state.matched)) {
      return false;
    }
    state.matched = current;
    state.policy = current == null ? REMOVED : current.policy();
    if (state.policy.waiting() != null) {
      state.waiting = state.policy.waiting();
    }
    if (current != null && current.counts() != state.counts) {
      moveCounts(state, current.counts());
    }
    assignVariant(state);
    return true;
  }

  private void moveCounts(PolicyCall state, PolicyCounts to) {
    if (state.queue != null) {
      to.enterQueue(state.user(), Integer.MAX_VALUE);
      state.counts.leaveQueue(state.user());
    }
    to.retryBudget().callBegan(loop.now());
    state.counts.retryBudget().callEnded();
    state.counts = to;
  }

  private void assignVariant(PolicyCall state) {
    Split split = state.policy.split();
    state.variant = "";
    if (split != null) {
      Peer caller = state.call.caller.peer;
      String user = caller.principal().rights().subject();
      state.route = split.route(user, group -> rules.isInGroup(caller, group));
      state.seed =
          switch (split.sticky()) {
            case NONE -> loop.random().nextLong();
            case USER -> Split.seedOf(caller.principal().authid());
            case SESSION -> caller.id();
          };
    }
  }

  /** Returns whether a connector takes the calls of the variants that have no callee. */
  boolean hasConnector(PolicyCall state) {
    return meta.hasConnector(state.call.procedure);
  }

  /** Returns whether the call's split gives a connector a weight above 0. */
  boolean connectorHasShare(PolicyCall state) {
    Split split = state.policy.split();
    if (split == null) {
      return false;
    }
    Registration all = procedures.match(state.call.procedure);
    return split.draw(state.seed, each -> all == null || all.variant(split, each) == null)
            != Split.OTHERS
        && hasConnector(state);
  }

  /** Returns whether a split divides the calls of a procedure. */
  boolean isSplit(Uri procedure) {
    Active active = policies.match(rules.settings().uri(), procedure);
    return active != null && active.policy().split() != null;
  }

  /** Returns whether a call may run twice. A policy overrules the call and the description. */
  boolean isIdempotent(PolicyCall state, Registration registration) {
    Boolean marked = state.policy.idempotent();
    return marked != null
        ? marked
        : state.call.isMarkedIdempotent()
            || isDescribedAsIdempotent(state.call.procedure, registration);
  }

  /** An administrator's description replaces the callee's. */
  private boolean isDescribedAsIdempotent(Uri procedure, Registration registration) {
    Map<String, Object> description = written.of(rules.settings().uri()).get(procedure);
    if (description == null) {
      description = registration.description(procedures.version());
    }
    return description != null
        && description.get("hints") instanceof Map<?, ?> hints
        && Boolean.TRUE.equals(hints.get("idempotent"));
  }
}
