package io.starling.router.dealer;

import io.starling.router.dealer.PendingCall.Chunk;
import io.starling.router.loop.LongMap;
import io.starling.router.loop.Loop;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Accepted;
import io.starling.router.port.NodeMessage.Continued;
import io.starling.router.port.NodeMessage.Failed;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.NodeMessage.Rejected;
import io.starling.router.port.NodeMessage.Yielded;
import io.starling.router.port.Rejection;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.WhenFull;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Yield;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The calls from other nodes to this loop's callees in all realms, by node and call number.
 *
 * <p>Threads: belongs to one loop.
 */
public final class CallsFromNodes {

  private static final Payload RESPONSE_DROPPED =
      Payload.of(
          "the callee has responded, but this realm's queue for the caller's node is full; its size"
              + " depends on cluster.link.queue and on the heap size");

  private final Loop loop;
  private final Map<RemoteNode, LongMap<RemoteCall>> open = new HashMap<>();

  public CallsFromNodes(Loop loop) {
    this.loop = loop;
  }

  /**
   * Offers a call to a callee, or sends a rejection.
   *
   * @param callee the addressed session, null if it has ended
   */
  public void offered(RemoteNode from, Offered offer, @Nullable Participant callee) {
    if (!from.isReachable()) {
      return; // The link ended while the offer was in flight, so no caller is waiting.
    }
    Rejection rejection = take(from, offer, callee);
    if (rejection != null) {
      reject(from, offer, rejection);
    } else if (offer.more()) {
      from.sendPaced(loop.index(), new Accepted(offer.call()));
    }
  }

  private @Nullable Rejection take(
      RemoteNode from, Offered offer, @Nullable Participant participant) {
    LocalCallee callee =
        participant == null ? null : participant.registration(offer.registration());
    if (callee == null) {
      return Rejection.GONE;
    }
    LongMap<RemoteCall> calls = open.computeIfAbsent(from, node -> new LongMap<>());
    Uri procedure = offer.procedure();
    RemoteCall call =
        new RemoteCall(from, offer, procedure == null ? callee.uri : procedure, calls, loop.now());
    if (callee.isDetached && call.isOfTask()) {
      return Rejection.GONE; // The caller's node has not heard of it yet.
    }
    // Add it first, because an INVOCATION that cannot be sent ends the call immediately.
    calls.put(call.number, call);
    Rejection rejection = callee.home.take(call, callee, offer.payload());
    if (rejection != null) {
      calls.remove(call.number);
    } else {
      call.invoked();
    }
    return rejection;
  }

  /** Rejects a call, because too many of its realm's messages are waiting on this node. */
  public void shed(RemoteNode from, Offered offer) {
    reject(from, offer, Rejection.OVER_BUDGET);
  }

  /** Delivers the next chunk of a call. */
  public void continued(RemoteNode from, Continued message) {
    RemoteCall call = find(from, message.call());
    LocalCallee callee = call == null ? null : call.taker;
    if (call != null && callee != null) {
      callee.home.takeChunk(call, callee, new Chunk(message.payload(), message.more()));
    }
  }

  /** Called when the caller has stopped waiting, or wants the callee interrupted. */
  public void released(RemoteNode from, long number, @Nullable CancelMode interrupt) {
    RemoteCall call = find(from, number);
    if (call != null) {
      call.killed = interrupt == CancelMode.KILL;
      release(call, interrupt);
    }
  }

  private static void release(RemoteCall call, @Nullable CancelMode interrupt) {
    LocalCallee callee = call.taker;
    if (callee != null) {
      callee.home.release(call, callee, interrupt);
    }
  }

  private @Nullable RemoteCall find(RemoteNode from, long number) {
    LongMap<RemoteCall> calls = open.get(from);
    return calls == null ? null : calls.get(number);
  }

  /** Interrupts the callees that work for the callers of an unreachable node. */
  public void forget(RemoteNode node) {
    LongMap<RemoteCall> calls = open.remove(node);
    if (calls != null) {
      List<RemoteCall> abandoned = new ArrayList<>(calls.size());
      calls.forEach((number, call) -> abandoned.add(call));
      abandoned.forEach(call -> release(call, interrupt(call)));
    }
  }

  private static @Nullable CancelMode interrupt(RemoteCall call) {
    LocalCallee callee = call.taker;
    return callee != null && !call.killed && callee.has(Feature.CALL_CANCELING)
        ? CancelMode.KILLNOWAIT
        : null;
  }

  // ------------------------------------------------------------------------------- answers

  /** Sends an answer of the callee, whose payload is borrowed. */
  void answer(RemoteCall call, Answer answer) {
    NodeMessage message =
        switch (answer) {
          case Answer.Success(Yield yield) ->
              new Yielded(call.number, yield.options(), yield.payload());
          case Answer.Failure(Error error) ->
              new Failed(call.number, error.details(), error.error(), error.payload());
        };
    if (!call.node.send(
        loop.index(), message, WhenFull.inCall(answer.payload(), answer.progress()))) {
      if (answer.progress()) {
        release(call, interrupt(call));
      }
      fail(call.node, call.number, WampUris.NETWORK_FAILURE, RESPONSE_DROPPED);
    }
  }

  /** The arguments return with a rejection. Without room for them, the call gets an error. */
  private void reject(RemoteNode from, Offered offer, Rejection reason) {
    Rejected message = new Rejected(offer.call(), reason, offer.payload());
    if (!from.send(loop.index(), message, WhenFull.FAIL_CALL)) {
      fail(from, offer.call(), reason.error(), Payload.of(reason.text()));
    }
  }

  /** Fails a call whose callee left before it answered. */
  void abandon(RemoteCall call) {
    Departure departure = Departure.of(call.taker);
    fail(call.node, call.number, departure.error(), departure.payload());
  }

  /** Called after an internal error in handling an offer. */
  public void failed(RemoteNode from, Offered offer) {
    RemoteCall call = find(from, offer.call());
    if (call != null) {
      release(call, interrupt(call));
      call.ended();
    }
    fail(
        from,
        offer.call(),
        WampUris.INTERNAL_ERROR,
        Payload.of("the router failed while it handled the call"));
  }

  /** Sends an error on the callee's behalf. */
  private void fail(RemoteNode node, long call, Uri error, Payload payload) {
    node.sendPaced(loop.index(), new Failed(call, ErrorDetails.DEFAULT, error, payload));
  }
}
