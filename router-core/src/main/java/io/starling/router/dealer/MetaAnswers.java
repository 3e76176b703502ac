package io.starling.router.dealer;

import io.starling.router.heap.HeapSize;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.meta.MetaCall;
import io.starling.router.port.Link;
import io.starling.router.realm.Errors;
import io.starling.router.realm.ReservedUris;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Yield;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.serializer.ReadableValues;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.TimeUnit;

/**
 * Passes the answers of one of the router's own procedures to the call that has asked.
 *
 * <p>Threads: belongs to the caller's loop.
 */
final class MetaAnswers implements MetaCall.Answers {

  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Calls calls;
  private final PendingCall call;

  MetaAnswers(Calls calls, PendingCall call) {
    this.calls = calls;
    this.call = call;
  }

  @Override
  public void result(Payload payload) {
    if (!call.done) {
      Payload readable = readable(payload);
      calls.end(call);
      calls.ended().addResult(call);
      calls.deliver(call, new Result(call.request, ResultDetails.DEFAULT, readable));
    }
  }

  /** Other services, such as connectors, return application data, which must stay as it is. */
  private Payload readable(Payload result) {
    Link link = call.caller.peer.link();
    return ReservedUris.contain(call.procedure)
        ? new ReadableValues(calls.loop().payloads(), link.format(), link.messageSizeMax())
            .result(result)
        : result;
  }

  @Override
  public void onEnd(Runnable action) {
    if (call.done) {
      action.run();
    } else {
      call.extras().onEnd = action;
    }
  }

  @Override
  public long optionBytes() {
    return HeapSize.of(call.options);
  }

  @Override
  public boolean takesProgress() {
    return call.options.receiveProgress();
  }

  @Override
  public boolean progress(Payload payload) {
    if (call.done) {
      return false;
    }
    calls.answered(
        call,
        new Answer.Success(
            new Yield(call.request, YieldOptions.of(true, null), readable(payload))));
    return !call.done;
  }

  @Override
  public void whenWritable(Runnable action) {
    if (call.done) {
      return;
    }
    Loop loop = calls.loop();
    if (!call.caller.peer.link().isAbove(loop.limits().outboundSoft() / 4)) {
      action.run();
      return;
    }
    Timer poll =
        new Timer() {
          @Override
          public void expired(long nowNanos) {
            whenWritable(action);
          }
        };
    loop.timers().schedule(poll, loop.now() + POLL_NANOS);
  }

  @Override
  public void error(Uri error, Payload payload) {
    fail(new Error(MessageType.CALL, call.request, ErrorDetails.DEFAULT, error, payload));
  }

  @Override
  public void decline(Uri error, String text) {
    fail(Errors.notDispatched(call.request, error, text));
  }

  private void fail(Error error) {
    if (!call.done) {
      calls.end(call);
      calls.ended().addError(call, error.error());
      if (error.error().equals(WampUris.NOT_AUTHORIZED)) {
        call.caller.peer.reportForbidden(calls.realm(), MessageType.CALL, call.procedure);
      }
      calls.deliver(call, error);
    }
  }
}
