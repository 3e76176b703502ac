package io.starling.router.dealer;

import io.starling.router.loop.Loop;
import io.starling.router.port.Span;
import io.starling.router.port.Told;
import io.starling.router.port.Tracer;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.uri.Uri;

/**
 * Creates the spans of calls. A call's span contains its hops to other nodes. An invocation's span
 * is a child of the hop, or of the call if there is no hop.
 *
 * <p>Threads: belongs to one loop.
 */
final class CallTrace {

  private final Loop loop;
  private final Uri realm;

  CallTrace(Loop loop, Uri realm) {
    this.realm = realm;
    this.loop = loop;
  }

  /** Begins a call's span, which can start a new trace. */
  Span call(Uri procedure, Told told) {
    return loop.tracer().equals(Tracer.NONE)
        ? Span.NONE
        : loop.tracer()
            .beginCall(Span.Kind.SERVER, realm, procedure, TraceContext.of(told.attributes()));
  }

  /** Returns the request for a built-in callee, whose work belongs to the call's span. */
  static Call within(Span span, Call request) {
    if (!span.isRecorded()) {
      return request;
    }
    Told told = Told.of(null, -1, null, request.options().attributes()).after(span);
    CallOptions traced = request.options().withAttributes(told.attributes());
    return new Call(request.request(), traced, request.procedure(), request.payload());
  }

  /** Begins the span of a hop or an invocation, if the call has a trace context. */
  Span part(OfferedCall call) {
    TraceContext parent =
        loop.tracer().equals(Tracer.NONE) ? null : TraceContext.of(call.told.attributes());
    return parent == null
        ? Span.NONE
        : loop.tracer().beginCall(Span.Kind.CLIENT, realm, call.procedure, parent);
  }
}
