package io.starling.router.session;

import io.starling.router.loop.Timer;
import io.starling.router.realm.Errors;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.WampUris;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Takes a session out of service without failing a call. Most sessions never have one.
 *
 * <pre>
 *   SERVING --the node stops--> HANDING_OVER
 *      |                             |
 *      +------------ drain ----------+--> WITHDRAWING --no node routes to it--> WITHDRAWN
 * </pre>
 *
 * <p>From the first step on, the session's callees count as detached: they get a call only if no
 * other callee can take it, and a new registration may replace them.
 *
 * <p>Threads: belongs to the session's home loop.
 */
final class SessionDrain extends Timer {

  /** Open invocations are polled, so that answering a call costs nothing extra. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private enum Stage {
    SERVING,
    HANDING_OVER,
    WITHDRAWING,
    WITHDRAWN
  }

  private final Session session;
  private final Set<Runnable> waiters = new LinkedHashSet<>();
  private Stage stage = Stage.SERVING;
  private boolean refusesCalls;
  private boolean hasRefused;

  SessionDrain(Session session) {
    this.session = session;
  }

  // ------------------------------------------------------------------------------- handover

  /** Returns whether the client has neither been asked to move, nor been drained. */
  boolean isServing() {
    return stage == Stage.SERVING;
  }

  /** Asks the client to move, once the other nodes would let it register its procedures there. */
  void offerHandover() {
    stage = Stage.HANDING_OVER;
    session.realm().dealer().setDetached(session.participant(), true);
    afterRoutesSpread(
        () -> {
          if (stage == Stage.HANDING_OVER) {
            session.send(new Goodbye(Map.of(), WampUris.HANDOVER));
          }
        });
  }

  /** Called when the session is resumed. The offer may have been lost with the old connection. */
  void resumed() {
    if (stage == Stage.HANDING_OVER) {
      stage = Stage.SERVING;
    }
  }

  /** Returns whether the session may still need calls from other nodes. */
  boolean isHandingOver() {
    return stage == Stage.HANDING_OVER || stage == Stage.WITHDRAWING;
  }

  // ------------------------------------------------------------------------------- draining

  /**
   * Stops routing calls to the session. Does nothing if that has already begun.
   *
   * @param awaitOtherNodes runs a task once every node's registrations have reached all nodes.
   *     Without that, a node could lose this callee before it knows the successor
   */
  void begin(Consumer<Runnable> awaitOtherNodes) {
    if (hasBegun()) {
      return;
    }
    stage = Stage.WITHDRAWING;
    session.participant().retire();
    if (session.participant().registrationCount() == 0) {
      withdraw();
    } else {
      session.realm().dealer().setDetached(session.participant(), true);
      afterRoutesSpread(() -> awaitOtherNodes.accept(this::withdraw));
    }
  }

  private void withdraw() {
    session.realm().dealer().stopRouting(session.participant());
    afterRoutesSpread(
        () -> {
          stage = Stage.WITHDRAWN;
          notifyIfDrained();
        });
  }

  private void afterRoutesSpread(Runnable then) {
    if (session.participant().registrationCount() == 0) {
      then.run();
    } else {
      session.loop().whenRoutesActive(then);
    }
  }

  boolean hasBegun() {
    return stage == Stage.WITHDRAWING || stage == Stage.WITHDRAWN;
  }

  private boolean isDrained() {
    return stage == Stage.WITHDRAWN && session.participant().invocationCount() == 0;
  }

  /** Runs a task once the session gets no calls and has answered all of them. */
  void whenDrained(Runnable waiter) {
    waiters.add(waiter);
    notifyIfDrained();
  }

  void cancelWaiting(Runnable waiter) {
    waiters.remove(waiter);
    if (waiters.isEmpty()) {
      session.loop().timers().cancel(this);
    }
  }

  @Override
  public void expired(long nowNanos) {
    notifyIfDrained();
  }

  private void notifyIfDrained() {
    if (isDrained()) {
      List<Runnable> drained = List.copyOf(waiters);
      waiters.clear();
      drained.forEach(Runnable::run);
    } else if (!waiters.isEmpty()) {
      session.loop().timers().schedule(this, session.loop().now() + POLL_INTERVAL.toNanos());
    }
  }

  /** Returns the progress, for the session's details. */
  Map<String, Object> progress() {
    Map<String, Object> progress = new LinkedHashMap<>();
    progress.put("drained", isDrained());
    progress.put("open_invocations", (long) session.participant().invocationCount());
    return progress;
  }

  // ------------------------------------------------------------------------------- refusals

  /**
   * Forces the session to become idle, because the router stops. Calls of its procedures go to
   * other callees, and its own new calls are refused.
   */
  void comeToRest() {
    refusesCalls = true;
    session.participant().retire();
    session.realm().dealer().withdraw(session.participant());
  }

  /** Returns whether the session's new calls are refused. */
  boolean refusesCalls() {
    return refusesCalls;
  }

  /** Returns whether a refusal has shown the client that the router is stopping. */
  boolean hasRefused() {
    return hasRefused;
  }

  /** Refuses a request that the session may no longer make; false for any other. */
  boolean refuses(Message message, long request) {
    if (refusesCalls && RequestRefusals.refusesNewWork(session, message, request, Errors.STOPS)) {
      hasRefused = true;
      return true;
    }
    return hasBegun()
        && message instanceof Register
        && RequestRefusals.refusesNewWork(
            session, message, request, "the session is draining, so it cannot register procedures");
  }
}
