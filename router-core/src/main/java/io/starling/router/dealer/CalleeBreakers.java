package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.CircuitBreakerSettings;
import io.starling.router.port.Counter;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.retry.CircuitBreaker;
import java.util.List;

/**
 * Applies a realm's circuit breakers to calls. Each callee has its own breakers, which all loops of
 * this node share. Each node judges a callee by the calls of its own callers.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class CalleeBreakers {

  /** The breaker that admitted a call, and whether a timeout of that call counts as a failure. */
  record Admission(CircuitBreaker breaker, boolean countsTimeout) {}

  private final Loop loop;
  private final Rules rules;

  CalleeBreakers(Loop loop, Rules rules) {
    this.loop = loop;
    this.rules = rules;
  }

  /** Returns whether the call may be offered to the callee. The first matching rule applies. */
  boolean admit(PendingCall call, Callee callee) {
    List<CircuitBreakerSettings> all = rules.settings().routing().circuitBreakers();
    for (int i = 0; i < all.size(); i++) {
      CircuitBreakerSettings rule = all.get(i);
      if (TopicMatch.matches(rule.match(), rule.uri(), call.procedure)) {
        CircuitBreaker breaker = callee.breaker(rule);
        boolean countsTimeout =
            call.timeoutMillis() - call.waitedMillis() >= rule.minTimeout().toMillis();
        call.extras().admission = new Admission(breaker, countsTimeout);
        return breaker.admit(loop.now());
      }
    }
    return true;
  }

  /** Any answer shows that the callee is alive, unless it reports a forwarded timeout. */
  void answered(PendingCall call, Answer answer) {
    CallExtras extras = call.extrasIfAny();
    if (extras == null || extras.admission == null) {
      return;
    }
    if (answer.message() instanceof Error error && error.error().equals(WampUris.TIMEOUT)) {
      timedOut(call);
    } else {
      extras.admission.breaker.succeeded();
    }
  }

  void timedOut(PendingCall call) {
    Admission admission = call.extras().admission;
    if (admission != null && admission.countsTimeout && admission.breaker.failed(loop.now())) {
      loop.count(Counter.CIRCUIT_BREAKERS_OPENED);
    }
  }
}
