package io.starling.events.consumer;

import io.starling.events.consumer.Report.State;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.router.port.Pauses;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events of a consumer from one place on, and calls its procedure with each until the
 * event is done. It ends when nobody can be called; then another one begins where it was.
 *
 * <pre>
 *   Router.follow -> Intake -> Window -> Router.call -> done
 *                                ^                        |
 *                                +--- again, later <------+
 * </pre>
 *
 * <p>Threads: safe for all; waits for nothing.
 */
final class Dispatch {

  /** The back-off after an event's first failure. It doubles with each further failure. */
  private static final Duration BACKOFF_FIRST = Duration.ofMillis(200);

  private static final Duration BACKOFF_MAX = Duration.ofMinutes(1);

  /** How often busy callees are offered more calls, in milliseconds. */
  private static final long BUSY = 100;

  /** How often a consumer that holds events asks again for memory, in milliseconds. */
  private static final long MEMORY_RETRY = 1_000;

  private static final String NO_MEMORY =
      "the realm's memory budget for consumers is in use; speed up or pause other consumers, or"
          + " raise limits.memory-budget";

  /** Is told what becomes of it, on any thread, and must not wait. */
  interface Listener {

    /** There is more to write down. */
    void progressed();

    /** It has begun, or cannot go on, or is over. */
    void turned();
  }

  private final Definition definition;
  private final Surroundings surroundings;
  private final Listener listener;
  private final CreatorRights rights;
  private final Handler handler;
  private final Traffic traffic;

  private final long startMillis = System.currentTimeMillis();
  private final long startNanos = System.nanoTime();

  /** Guards what follows. */
  private final Object lock = new Object();

  private final Intake intake;
  private @Nullable Window window;
  private @Nullable Reading reading;
  private State state;
  private boolean hasEnded;

  /** Whether nobody took the last call, and none is open whose end would be a sign. */
  private boolean isStuck;

  /** When callees that were busy are asked to take more. */
  private @Nullable Long widens;

  private @Nullable Long wakes;

  /** When a stalled intake asks for memory again, if it still holds events. */
  private long memoryRetry;

  /**
   * Makes one that does nothing yet.
   *
   * @param before what is done already; null for a consumer that has not begun
   * @param state how the consumer went before
   */
  Dispatch(
      Definition definition,
      @Nullable Acknowledged before,
      State state,
      Surroundings surroundings,
      Listener listener) {
    this.definition = definition;
    this.surroundings = surroundings;
    this.listener = listener;
    this.state = state.waiting(null);
    this.rights = surroundings.rightsOf(definition);
    this.traffic = surroundings.trafficIn(definition.realm());
    this.handler = new Handler(definition, surroundings.router());
    this.intake =
        new Intake(
            definition.document(),
            rights::isExcludedFrom,
            state.missed(),
            traffic,
            surroundings.memoryIn(definition.realm()));
    if (before != null) {
      window =
          new Window(definition.document().window(), before.dueBy(now() + BACKOFF_MAX.toMillis()));
    }
  }

  /** Returns milliseconds since 1970, from a clock that does not jump. */
  private long now() {
    return startMillis + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  /** Begins to read. */
  void begin() {
    Window known = window;
    read(known == null ? definition.start() : new Start.After(known.acknowledged().place()));
  }

  Definition definition() {
    return definition;
  }

  // ---------------------------------------------------------------------------- reading

  private void read(Start start) {
    Reading next = new Reading();
    ConsumerDocument document = definition.document();
    synchronized (lock) {
      if (!hasEnded) {
        reading = next;
        next.following =
            surroundings
                .source()
                .follow(definition.realm(), document.match(), document.topic(), start, next);
      }
    }
  }

  /** Closes the reading. What it still delivers is ignored, and read again later. */
  private void stopReading() {
    if (reading != null) {
      reading.following.close();
      reading = null;
    }
  }

  /** Continues reading after a stall as soon as the intake allows it. */
  private void resume(Window present, long now) {
    boolean isEmpty = present.bytes() == 0;
    boolean isDue = memoryRetry - now <= 0;
    if ((isEmpty || isDue) && intake.tryResume(present, () -> surroundings.later(this::goOn, 0))) {
      read(new Start.After(present.received()));
      return;
    }
    if (isEmpty && isDue) {
      state = state.waiting(NO_MEMORY);
      listener.progressed();
    }
    memoryRetry = isDue ? now + MEMORY_RETRY : memoryRetry;
    wakeAt(memoryRetry, now);
  }

  /** One uninterrupted read of the history. */
  private final class Reading implements EventReader {

    private Following following = () -> {};

    /** Asks for the next page; null while a page is being read. */
    private @Nullable Runnable proceed;

    /** Changes the dispatch's state under its lock, unless this reading was stopped. */
    private void ifCurrent(Runnable change) {
      synchronized (lock) {
        if (equals(reading)) {
          change.run();
        }
      }
    }

    @Override
    public void begins(Place place) {
      ifCurrent(
          () -> {
            window = window == null ? emptyWindow(place) : window;
            state = state.waiting(null);
          });
      listener.turned();
      goOn();
    }

    @Override
    public void take(List<PlacedEvent> events, Runnable more) {
      ifCurrent(
          () -> {
            intake.take(Objects.requireNonNull(window), events);
            proceed = more;
            state = state.waiting(null);
            if (intake.isStalled()) {
              memoryRetry = now() + MEMORY_RETRY;
              stopReading();
            }
          });
      listener.progressed(); // Skipped events are done, and the others wait from now on.
      goOn();
    }

    /** Events of other topics are worth a report only to a history that waits for it. */
    @Override
    public void passed(Place place) {
      ifCurrent(
          () -> {
            Missed before = intake.missed();
            boolean hasMoved = intake.passed(Objects.requireNonNull(window), place);
            if (!intake.missed().equals(before)
                || (hasMoved && surroundings.keepsUnread(definition))) {
              listener.progressed();
            }
          });
    }

    /**
     * The numbers of the new position can equal those of events in the window. These events are
     * processed first; reading then restarts after them, and is moved again.
     */
    @Override
    public void moved(Place place) {
      ifCurrent(
          () -> {
            if (Objects.requireNonNull(window).bytes() == 0) {
              window = emptyWindow(place);
            } else {
              intake.drain();
              stopReading();
            }
          });
      listener.progressed();
    }

    @Override
    public void missed(long events) {
      ifCurrent(() -> intake.expired(events));
    }

    @Override
    public void waits(String reason) {
      ifCurrent(() -> state = state.waiting(reason));
      listener.progressed();
    }
  }

  private Window emptyWindow(Place place) {
    return new Window(definition.document().window(), Acknowledged.upTo(place));
  }

  // ---------------------------------------------------------------------------- calling

  /** Calls for all events whose turn it is, and has more come when there is room for them. */
  private void goOn() {
    Runnable more = null;
    synchronized (lock) {
      Window present = window;
      String refusal = rights.refusal();
      if (refusal != null) {
        stop(refusal);
      }
      if (present != null && !hasEnded) {
        more = handOut(present);
      }
    }
    if (more != null) {
      more.run();
    }
    if (isOver()) {
      listener.turned();
    }
  }

  /** Returns what has more events come; null when there is no room for them. */
  private @Nullable Runnable handOut(Window present) {
    long now = now();
    if (widens != null && widens - now <= 0) {
      widens = present.widen() ? now + BUSY : null;
      isStuck = false;
    }
    Delivery next = isStuck ? null : present.next(now);
    while (next != null) {
      Delivery open = next;
      Failure defect = open.defect();
      if (rights.isExcludedFrom(open.event().event())) { // The role may have changed since reading.
        traffic.skipped();
        finish(present, open);
        listener.progressed();
      } else if (defect == null) {
        handler.call(open, outcome -> answered(open, outcome));
      } else {
        failed(present, open, defect);
        listener.progressed();
      }
      next = present.next(now);
    }
    wakeAt(widens, now);
    wakeAt(isStuck ? null : present.due(), now); // Until then nothing is tried.
    if (intake.isStalled()) {
      resume(present, now);
    }
    if (reading == null || !present.hasRoom()) {
      return null;
    }
    Runnable more = reading.proceed;
    reading.proceed = null;
    return more;
  }

  private void wakeAt(@Nullable Long time, long now) {
    if (time != null && (wakes == null || time - wakes < 0)) {
      long next = time;
      wakes = next;
      surroundings.later(() -> woken(next), TimeUnit.MILLISECONDS.toNanos(next - now));
    }
  }

  /** It is time for something, unless it was woken earlier and has set another time since. */
  private void woken(long time) {
    synchronized (lock) {
      if (wakes == null || wakes != time) {
        return;
      }
      wakes = null;
    }
    goOn();
  }

  private void answered(Delivery delivery, CallOutcome outcome) {
    Uri handled = definition.document().procedure();
    synchronized (lock) {
      Window present = Objects.requireNonNull(window);
      switch (outcome) {
        case CallOutcome.Result _ -> {
          finish(present, delivery);
          traffic.done();
          isStuck = false;
        }
        case Failure failure when failure.isUndelivered() -> {
          busy(present, delivery);
          if (!surroundings.router().isRegistered(definition.realm(), handled)) {
            stop("no worker has registered " + handled);
          }
        }
        case Failure failure -> failed(present, delivery, failure);
      }
    }
    listener.progressed();
    goOn();
  }

  private void finish(Window present, Delivery delivery) {
    present.done(delivery);
    intake.settle(present);
  }

  /** No callee could take an event, which is no attempt. */
  private void busy(Window present, Delivery delivery) {
    present.refused(delivery);
    isStuck = present.open() == 0;
    widens = now() + BUSY;
  }

  /**
   * Schedules a retry, or dead-letters the event after its last attempt.
   *
   * <p>A worker that crashes fails all its calls, although usually one event is the cause. After a
   * crash, an event's last attempt therefore runs alone.
   */
  private void failed(Window present, Delivery delivery, Failure failure) {
    traffic.failed();
    state = state.failed(failure.text());
    int attempts = delivery.attempts() + 1;
    int limit = definition.document().attempts();
    int allowed = delivery.defect() == null ? limit : 1;
    int left = limit == 0 ? Integer.MAX_VALUE : allowed - attempts;
    boolean hasCrashed = isWorkerLost(failure);
    if (left > 0 || (hasCrashed && !present.isAlone(delivery))) {
      present.failed(delivery, nextAttempt(delivery), hasCrashed && left <= 1);
    } else {
      giveUp(present, delivery, failure);
    }
  }

  /** Returns when an event is retried whose current attempt has failed. */
  private long nextAttempt(Delivery delivery) {
    Pauses backoff = new Pauses(BACKOFF_FIRST, BACKOFF_MAX, ThreadLocalRandom.current());
    return now() + backoff.after(delivery.attempts() + 1).toMillis();
  }

  /** A topic without a durable history would acknowledge the dead letter and not store it. */
  private void giveUp(Window present, Delivery delivery, Failure failure) {
    Uri topic = Objects.requireNonNull(definition.document().deadLetter());
    if (surroundings.isDurable(definition.realm(), topic)) {
      handler.giveUp(delivery, failure, refused -> givenUp(delivery, refused));
      return;
    }
    state =
        state.failed(
            "starling.error.no_such_history: the dead-letter topic "
                + topic
                + " has no durable history, so the event is retried after "
                + failure.text());
    present.failed(delivery, nextAttempt(delivery), isWorkerLost(failure));
  }

  /** Returns whether the worker or its node disappeared during the call. */
  private static boolean isWorkerLost(Failure failure) {
    return "unknown".equals(failure.kwargs().get("dispatched"));
  }

  /** A dead letter was published, or could not be. */
  private void givenUp(Delivery delivery, @Nullable String refused) {
    synchronized (lock) {
      Window present = Objects.requireNonNull(window);
      if (refused == null) {
        traffic.givenUp();
        finish(present, delivery);
      } else {
        state = state.failed(refused);
        present.failed(delivery, nextAttempt(delivery));
      }
    }
    listener.progressed();
    goOn();
  }

  // ---------------------------------------------------------------------------- ending

  /** Hands out no more events, for a reason that may pass. */
  private void stop(String reason) {
    state = state.waiting(reason);
    hasEnded = true;
    stopReading();
  }

  /** Takes and hands out no more events; those that are open may still be done. */
  void end() {
    synchronized (lock) {
      hasEnded = true;
      stopReading();
      if (isOver()) {
        intake.close();
      }
    }
  }

  /** Returns whether it has ended and nothing is open any more. */
  boolean isOver() {
    synchronized (lock) {
      return hasEnded && (window == null || window.open() == 0);
    }
  }

  /** Returns what is done; null before it is known where the consumer begins. */
  @Nullable Acknowledged acknowledged() {
    synchronized (lock) {
      return window == null ? null : window.acknowledged();
    }
  }

  /** Returns how the consumer goes. */
  State state() {
    synchronized (lock) {
      Delivery oldest = window == null ? null : window.oldest();
      return new State(
          oldest == null ? 0 : oldest.event().unixMillis(),
          intake.missed(),
          state.waits(),
          state.lastError());
    }
  }
}
