package io.starling.events.consumer;

import io.starling.events.consumer.Definition.Creator;
import io.starling.events.consumer.Report.State;
import io.starling.router.memory.EventReader;
import io.starling.router.memory.Following;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.Place;
import io.starling.router.memory.PlacedEvent;
import io.starling.router.memory.Start;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events of a consumer from one place on, and calls its procedure with each until the
 * event is done. It ends when nobody can be called; then another one begins where it was.
 *
 * <pre>
 *   Router.follow -> take -> Window -> Router.call -> done
 *                              ^                        |
 *                              +--- again, later <------+
 * </pre>
 *
 * <p>Threads: safe for all; waits for nothing.
 */
final class Dispatch implements EventReader {

  /**
   * How long an event waits that has failed for the first time. Each further time is twice that.
   */
  private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(200);

  private static final long PAUSE_MAX = TimeUnit.MINUTES.toNanos(1);

  /** How often it is tried whether callees that were busy take more. */
  private static final long BUSY = TimeUnit.MILLISECONDS.toNanos(100);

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
  private final @Nullable EventKey key;

  /** Guards what follows. */
  private final Object lock = new Object();

  private @Nullable Window window;
  private @Nullable Following reading;
  private @Nullable Runnable proceed;
  private State state;
  private boolean hasEnded;

  /** Whether nobody took the last call, and none is open whose end would be a sign. */
  private boolean isStuck;

  /** When callees that were busy are asked to take more. */
  private @Nullable Long widens;

  private @Nullable Long wakes;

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
    String expression = definition.document().key();
    this.key = expression == null ? null : new EventKey(expression);
    if (before != null) {
      window = new Window(definition.document().window(), before);
    }
  }

  /** Begins to read. */
  void begin() {
    Window known = window;
    Start start =
        known == null
            ? Objects.requireNonNull(Start.of(definition.document().start()))
            : new Start.After(known.acknowledged().place());
    Following opened =
        surroundings
            .source()
            .follow(
                definition.realm(),
                definition.document().match(),
                definition.document().topic(),
                start,
                this);
    synchronized (lock) {
      reading = opened;
      if (!hasEnded) {
        return;
      }
    }
    opened.close();
  }

  Definition definition() {
    return definition;
  }

  // ---------------------------------------------------------------------------- reading

  @Override
  public void begins(Place place) {
    synchronized (lock) {
      if (window == null) {
        window = new Window(definition.document().window(), Acknowledged.upTo(place));
      }
      if (!hasEnded) {
        state = state.waiting(null); // What it could not read before.
      }
    }
    listener.turned();
    goOn();
  }

  @Override
  public void take(List<PlacedEvent> events, Runnable more) {
    synchronized (lock) {
      Window present = Objects.requireNonNull(window);
      for (PlacedEvent event : events) {
        if (!present.isNew(event)) {
          continue;
        }
        if (isForCreator(event.event())) {
          present.take(event, keyOf(event.event()));
        } else {
          present.skip(event);
        }
      }
      proceed = more;
      state = state.waiting(null);
    }
    listener.progressed(); // Events that are skipped are done, and others wait from now on.
    goOn();
  }

  /** Events of other topics are worth a report only to a history that waits for it. */
  @Override
  public void passed(Place place) {
    boolean hasMoved;
    synchronized (lock) {
      hasMoved = window != null && window.passed(place);
    }
    if (hasMoved && surroundings.keepsUnread(definition)) {
      listener.progressed();
    }
  }

  private boolean isForCreator(KeptEvent event) {
    Creator creator = definition.creator();
    return event.receivers().include(0, CreatorRights.authid(creator), "");
  }

  /** Without a key a window of one keeps the order of all, and a larger one of none. */
  private @Nullable Object keyOf(KeptEvent event) {
    if (key != null) {
      return key.of(event);
    }
    return definition.document().window() == 1 ? "" : null;
  }

  @Override
  public void missed(long events) {
    synchronized (lock) {
      state =
          new State(state.behindSince(), state.missed() + events, state.waits(), state.lastError());
    }
    traffic.missed(events);
    listener.progressed();
  }

  @Override
  public void waits(String reason) {
    synchronized (lock) {
      state = state.waiting(reason);
    }
    listener.progressed();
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
    long now = System.nanoTime();
    if (widens != null && widens - now <= 0) {
      widens = present.widen() ? now + BUSY : null;
      isStuck = false;
    }
    Delivery next = isStuck ? null : present.next(now);
    while (next != null) {
      Delivery open = next;
      handler.call(open, outcome -> answered(open, outcome));
      next = present.next(now);
    }
    wakeAt(widens, now);
    wakeAt(isStuck ? null : present.due(), now); // Until then nothing is tried.
    if (!present.hasRoom()) {
      return null;
    }
    Runnable more = proceed;
    proceed = null;
    return more;
  }

  private void wakeAt(@Nullable Long time, long now) {
    if (time != null && (wakes == null || time - wakes < 0)) {
      long next = time;
      wakes = next;
      surroundings.later(() -> woken(next), next - now);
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
          present.done(delivery);
          traffic.done();
          isStuck = false;
        }
        case Failure failure when failure.isUndelivered() -> {
          busy(present, delivery);
          if (!surroundings.router().isRegistered(definition.realm(), handled)) {
            stop("nobody has registered " + handled);
          }
        }
        case Failure failure when failure.error().equals(WampUris.NETWORK_FAILURE) -> {
          busy(present, delivery); // The callee's node was lost.
        }
        case Failure failure -> failed(present, delivery, failure);
      }
    }
    listener.progressed();
    goOn();
  }

  /** No callee could take an event, which is no attempt. */
  private void busy(Window present, Delivery delivery) {
    present.refused(delivery);
    isStuck = present.open() == 0;
    widens = System.nanoTime() + BUSY;
  }

  private void failed(Window present, Delivery delivery, Failure failure) {
    traffic.failed();
    state = new State(state.behindSince(), state.missed(), state.waits(), failure.text());
    int attempts = delivery.attempts() + 1;
    int most = definition.document().attempts();
    if (most == 0 || attempts < most) {
      present.failed(delivery, System.nanoTime() + pause(attempts));
    } else {
      handler.giveUp(delivery, failure, refused -> givenUp(delivery, refused));
    }
  }

  private static long pause(int attempts) {
    return Math.min(PAUSE_MAX, PAUSE << Math.min(attempts - 1, 20));
  }

  /** A dead letter was published, or could not be. */
  private void givenUp(Delivery delivery, @Nullable String refused) {
    synchronized (lock) {
      Window present = Objects.requireNonNull(window);
      if (refused == null) {
        traffic.givenUp();
        present.done(delivery);
      } else {
        state = new State(state.behindSince(), state.missed(), state.waits(), refused);
        present.failed(delivery, System.nanoTime() + PAUSE_MAX);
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
  }

  /** Takes and hands out no more events; those that are open may still be done. */
  void end() {
    Following open;
    synchronized (lock) {
      hasEnded = true;
      open = reading;
      reading = null;
      proceed = null;
    }
    if (open != null) {
      open.close();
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
          state.missed(),
          state.waits(),
          state.lastError());
    }
  }
}
