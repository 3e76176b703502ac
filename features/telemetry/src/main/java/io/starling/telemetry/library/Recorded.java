package io.starling.telemetry.library;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.StatusCode;
import io.starling.router.port.Span;
import io.starling.wamp.message.TraceContext;
import org.jspecify.annotations.Nullable;

/** A span of the SDK. It is recorded unless {@code OTEL_TRACES_SAMPLER} has decided otherwise. */
record Recorded(io.opentelemetry.api.trace.Span span) implements Span {

  private static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");

  @Override
  public boolean isRecorded() {
    return span.getSpanContext().isSampled();
  }

  @Override
  public TraceContext next(@Nullable TraceContext parent) {
    return Contexts.inject(span, parent);
  }

  @Override
  public Span with(String attribute, Object value) {
    if (value instanceof Number number) {
      span.setAttribute(attribute, number.longValue());
    } else {
      span.setAttribute(attribute, value.toString());
    }
    return this;
  }

  @Override
  public void end(@Nullable String error) {
    if (error != null) {
      span.setAttribute(ERROR, error).setStatus(StatusCode.ERROR);
    }
    span.end();
  }
}
