package io.starling.router.dealer;

import io.starling.router.dealer.PendingCall.Chunk;
import io.starling.router.loop.LongMap;
import io.starling.router.loop.Loop;
import io.starling.router.meta.LinkNumbers;
import io.starling.router.port.Fate;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage.Accepted;
import io.starling.router.port.NodeMessage.Continued;
import io.starling.router.port.NodeMessage.Failed;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.NodeMessage.Rejected;
import io.starling.router.port.NodeMessage.Released;
import io.starling.router.port.NodeMessage.Yielded;
import io.starling.router.port.Passage;
import io.starling.router.port.Rejection;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Span;
import io.starling.router.port.WhenFull;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Yield;
import io.starling.wamp.uri.MatchPolicy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * This loop's open calls to callees on other nodes, in all realms. Both nodes identify a call by
 * its number. A late answer finds no such number and is ignored, so each call gets one final
 * answer, whatever fails.
 *
 * <p>Threads: belongs to one loop.
 */
public final class CallsToNodes {

  /** An action that waits until a draining node has answered all calls. */
  private static final class Waiting {
    private final RemoteNode node;
    private final Runnable then;
    private int left;

    Waiting(RemoteNode node, Runnable then) {
      this.node = node;
      this.then = then;
    }
  }

  private final Loop loop;
  private final LongMap<PendingCall> open = new LongMap<>();
  private final List<Waiting> waiting = new ArrayList<>();
  private final LinkNumbers numbers = new LinkNumbers(number -> open.get(number) != null);

  public CallsToNodes(Loop loop) {
    this.loop = loop;
  }

  /** Returns the index of the loop that chose a call's number. */
  public static int loopOf(long call) {
    return LinkOrder.loopOf(call);
  }

  /** Sends an offer, whose reply comes later. Returns why it cannot be sent, or null. */
  @Nullable Rejection offer(PendingCall call, RemoteCallee callee, Payload payload) {
    RemoteNode node = callee.node;
    if (!node.takesCalls()) {
      return Rejection.UNREACHABLE;
    }
    long number = numbers.next(call.home.realm(), loop.index());
    Span part = call.home.trace().part(call).with("server.address", node.name());
    Offered offer =
        new Offered(
            number,
            call.home.realm(),
            callee.registration,
            callee.session(),
            callee.options.match() == MatchPolicy.EXACT ? null : call.procedure,
            call.told.after(part),
            call.receiveProgress,
            call.isProgressive(),
            call.forwardedTimeoutMillis(),
            payload);
    if (!node.send(loop.index(), offer, WhenFull.SHED)) {
      part.end(Rejection.LINK_FULL.error().text());
      return Rejection.LINK_FULL;
    }
    call.invocation = number;
    call.part = part;
    open.put(number, call);
    if (loop.isObserved(call.home.realm())) {
      loop.tell(
          new Passage(
              call.home.realm(),
              call.procedure,
              new Call(call.request, call.options, call.procedure, payload),
              call.from(),
              callee.party(),
              Fate.FORWARDED));
    }
    return null;
  }

  /** Sends the next chunk of a call, and releases its payload. Returns false if it has no room. */
  boolean next(PendingCall call, RemoteCallee callee, Chunk chunk) {
    Continued message =
        new Continued(call.invocation, callee.session(), chunk.more(), chunk.payload());
    boolean isSent =
        callee.node.send(loop.index(), message, WhenFull.inCall(chunk.payload(), chunk.more()));
    chunk.payload().release();
    return isSent;
  }

  /** Tells the callee's node that the caller has stopped waiting. */
  void release(PendingCall call, RemoteCallee callee, @Nullable CancelMode interrupt) {
    callee.node.sendPaced(loop.index(), new Released(call.invocation, callee.session(), interrupt));
  }

  /** Stops tracking a call to a remote callee. Idempotent. */
  void forget(PendingCall call, RemoteCallee callee) {
    if (open.get(call.invocation) == call) {
      open.remove(call.invocation);
      call.part.end(null);
      callee.unburdened();
      if (!waiting.isEmpty()) {
        answeredBy(callee.node);
      }
    }
  }

  private void answeredBy(RemoteNode node) {
    for (Waiting each : List.copyOf(waiting)) {
      if (each.node.equals(node) && --each.left == 0) {
        waiting.remove(each);
        each.then.run();
      }
    }
  }

  /**
   * Runs an action when a node has answered all calls of this loop.
   *
   * @param node a node that no longer takes new calls
   */
  public void whenAnswered(RemoteNode node, Runnable then) {
    Waiting added = new Waiting(node, then);
    open.forEach(
        (number, call) -> {
          if (call.callee instanceof RemoteCallee callee && callee.node.equals(node)) {
            added.left++;
          }
        });
    if (added.left == 0) {
      then.run();
    } else {
      waiting.add(added);
    }
  }

  /** Fails or reroutes the calls to an unreachable node. */
  public void forget(RemoteNode node) {
    List<PendingCall> lost = new ArrayList<>();
    open.forEach(
        (number, call) -> {
          if (call.callee instanceof RemoteCallee callee && callee.node.equals(node)) {
            lost.add(call);
          }
        });
    for (PendingCall call : lost) {
      if (call.callee instanceof RemoteCallee callee) {
        forget(call, callee);
        call.home.lost(call, callee);
      }
    }
  }

  // ------------------------------------------------------------------------------- answers

  /** Called when the callee was invoked, and the next chunks may follow. */
  public void accepted(Accepted message) {
    PendingCall call = open.get(message.call());
    if (call != null) {
      call.home.chunks().accepted(call);
    }
  }

  /** Called when the callee was not invoked. */
  public void rejected(Rejected message) {
    PendingCall call = open.get(message.call());
    if (call != null && call.callee instanceof RemoteCallee callee) {
      forget(call, callee);
      call.home.offers().rejected(call, callee, message.reason(), message.payload());
    }
  }

  /** Called when the callee is detached; see {@link StrandedCalls}. */
  public void stranded(long number) {
    PendingCall call = open.get(number);
    if (call != null
        && call.callee instanceof RemoteCallee callee
        && call.home.mayTakeBack(call, callee)) {
      call.home.giveUp(call);
      forget(call, callee);
      call.home.abandoned(call);
    }
  }

  /** Called when the callee has a result. */
  public void yielded(Yielded message) {
    answered(
        message.call(),
        new Answer.Success(new Yield(message.call(), message.options(), message.payload())));
  }

  /** Called for an error from the callee, or from its node on its behalf. */
  public void failed(Failed message) {
    answered(
        message.call(),
        new Answer.Failure(
            new Error(
                MessageType.INVOCATION,
                message.call(),
                message.details(),
                message.error(),
                message.payload())));
  }

  private void answered(long number, Answer answer) {
    PendingCall call = open.get(number);
    if (call != null) {
      if (!answer.progress() && call.callee instanceof RemoteCallee callee) {
        forget(call, callee);
      }
      call.home.answered(call, answer);
    }
  }
}
