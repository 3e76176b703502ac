package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.policy.CallPolicies.Active;
import io.starling.router.policy.CallPolicy.Retries;
import io.starling.router.policy.CallPolicy.Waiting;
import io.starling.router.policy.PolicyCounts.Event;
import io.starling.router.policy.RetryBudget.Cause;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Counter;
import io.starling.router.port.Rejection;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Errors;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the callee for a call that has a policy, as {@link Offers} does for other calls.
 *
 * <pre>
 *   new call --a callee is open--> offered --invoked--> answered
 *      |                           ^  |  |
 *      +--------> waiting ---------+  |  +-- callee lost: a retry, within the budget
 *                  |  ^-- refused ----+
 *                  +--> expired, shed, canceled or forbidden
 * </pre>
 *
 * <p>Its timer ticks only while calls wait or are refused. A tick visits all queues if the realm's
 * registrations or policies have changed, and otherwise only a few.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class PolicyOffers extends Timer {

  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Visits that find changes without a version, such as the end of an ejection. */
  private static final int QUEUES_PER_TICK = 64;

  private static final long NEVER = -1;

  private final Loop loop;
  private final Rules rules;
  private final Procedures procedures;
  private final Calls calls;
  private final PolicyLookup lookup;
  private final PolicyChoice choice;
  private final PolicyOutcomes outcomes;
  private final Gates gates;
  private final WaitingCalls waiting;

  /** The version of the registrations that all queues have been tried with. */
  private long triedVersion;

  /** The version of the policies that all waiting calls follow. */
  private long policyVersion = NEVER;

  PolicyOffers(
      Calls calls, Rules rules, Procedures procedures, PolicyLookup lookup, VacancyQuestions ask) {
    this.loop = calls.loop();
    this.rules = rules;
    this.procedures = procedures;
    this.calls = calls;
    this.lookup = lookup;
    this.choice = new PolicyChoice(loop, lookup);
    this.outcomes = new PolicyOutcomes(loop, procedures, lookup);
    this.gates = new Gates(ask, this::advanceOnce);
    this.waiting =
        new WaitingCalls(loop, rules.settings().uri(), procedures.waitingBytes, gates::forget);
  }

  // ------------------------------------------------------------------------------- offering

  /** Offers a new call, or makes it wait. */
  void begin(PendingCall call, Active policy, Payload payload) {
    PolicyCall state = lookup.attach(call, policy);
    if (policyVersion != lookup.version()) {
      followEdits();
      lookup.update(state); // The edit may be newer than the match.
    }
    if (triedVersion != procedures.version() && !waiting.isEmpty()) {
      // Waiting calls get a new callee first.
      advance(() -> waiting.queuesOf(call.procedure, state.policy.split()));
    }
    submit(state, payload);
  }

  /** A call never overtakes the calls that wait for the same callees. */
  private void submit(PolicyCall state, Payload payload) {
    while (true) {
      Registration candidates = candidates(state);
      if (candidates == null && choice.isForConnector(state)) {
        passToConnector(state, payload);
        return;
      }
      boolean isNext = !state.mayWait() || waiting.queueFor(state) == null;
      Callee callee =
          candidates != null && isNext ? choice.choose(state, candidates, gates::isClosed) : null;
      if (candidates == null || callee == null) {
        waitOrFail(state, candidates, payload);
        return;
      }
      if (offer(state, candidates, callee, payload)) {
        return;
      }
    }
  }

  private @Nullable Registration candidates(PolicyCall state) {
    return choice.candidates(state, procedures.match(state.call.procedure));
  }

  /** The call leaves its policy, because a connector has its own limits and retries. */
  private void passToConnector(PolicyCall state, Payload payload) {
    PendingCall call = state.call;
    callEnded(state);
    state.offeredAt = loop.now();
    call.extras().policy = null;
    call.extras().leftPolicy = state;
    calls.timeouts().resume(call);
    calls.answerItself(call, new Call(call.request, call.options, call.procedure, payload));
  }

  /** Returns false if the callee has refused the call at once. */
  private boolean offer(PolicyCall state, Registration candidates, Callee callee, Payload payload) {
    if (candidates.policy == InvocationPolicy.JUMP_CONSISTENT_HASH
        && state.call.options.routingKey() == null) {
      fail(state, WampUris.INVALID_ARGUMENT, CallAdmission.ROUTING_KEY_MISSING);
      return true;
    }
    state.isIdempotent = lookup.isIdempotent(state, candidates);
    gates.pass(callee);
    outcomes.offering(state, callee);
    Rejection rejection = calls.offers().offerTo(state.call, candidates, callee, payload);
    if (rejection != null) {
      noteRefusal(state, callee, rejection);
    }
    return rejection == null;
  }

  /** Called when a callee of another loop or node did not take the call. */
  void rejected(PolicyCall state, Callee callee, Rejection rejection, Payload payload) {
    noteRefusal(state, callee, rejection);
    if (state.isWithdrawn) {
      failWithdrawn(state);
      return;
    }
    lookup.update(state);
    submit(state, payload);
  }

  private void noteRefusal(PolicyCall state, Callee callee, Rejection rejection) {
    outcomes.withdrawn(state);
    state.call.callee = null;
    state.obstacle = rejection;
    if (!state.mayWait()
        || rejection == Rejection.UNSUPPORTED
        || rejection == Rejection.CIRCUIT_OPEN
        || rejection == Rejection.SESSION_INFO_TOO_LARGE) {
      state.call.extras().reject(callee, rejection);
      return;
    }
    if (rejection == Rejection.BUSY || rejection == Rejection.OVER_BUDGET) {
      gates.closeUntilVacant(callee);
    } else {
      gates.pause(callee);
    }
    keepTicking();
  }

  /**
   * Offers a call again after its callee was lost or unavailable.
   *
   * @param hasOtherCallee whether there is a callee that has not had the call
   * @return false if the call may not move; it is then left without an answer
   */
  boolean retry(
      PolicyCall state, Callee callee, Payload payload, Cause cause, boolean hasOtherCallee) {
    boolean hasAlternative = hasOtherCallee || lookup.connectorHasShare(state);
    if (!(hasAlternative || state.mayWait()) || state.isWithdrawn || !isAllowed(state)) {
      return false;
    }
    Retries limits = state.policy.retries();
    if (state.retries >= limits.attempts() || !state.counts.takeRetry(limits, cause, loop.now())) {
      state.counts.add(Event.RETRY_REFUSED);
      return false;
    }
    state.retries++;
    state.hasWaited = false;
    state.counts.add(Event.RETRIED);
    loop.count(Counter.CALLS_REROUTED);
    if (hasAlternative) {
      state.call.decline(callee);
    }
    rejected(state, callee, Rejection.DECLINED, payload);
    return true;
  }

  /**
   * Offers a call again whose callee was lost, and lets it wait even if no policy does.
   *
   * @return false if the call may not move; it is then left without an answer
   */
  boolean moveOrWait(PendingCall call, Callee gone, Payload payload, Duration wait) {
    PolicyCall own = call.policy();
    PolicyCall state = own == null ? lookup.attach(call, lookup.forIdempotentCalls()) : own;
    if (!state.mayWait() || state.isStranded) {
      state.waiting = new Waiting(wait, Integer.MAX_VALUE); // The memory budget limits them.
      state.isStranded = true;
    }
    if (own != null) {
      return calls.offers().retry(call, gone, Cause.LOSS);
    }
    state.retries++; // A call without a policy has no retry budget.
    loop.count(Counter.CALLS_REROUTED);
    call.decline(gone);
    rejected(state, gone, Rejection.DECLINED, payload);
    return true;
  }

  /**
   * Starts the next attempt of a call with Bondy's {@code _retries}.
   *
   * @return false if the call gets none; it is then left without an answer
   */
  boolean repeat(PolicyCall state, BondyCall bondy, Cause cause) {
    PendingCall call = state.call;
    Payload kept = call.extras().kept();
    boolean isWanted =
        state.retries < bondy.retries()
            && bondy.deadline() - loop.now() > 0
            && !call.killed
            && !state.isWithdrawn;
    if (!isWanted
        || kept == null
        || call.callee == null
        || !bondy.isRetriedAfter(call.callee)
        || !isAllowed(state)) {
      return false;
    }
    if (!lookup.allowsRetry(state)
        || !state.counts.takeRetry(state.policy.retries(), cause, loop.now())) {
      state.counts.add(Event.RETRY_REFUSED);
      return false;
    }
    state.counts.add(Event.RETRIED);
    loop.count(Counter.CALLS_REROUTED);
    Payload payload = kept.onHeap();
    PolicyCall next =
        lookup.attach(calls.attempts().next(call, payload), lookup.forRetries(call.procedure));
    next.retries = state.retries + 1;
    submit(next, payload);
    return true;
  }

  // -------------------------------------------------------------------------------- waiting

  private void waitOrFail(PolicyCall state, @Nullable Registration candidates, Payload payload) {
    if (!state.mayWait() || isHopeless(state, candidates)) {
      failUnserved(state, candidates, "");
      return;
    }
    String noRoom = waiting.add(state, payload, false);
    CallQueue queue = waiting.queueFor(state);
    PolicyCall surplus =
        noRoom == null || queue == null ? null : queue.surplusOver(state.call.caller);
    if (noRoom != null && surplus != null) {
      shed(surplus, noRoom);
    }
    if (noRoom != null) {
      noRoom = waiting.add(state, payload, true);
    }
    if (noRoom != null) {
      shed(state, noRoom);
      return;
    }
    calls.timeouts().resume(state.call);
    awaitCallee(state, candidates);
  }

  /** Waiting does not help if every callee lacks a feature or has an open circuit breaker. */
  private static boolean isHopeless(PolicyCall state, @Nullable Registration candidates) {
    return candidates != null
        && !PolicyChoice.any(candidates, callee -> !state.call.wasRejectedBy(callee))
        && state.obstacle != Rejection.DECLINED
        && state.obstacle != Rejection.GONE;
  }

  private void awaitCallee(PolicyCall state, @Nullable Registration candidates) {
    CallQueue queue = state.queue;
    if (queue != null && candidates != null) {
      gates.notifyOf(candidates, queue);
    }
    if (queue != null && PolicyChoice.any(candidates, PolicyChoice::isConnected)) {
      queue.endStarvation();
    } else if (queue != null) {
      queue.starve(state.counts);
    }
    keepTicking();
  }

  private void keepTicking() {
    if (!isScheduled()) {
      loop.timers().schedule(this, loop.now() + TICK_NANOS);
    }
  }

  /** Works by mail, so that payloads are sent before another timer can end their calls. */
  @Override
  public void expired(long nowNanos) {
    loop.post(loop, this::tick, 0);
  }

  private void tick() {
    if (policyVersion != lookup.version()) {
      followEdits();
    }
    gates.tick();
    if (triedVersion != procedures.version()) {
      advanceAll();
    } else {
      advance(() -> waiting.nextQueues(QUEUES_PER_TICK));
    }
    if (!waiting.isEmpty()) {
      keepTicking();
    }
  }

  /** Applies edited policies to the calls that wait, so that a correction releases them. */
  private void followEdits() {
    policyVersion = lookup.version();
    for (PolicyCall state : waiting.queues().stream().flatMap(CallQueue::calls).toList()) {
      if (lookup.update(state)) {
        candidates(state); // Sets the variant.
        waiting.move(state);
      }
    }
    advanceAll();
  }

  private void advanceAll() {
    triedVersion = procedures.version();
    advance(waiting::queues);
  }

  /** Advances some queues until none of them can. */
  private void advance(Supplier<List<CallQueue>> queues) {
    boolean isStuck = waiting.isEmpty();
    while (!isStuck) {
      isStuck = true;
      for (CallQueue queue : queues.get()) {
        while (advanceOnce(queue)) {
          isStuck = false;
        }
      }
    }
  }

  /** Offers, moves or ends the next call of a queue. Returns false if it has to keep waiting. */
  private boolean advanceOnce(CallQueue queue) {
    if (queue.isEmpty()) {
      return false;
    }
    PolicyCall state = queue.next();
    Registration candidates = candidates(state);
    if (candidates == null && choice.isForConnector(state)) {
      if (isAllowed(state)) {
        passToConnector(state, waiting.remove(state));
      } else {
        failForbidden(state);
      }
      return true;
    }
    if (!state.variant.equals(queue.key.variant())) {
      waiting.move(state);
      triedVersion = NEVER; // Its queue may be new, and unknown to the gates.
      return true;
    }
    Callee callee = candidates == null ? null : choice.choose(state, candidates, gates::isClosed);
    if (candidates == null || callee == null) {
      if (isHopeless(state, candidates)) {
        failUnserved(state, candidates, "");
        return true;
      }
      awaitCallee(state, candidates);
      return false;
    }
    if (!isAllowed(state)) {
      failForbidden(state);
    } else if (isOverloaded(queue, state)) {
      shed(state, "the callees cannot keep up with the waiting calls");
    } else {
      queue.served(state.call.caller, loop.now());
      Payload payload = waiting.remove(state);
      if (!offer(state, candidates, callee, payload)) {
        submit(state, payload);
      }
    }
    return true;
  }

  /**
   * Fails the waiting calls that are no longer allowed, and returns how many calls it looked at.
   */
  int revokeForbidden(Participant caller, Predicate<AccessRequest> isRevoked) {
    List<PendingCall> open = caller.calls();
    for (PendingCall call : open) {
      PolicyCall state = call.policy();
      if (state != null && isRevoked.test(AccessRequest.of(call.procedure, call.options))) {
        state.isRevoked = true;
        if (state.queue != null) {
          failForbidden(state);
        }
      }
    }
    return open.size();
  }

  private void failForbidden(PolicyCall state) {
    loop.count(Counter.NOT_AUTHORIZED);
    fail(state, WampUris.NOT_AUTHORIZED, "may not call " + state.call.procedure + " any more");
  }

  private boolean isAllowed(PolicyCall state) {
    return switch (rules.decide(state.call.caller.peer, Action.CALL, state.call.procedure)) {
      case ALLOW -> true;
      case ASK -> !state.isRevoked;
      case DENY -> false;
    };
  }

  /**
   * A queue that stays non-empty for longer than a call can wait is overloaded, not just absorbing
   * a burst. Calls that have used half of their time are then shed, so that callees work only on
   * calls that can still succeed.
   */
  private boolean isOverloaded(CallQueue queue, PolicyCall state) {
    long limit = state.waitNanos();
    if (state.call.timeoutMillis() > 0) {
      limit =
          Math.min(limit, TimeUnit.MILLISECONDS.toNanos(calls.timeouts().limitMillis(state.call)));
    }
    return queue.standingNanos(loop.now()) >= limit && loop.now() - state.waitingSince > limit / 2;
  }

  // --------------------------------------------------------------------------------- ending

  /** Counts a callee's final answer or its loss, before the call ends or moves. */
  void invocationEnded(PolicyCall state, @Nullable Uri error) {
    Callee callee = state.offeredTo;
    outcomes.ended(state, error, loop.now());
    if (callee != null && error == null && gates.isPaused(callee)) {
      loop.post(loop, () -> gates.probe(callee), 0);
    }
  }

  /** Ends a call if it waits, and otherwise keeps it from going to any further callee. */
  void withdraw(PolicyCall state) {
    state.isWithdrawn = true;
    if (state.queue != null) {
      failWithdrawn(state);
    }
  }

  private void failWithdrawn(PolicyCall state) {
    loop.count(Counter.CALLS_CANCELED);
    fail(state, WampUris.CANCELED, "cancelled by the caller while it waited for a callee");
  }

  /** Handles the call's own timeout. Returns whether the call was waiting, and has now ended. */
  boolean timedOut(PolicyCall state) {
    if (state.queue == null) {
      outcomes.ended(state, WampUris.TIMEOUT, loop.now());
      return false;
    }
    state.counts.add(Event.EXPIRED);
    fail(state, WampUris.TIMEOUT, "no callee took the call within its time limit");
    return true;
  }

  /**
   * Counts the timeout that was about to happen, so that a timeout of {@code min_timeout} counts.
   */
  void canceledAtDeadline(PolicyCall state) {
    outcomes.ended(state, WampUris.TIMEOUT, state.call.extras().deadlineNanos());
  }

  void waitedTooLong(PolicyCall state) {
    state.counts.add(Event.EXPIRED);
    long millis = TimeUnit.NANOSECONDS.toMillis(state.waitNanos());
    failUnserved(state, candidates(state), "; the call has waited for " + millis + " ms");
  }

  /** Releases what the policy holds for a call that has its final answer. */
  void callEnded(PolicyCall state) {
    waiting.remove(state);
    outcomes.withdrawn(state);
    state.counts.retryBudget().callEnded();
  }

  private void shed(PolicyCall state, String reason) {
    state.counts.add(Event.SHED);
    fail(state, WampUris.UNAVAILABLE, reason);
  }

  private void failUnserved(PolicyCall state, @Nullable Registration candidates, String suffix) {
    Uri procedure = state.call.procedure;
    if (candidates != null) {
      Rejection reason = obstacle(state, candidates);
      fail(state, reason.error(), reason.text() + suffix);
    } else if (procedures.isRegistered(procedure)) {
      String text = "no callee has a label that the policy " + state.policy.name() + " selects";
      fail(state, WampUris.NO_AVAILABLE_CALLEE, text + suffix);
    } else if (state.isStranded) {
      fail(state, WampUris.CANCELED, "the callee left, and may have executed the call");
    } else if (state.retries > 0) {
      fail(state, WampUris.NO_AVAILABLE_CALLEE, "no other callee has registered" + suffix);
    } else {
      Uri error =
          loop.nodes().outOfReach().isEmpty()
              ? WampUris.NO_SUCH_PROCEDURE
              : WampUris.NETWORK_FAILURE;
      fail(state, error, "no reachable callee has registered " + procedure + suffix);
    }
  }

  private static Rejection obstacle(PolicyCall state, Registration candidates) {
    Rejection known = state.mayWait() ? state.obstacle : state.call.rejection();
    if (known != null) {
      return known;
    }
    return PolicyChoice.any(candidates, PolicyChoice::isConnected)
        ? Rejection.BUSY
        : Rejection.UNREACHABLE;
  }

  private void fail(PolicyCall state, Uri error, String text) {
    if (error.equals(WampUris.UNAVAILABLE)) {
      loop.count(Counter.CALLS_REFUSED_UNAVAILABLE);
    }
    if (state.retries == 0) {
      calls.finish(state.call, Errors.notDispatched(state.call.request, error, text));
    } else {
      calls.finish(state.call, error, Errors.dispatchedUnknown(text));
    }
  }
}
