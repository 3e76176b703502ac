package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.realm.Rules;
import java.util.concurrent.TimeUnit;

/**
 * Schedules the time limits of calls. {@link Calls#timedOut} handles those that expire.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class CallTimeouts {

  /** Applies if the realm has no maximum, because a timer that is too far away is due at once. */
  static final long TIME_LIMIT_MAX = TimeUnit.DAYS.toMillis(3_650);

  private final Loop loop;
  private final Rules rules;

  CallTimeouts(Loop loop, Rules rules) {
    this.loop = loop;
    this.rules = rules;
  }

  /** Starts the time limit of a call that has one. */
  void start(PendingCall call) {
    schedule(call, loop.now());
  }

  private void schedule(PendingCall call, long from) {
    long end = from + TimeUnit.MILLISECONDS.toNanos(limitMillis(call));
    BondyCall bondy = call.bondy();
    loop.timers().schedule(call.extras(), bondy == null ? end : bondy.capped(end));
  }

  /**
   * Makes sure that the time limit of a call with a policy runs from the call's arrival. A call
   * with retries can wait until its deadline, and has the whole limit for each callee.
   */
  void resume(PendingCall call) {
    BondyCall bondy = call.bondy();
    if (bondy != null && bondy.retries() > 0) {
      schedule(call, call.callee == null ? bondy.deadline() : loop.now());
    } else if (call.timeoutMillis() > 0 && !call.extras().isScheduled()) {
      schedule(call, call.begun);
    }
  }

  /** Returns the time limit of a call that has one, in milliseconds. */
  long limitMillis(PendingCall call) {
    return Math.min(call.timeoutMillis(), maxMillis());
  }

  /** Returns the realm's longest time limit. */
  long maxMillis() {
    long most = rules.settings().routing().callTimeoutMaximum().toMillis();
    return most == 0 ? TIME_LIMIT_MAX : most;
  }

  /** Returns whether less than 5% of a running time limit is left. */
  boolean isAboutToExpire(PendingCall call) {
    CallExtras extras = call.extrasIfAny();
    return extras != null
        && extras.isScheduled()
        && extras.deadlineNanos() - loop.now()
            < TimeUnit.MILLISECONDS.toNanos(limitMillis(call)) / 20;
  }

  /** Starts a running time limit again, after a chunk or a progressive result. */
  void restart(PendingCall call) {
    CallExtras extras = call.extrasIfAny();
    if (extras != null && extras.isScheduled()) {
      start(call);
    }
  }
}
