package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.WhenFull;
import io.starling.router.protocol.NodeRequest.Stranded;
import io.starling.wamp.message.InvocationPolicy;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Watches the open invocations of a detached callee, whose process may have crashed. While another
 * callee is connected, it offers each invocation back to the caller's loop. Only that loop knows
 * whether the call may run twice; see {@link Calls#mayTakeBack}.
 *
 * <p>Threads: belongs to the callee's loop.
 */
public final class StrandedCalls extends Timer {

  /** A client that has only lost its connection usually resumes within this time. */
  private static final long INTERVAL = TimeUnit.SECONDS.toNanos(2);

  private static final Duration WAIT_FOR_ROOM = Duration.ofSeconds(30);

  /** A node can hear that a callee was replaced before it gets the route to the new one. */
  private static final Duration WAIT_FOR_ROUTE = Duration.ofSeconds(2);

  private final Participant participant;
  private final Procedures procedures;
  private final Loop loop;
  private boolean hasOffered;
  private boolean hasMoved;

  StrandedCalls(Participant participant, Procedures procedures) {
    this.participant = participant;
    this.procedures = procedures;
    this.loop = participant.peer.loop();
  }

  /** Returns how long a call that its detached callee has lost should wait for another callee. */
  static Duration waitForReplacement(Callee gone, Procedures procedures) {
    if (!gone.isDetached || gone.options.isLastResort()) {
      return Duration.ZERO;
    }
    Registration callees = procedures.find(gone.options, gone.uri);
    if (PolicyChoice.any(callees, PolicyChoice::isConnected)) {
      return WAIT_FOR_ROOM;
    }
    boolean mayBeReplaced =
        gone.options.invoke() == InvocationPolicy.SINGLE
            && gone instanceof RemoteCallee remote
            && remote.node.takesCalls();
    return mayBeReplaced ? WAIT_FOR_ROUTE : Duration.ZERO;
  }

  void start() {
    loop.timers().schedule(this, loop.now() + INTERVAL);
  }

  void stop() {
    loop.timers().cancel(this);
  }

  /** Called when a caller stops waiting for one of the invocations. */
  void released() {
    hasMoved |= hasOffered;
  }

  /** Returns whether another callee may have taken one of the calls. */
  boolean hasMoved() {
    return hasMoved;
  }

  @Override
  public void expired(long nowNanos) {
    if (participant.peer.link().isAttached()) {
      participant.watch(null);
      return; // A draining session has resumed, and stays marked as detached.
    }
    start();
    for (OfferedCall call : participant.invocations()) {
      LocalCallee callee = call.taker;
      if (callee != null
          && PolicyChoice.any(
              procedures.find(callee.options, callee.uri), PolicyChoice::isConnected)) {
        hasOffered = true;
        offerBack(call, callee);
      }
    }
  }

  private void offerBack(OfferedCall call, LocalCallee callee) {
    switch (call) {
      case PendingCall local -> loop.post(local.home.loop(), () -> decide(local, callee), 0);
      case RemoteCall remote -> {
        Stranded offer = new Stranded(remote.number);
        Asked message =
            new Asked(loop.index(), procedures.clusterName(), offer.procedure(), offer.payload());
        boolean _ = remote.node.send(loop.index(), message, WhenFull.SHED); // The timer repeats it.
      }
    }
  }

  /** Runs on the caller's loop. The callee's loop must end the invocation before the next offer. */
  private void decide(PendingCall call, LocalCallee callee) {
    if (call.home.mayTakeBack(call, callee)) {
      call.home.loop().post(loop, () -> giveBack(call, callee), 0);
    }
  }

  private void giveBack(PendingCall call, LocalCallee callee) {
    if (isScheduled()) {
      callee.home.giveBack(call, callee);
    }
  }
}
