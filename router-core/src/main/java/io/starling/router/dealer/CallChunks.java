package io.starling.router.dealer;

import io.starling.router.dealer.PendingCall.Chunk;
import io.starling.router.loop.Peer;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Rejection;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;

/**
 * Forwards the later chunks of progressive calls, and parks them until a callee has taken the call.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class CallChunks {

  private static final int PARKED_CHUNKS_MAX = 1_000;

  private final Calls calls;
  private final Rules rules;
  private final CalleeMail callees;

  CallChunks(Calls calls, Rules rules, CalleeMail callees) {
    this.calls = calls;
    this.rules = rules;
    this.callees = callees;
  }

  /** Handles a CALL with the id of an open call: its next chunk, or a protocol violation. */
  void next(PendingCall call, Call request) {
    Peer peer = call.caller.peer;
    if (!call.moreChunks) {
      peer.violate("CALL.Request: a call with id " + call.request + " is already open");
    } else if (rules.endsForPassthru(
        peer, Role.CALLER, call.options.passthru(), request, "CALL.Options")) {
      return;
    } else if (call.procedure.equals(request.procedure())) {
      Uri denial = rules.refusal(peer, Action.CALL, call.procedure, MatchPolicy.EXACT);
      if (denial != null) {
        calls.finish(call, denial, "may not call " + call.procedure + " any more");
        calls.giveUp(call);
        return;
      }
      call.moreChunks = request.options().progress();
      calls.timeouts().restart(call);
      forward(call, new Chunk(request.payload(), call.moreChunks));
    } else if (rules.settings().strictRequestIds()) {
      peer.violate("CALL.Procedure: this request id belongs to an open call to " + call.procedure);
    }
  }

  private void forward(PendingCall call, Chunk chunk) {
    Callee callee = call.callee;
    if ((callee == null && call.policy() == null) || call.killed) {
      return;
    }
    if (callee != null && call.accepted) {
      chunk.payload().retain();
      send(call, callee, chunk);
    } else if (callee instanceof LocalCallee local && callees.isHere(local)) {
      local.home.takeChunk(call, local, chunk);
    } else if (call.extras().parkedCount() < PARKED_CHUNKS_MAX
        && call.caller.peer.keep(chunk.payload().size())) {
      call.extras().park(chunk);
    } else {
      calls.finish(call, WampUris.CANCELED, "too many chunks are waiting for a callee");
      calls.giveUp(call);
    }
  }

  /** Called when a callee on another loop or node took the first chunk. Sends the parked ones. */
  void accepted(PendingCall call) {
    Callee callee = call.callee;
    if (!call.done && callee != null) {
      call.accepted = true;
      taken(call, callee);
    }
  }

  /**
   * Posts the chunks that were parked before a callee took the call. If there were any, later
   * chunks also go by mail, even on the same loop, so that they cannot overtake.
   */
  void taken(PendingCall call, Callee callee) {
    for (Chunk chunk : call.takeParked()) {
      call.caller.peer.letGo(chunk.payload().size());
      call.accepted = true;
      send(call, callee, chunk);
    }
  }

  /** Takes over the reference to the chunk's payload. */
  private void send(PendingCall call, Callee callee, Chunk chunk) {
    if (call.done) {
      chunk.payload().release();
    } else if (!callees.next(call, callee, chunk)) {
      calls.finish(call, WampUris.NETWORK_FAILURE, Rejection.LINK_FULL.text());
      calls.giveUp(call);
    }
  }
}
