package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Mail;
import io.starling.wamp.message.Payload;

/**
 * Delivers answers to callers: directly on this loop, by mail to another loop, or by message to
 * another node.
 *
 * <p>Threads: belongs to the callee's loop.
 */
final class CallerMail {

  private final Loop loop;
  private final CallsFromNodes nodes;

  CallerMail(Loop loop, CallsFromNodes nodes) {
    this.loop = loop;
    this.nodes = nodes;
  }

  /** Delivers a callee's answer, whose payload is borrowed. */
  void answer(OfferedCall call, Answer answer) {
    // Hot path: one instanceof is cheaper than a switch.
    if (!(call instanceof PendingCall pending)) {
      nodes.answer((RemoteCall) call, answer);
    } else if (pending.home.loop() == loop) {
      pending.home.answered(pending, answer);
    } else {
      Payload payload = answer.payload().retain();
      loop.post(pending.home.loop(), new AnswerMail(pending, answer), payload.size());
    }
  }

  /** Reports that the callee's session left before it answered. */
  void abandon(OfferedCall call) {
    switch (call) {
      case PendingCall pending when pending.home.loop() == loop -> pending.home.abandoned(pending);
      case PendingCall pending ->
          loop.post(pending.home.loop(), () -> pending.home.abandoned(pending), 0);
      case RemoteCall remote -> nodes.abandon(remote);
    }
  }

  /** From the callee's to the caller's loop. */
  private record AnswerMail(PendingCall call, Answer answer) implements Mail {

    @Override
    public void deliver() {
      call.home.answered(call, answer);
    }

    @Override
    public void failed() {
      call.home.failed(call);
    }

    @Override
    public void discard() {
      answer.payload().release();
    }
  }
}
