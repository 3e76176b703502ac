package io.starling.router.dealer;

import io.starling.router.dealer.PendingCall.Chunk;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.router.port.Rejection;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Payload;
import org.jspecify.annotations.Nullable;

/**
 * Delivers calls to callees: directly on this loop, by mail to another loop, or by message to
 * another node. {@link CallerMail} delivers the answers.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class CalleeMail {

  private final Loop loop;
  private final CallsToNodes nodes;

  CalleeMail(Loop loop, CallsToNodes nodes) {
    this.loop = loop;
    this.nodes = nodes;
  }

  /**
   * Returns whether a callee is on this loop, so that it takes or rejects an offer synchronously.
   */
  boolean isHere(Callee callee) {
    return callee instanceof LocalCallee local && local.home.loop() == loop;
  }

  /**
   * Offers a call.
   *
   * @return why the callee rejects it; null if it took the call, or is on another loop or node. Its
   *     reply then arrives at {@link Calls} or {@link Offers}
   */
  @Nullable Rejection offer(PendingCall call, Callee callee, Payload payload) {
    // Hot path: one instanceof is cheaper than a switch.
    if (!(callee instanceof LocalCallee local)) {
      return nodes.offer(call, (RemoteCallee) callee, payload);
    }
    if (local.home.loop() == loop) {
      return local.home.take(call, local, payload);
    }
    payload.retain();
    loop.post(
        local.home.loop(),
        new Offer(call, local, new Chunk(payload, call.isProgressive())),
        payload.size());
    return null;
  }

  /**
   * Sends the next chunk to a callee that has taken the call. Takes over the payload's reference.
   *
   * @return false if the queue for the callee's node is full
   */
  boolean next(PendingCall call, Callee callee, Chunk chunk) {
    return switch (callee) {
      case LocalCallee local -> {
        loop.post(local.home.loop(), new NextChunk(call, local, chunk), chunk.payload().size());
        yield true;
      }
      case RemoteCallee remote -> nodes.next(call, remote, chunk);
    };
  }

  /** Tells the callee that the caller has stopped waiting, optionally with an INTERRUPT. */
  void release(PendingCall call, Callee callee, @Nullable CancelMode interrupt) {
    switch (callee) {
      case LocalCallee local when local.home.loop() == loop ->
          local.home.release(call, local, interrupt);
      case LocalCallee local ->
          loop.post(local.home.loop(), () -> local.home.release(call, local, interrupt), 0);
      case RemoteCallee remote -> nodes.release(call, remote, interrupt);
    }
  }

  /** Ignores further answers from the remote callee of an ended call. */
  void forget(PendingCall call) {
    if (call.callee instanceof RemoteCallee remote) {
      nodes.forget(call, remote);
    }
  }

  /** From the caller's to the callee's loop; answered by {@code rejected} or {@code accepted}. */
  private record Offer(PendingCall call, LocalCallee callee, Chunk chunk) implements Mail {

    @Override
    public void deliver() {
      Rejection rejection = callee.home.take(call, callee, chunk.payload());
      Loop from = callee.home.loop();
      if (rejection != null) {
        Payload payload = chunk.payload().retain();
        from.post(call.home.loop(), new Rejected(call, callee, rejection, payload), payload.size());
      } else if (chunk.more()) {
        from.post(call.home.loop(), () -> call.home.chunks().accepted(call), 0);
      }
    }

    @Override
    public void failed() {
      callee.home.loop().post(call.home.loop(), () -> call.home.failed(call), 0);
    }

    @Override
    public void discard() {
      chunk.payload().release();
    }
  }

  /** From the callee's back to the caller's loop, with the payload to offer again. */
  private record Rejected(
      PendingCall call, LocalCallee callee, Rejection rejection, Payload payload) implements Mail {

    @Override
    public void deliver() {
      callee.unburdened();
      call.home.offers().rejected(call, callee, rejection, payload);
    }

    @Override
    public void failed() {
      call.home.failed(call);
    }

    @Override
    public void discard() {
      payload.release();
    }
  }

  /** From the caller's to the callee's loop. */
  private record NextChunk(PendingCall call, LocalCallee callee, Chunk chunk) implements Mail {

    @Override
    public void deliver() {
      callee.home.takeChunk(call, callee, chunk);
    }

    @Override
    public void failed() {
      callee.home.loop().post(call.home.loop(), () -> call.home.failed(call), 0);
    }

    @Override
    public void discard() {
      chunk.payload().release();
    }
  }
}
