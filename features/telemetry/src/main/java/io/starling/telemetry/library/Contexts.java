package io.starling.telemetry.library;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.starling.wamp.message.TraceContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts between a message's trace context and the SDK's, with the W3C propagator. */
final class Contexts {

  private static final TextMapPropagator W3C = W3CTraceContextPropagator.getInstance();

  private static final TextMapGetter<TraceContext> HEADERS =
      new TextMapGetter<>() {
        @Override
        @SuppressWarnings("deprecation") // The interface still requires it.
        public Iterable<String> keys(TraceContext context) {
          return List.of(TraceContext.PARENT, TraceContext.STATE);
        }

        @Override
        public @Nullable String get(@Nullable TraceContext context, String key) {
          if (context == null) {
            return null;
          }
          return key.equals(TraceContext.PARENT) ? context.parent() : context.state();
        }
      };

  private Contexts() {}

  static Context extract(@Nullable TraceContext parent) {
    return parent == null ? Context.root() : W3C.extract(Context.root(), parent, HEADERS);
  }

  /** Returns a span's context. The parent's {@code tracestate} is passed on as it arrived. */
  static TraceContext inject(Span span, @Nullable TraceContext parent) {
    Map<String, String> headers = new HashMap<>();
    W3C.inject(Context.root().with(span), null, (_, name, value) -> headers.put(name, value));
    return new TraceContext(
        Objects.requireNonNull(headers.get(TraceContext.PARENT)),
        parent == null ? headers.get(TraceContext.STATE) : parent.state());
  }
}
