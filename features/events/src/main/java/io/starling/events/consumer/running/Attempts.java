package io.starling.events.consumer.running;

import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledgements;
import io.starling.events.consumer.progress.Activity;
import io.starling.events.consumer.progress.Retry;
import io.starling.events.consumer.progress.Traffic;
import io.starling.events.consumer.window.Delivery;
import io.starling.events.consumer.window.EventRef;
import io.starling.events.consumer.window.Window;
import io.starling.kit.attempt.AttemptRules;
import io.starling.kit.attempt.AttemptRules.Fate;
import io.starling.kit.attempt.AttemptRules.Ruling;
import io.starling.kit.attempt.Verdict;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.router.port.CallRequest;
import io.starling.wamp.uri.Uri;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls the worker with the events that a {@link Window} releases, and acts on each outcome: the
 * event is processed, retried, or published as a dead letter.
 *
 * <p>Threads: guarded by its dispatch's lock.
 */
final class Attempts {

  /** How often busy workers are offered more calls. */
  private static final long BUSY_MILLIS = 100;

  /** A requested pause ends the dispatch. If the pause cannot be saved, calls resume after this. */
  private static final long PAUSE_MILLIS = 10_000;

  /** The dispatch that the attempts belong to; see {@link Feed.Host} for the shared methods. */
  interface Host {

    void update(BooleanSupplier change);

    long now();

    void wakeAt(long time);

    boolean skips(KeptEvent event);

    Acknowledgements progressOf(EventRef event);

    /** Reports that the window holds fewer events. */
    void released();

    /** Ends the dispatch for a reason that may pass. */
    void stop(String reason);
  }

  /** A call that is still running after its timeout. It can outlive its dispatch. */
  record OverdueCall(long key, CompletableFuture<@Nullable Void> end) {}

  private final Definition definition;
  private final Window window;
  private final Set<OverdueCall> overdueCalls;
  private final AtomicLong deadLetters;
  private final Activity.Meter meter = new Activity.Meter();
  private final Surroundings surroundings;
  private final Host host;
  private final Handler handler;
  private final AttemptRules rules;
  private final Traffic traffic;

  /** No call starts before this time. */
  private long holdUntil;

  /** When busy workers are next offered more calls; 0 if they take all. */
  private long widenAt;

  private @Nullable String lastError;
  private long lastErrorMillis;

  /** An event that is retried only because it cannot become a dead letter, and why. */
  private @Nullable Delivery stuck;

  private @Nullable String obstacle;

  Attempts(
      Definition definition,
      Window window,
      LocalConsumer.Shared shared,
      Surroundings surroundings,
      Host host) {
    this.definition = definition;
    this.window = window;
    this.overdueCalls = shared.overdueCalls();
    this.deadLetters = shared.deadLetters();
    this.surroundings = surroundings;
    this.host = host;
    this.handler = new Handler(definition, surroundings);
    this.rules = definition.document().rules();
    this.traffic = surroundings.trafficIn(definition.realm());
  }

  /** Blocks the keys whose calls from an earlier dispatch are still running. */
  void begin() {
    overdueCalls.forEach(this::blockUntilEnded);
  }

  /** Starts all events that can start now, and returns whether there were any. */
  boolean startReady() {
    long now = host.now();
    if (widenAt != 0 && widenAt <= now) {
      widenAt = window.slots().widen() ? now + BUSY_MILLIS : 0;
    }
    if (widenAt != 0) {
      host.wakeAt(widenAt);
    }
    if (surroundings.isFenced()) {
      holdUntil = Math.max(holdUntil, now + BUSY_MILLIS);
    }
    if (holdUntil > now) {
      host.wakeAt(holdUntil);
      return false;
    }
    boolean hasStarted = false;
    for (Delivery next = window.next(now); next != null; next = window.next(now)) {
      start(next);
      hasStarted = true;
    }
    if (window.slots().quietUntil() > now) {
      host.wakeAt(window.slots().quietUntil());
    }
    return hasStarted;
  }

  private void start(Delivery delivery) {
    Failure defect = delivery.defect();
    // The role may have changed since reading.
    if (isErased(delivery) || host.skips(delivery.event().event())) {
      finish(delivery);
    } else if (defect == null) {
      Call call = new Call(delivery);
      boolean mayBeLast =
          rules.mayBeLast(delivery.retry().tally(), window.slots().isAlone(delivery));
      handler.call(delivery, mayBeLast, call::timedOut, call::ended);
    } else {
      failed(delivery, defect);
    }
  }

  /** One call of the worker. Its methods run on one event loop. */
  private final class Call {

    private final Delivery delivery;
    private @Nullable OverdueCall overdue;

    Call(Delivery delivery) {
      this.delivery = delivery;
    }

    /** The attempt has failed, but the key stays blocked until the call ends. */
    void timedOut() {
      OverdueCall call = new OverdueCall(delivery.ref().key(), new CompletableFuture<>());
      overdue = call;
      overdueCalls.add(call);
      change(
          () -> {
            blockUntilEnded(call);
            failed(delivery, CallRequest.TIMED_OUT);
          });
    }

    void ended(CallOutcome outcome) {
      if (overdue == null) {
        change(() -> answered(delivery, outcome));
      } else {
        overdueCalls.remove(overdue);
        overdue.end().complete(null);
      }
    }
  }

  private void change(Runnable change) {
    host.update(
        () -> {
          change.run();
          host.released();
          return true;
        });
  }

  private void blockUntilEnded(OverdueCall call) {
    window.block(call.key());
    CompletableFuture<?> _ = call.end().thenRun(() -> change(() -> window.unblock(call.key())));
  }

  private void answered(Delivery delivery, CallOutcome outcome) {
    switch (outcome) {
      case CallOutcome.Result _ -> {
        finish(delivery);
        traffic.done();
        meter.count(System.currentTimeMillis());
      }
      case Failure failure when failure.isUndelivered() -> busy(delivery);
      case Failure failure when failure.error().equals(Verdict.PAUSE) -> pause(delivery, failure);
      case Failure failure -> failed(delivery, failure);
    }
  }

  private boolean isErased(Delivery delivery) {
    return surroundings.isErased(definition.realm(), delivery.event());
  }

  private void finish(Delivery delivery) {
    host.progressOf(delivery.ref()).done(delivery.ref().number());
    window.done(delivery);
  }

  /** No worker could take an event, which is not an attempt. */
  private void busy(Delivery delivery) {
    window.refused(delivery);
    widenAt = host.now() + BUSY_MILLIS;
    if (window.slots().open() == 0) {
      holdUntil = Math.max(holdUntil, widenAt);
    }
    if (!surroundings
        .router()
        .isRegistered(definition.realm(), definition.document().procedure())) {
      host.stop(noWorker(definition));
    }
  }

  static String noWorker(Definition definition) {
    return "no worker has registered " + definition.document().procedure();
  }

  private void pause(Delivery delivery, Failure failure) {
    window.refused(delivery);
    setLastError(describe(delivery, failure));
    if (holdUntil < host.now() + BUSY_MILLIS) {
      surroundings.pauseForWorker(definition);
    }
    holdUntil = host.now() + PAUSE_MILLIS;
    widenAt = holdUntil;
  }

  private void failed(Delivery delivery, Failure failure) {
    if (surroundings.isFenced()) {
      // The fault is probably this node's, and another node may have processed the event.
      window.refused(delivery);
      host.stop("its node waits for the other members");
      return;
    }
    traffic.failed();
    setLastError(describe(delivery, failure));
    Ruling ruling =
        rules.judge(
            delivery.retry().tally(),
            delivery.defect() == null ? Verdict.of(failure) : Verdict.of(Verdict.Cause.REJECTION),
            window.slots().isAlone(delivery),
            ThreadLocalRandom.current());
    if (ruling.fate() != Fate.RETRIED && definition.document().deadLetter() != null) {
      giveUp(delivery, failure, ruling);
      return;
    }
    if (ruling.fate() == Fate.REJECTED) {
      setStuck(
          delivery,
          "an event was rejected with "
              + failure.error()
              + "; set dead_letter, or use 'starling consumer skip'");
    }
    retry(delivery, ruling);
  }

  /** A message can quote the payload, and the status outlives its creator's role and account. */
  private static String describe(Delivery delivery, Failure failure) {
    return delivery.isLoaded() && delivery.event().event().isUnrestricted()
        ? failure.text()
        : failure.error()
            + " (its message is hidden, because it could quote an event that only some receivers"
            + " may see)";
  }

  private void retry(Delivery delivery, Ruling ruling) {
    Retry retry = Retry.of(ruling, host.now());
    host.progressOf(delivery.ref()).failed(delivery.ref().number(), retry);
    window.failed(delivery, retry);
  }

  /** A topic without a durable history would acknowledge the dead letter and not store it. */
  private void giveUp(Delivery delivery, Failure failure, Ruling ruling) {
    Uri topic = Objects.requireNonNull(definition.document().deadLetter());
    if (isErased(delivery)) {
      finish(delivery);
    } else if (surroundings.isDurable(definition.realm(), topic)) {
      handler.giveUp(
          delivery, failure, error -> change(() -> published(delivery, failure, ruling, error)));
    } else {
      keep(
          delivery,
          failure,
          ruling,
          "starling.error.no_such_history",
          "the dead-letter topic " + topic + " has no durable history");
    }
  }

  private void published(Delivery delivery, Failure failure, Ruling ruling, @Nullable Uri error) {
    if (error == null) {
      traffic.givenUp();
      deadLetters.incrementAndGet();
      setStuck(null, null);
      finish(delivery);
    } else {
      Uri topic = definition.document().deadLetter();
      keep(
          delivery,
          failure,
          ruling,
          error.text(),
          "publishing to the dead-letter topic " + topic + " failed with " + error);
    }
  }

  /** Retries an event whose dead letter cannot be stored. */
  private void keep(
      Delivery delivery, Failure failure, Ruling ruling, String error, String reason) {
    setLastError(
        error
            + ": "
            + reason
            + ", so the event is retried; it had failed with "
            + describe(delivery, failure));
    setStuck(delivery, "a dead letter cannot be stored: " + reason);
    retry(delivery, ruling);
  }

  private void setLastError(String error) {
    lastError = error;
    lastErrorMillis = System.currentTimeMillis();
  }

  private void setStuck(@Nullable Delivery delivery, @Nullable String reason) {
    stuck = delivery;
    obstacle = reason;
  }

  Activity activity() {
    return meter.with(window.slots().open(), window.delayed());
  }

  /** Returns the error of this dispatch's last failed attempt; null if none has failed. */
  @Nullable String lastError() {
    return lastError;
  }

  long lastErrorMillis() {
    return lastErrorMillis;
  }

  /** Returns why an event cannot become a dead letter; null if there is no such event. */
  @Nullable String obstacle() {
    return stuck != null && host.progressOf(stuck.ref()).isOpen(stuck.ref().number())
        ? obstacle
        : null;
  }
}
