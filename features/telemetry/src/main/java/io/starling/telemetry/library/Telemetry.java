package io.starling.telemetry.library;

import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.starling.kit.Condition;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.http.ClientTls;
import io.starling.router.port.Span;
import io.starling.router.port.Tracer;
import io.starling.telemetry.TelemetryProvider;
import io.starling.wamp.message.TraceContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records spans with the OpenTelemetry SDK.
 *
 * <p>A span follows its parent's sampling decision. New traces are sampled by a ratio.
 *
 * <p>Threads: safe for all.
 */
final class Telemetry implements Feature, Tracer {

  /** The subject of the alarm. */
  static final String SUBJECT = "telemetry.otlp";

  /** Clients choose the names of refused calls, which must not fill the queue's memory. */
  private static final int NAME_MAX = 256;

  private final ConfiguredSdk sdk;
  private final Outbox outbox;
  private final io.opentelemetry.api.trace.Tracer tracer;
  private final double share;

  Telemetry(ConfiguredSdk sdk, Outbox outbox) {
    this.sdk = sdk;
    this.outbox = outbox;
    this.tracer = sdk.tracer();
    this.share = sdk.share();
  }

  @Override
  public Map<String, ClientTls> tlsFiles() {
    return Map.of("OTEL_EXPORTER_OTLP_*", sdk.tlsFiles());
  }

  // ---------------------------------------------------------------------------- recording

  @Override
  public Extensions extensions() {
    return Extensions.of(Tracer.class, this);
  }

  @Override
  public Span begin(Span.Kind kind, String name, @Nullable TraceContext parent) {
    if (isSkipped(parent)) {
      return parent == null ? new Unsampled() : Span.NONE;
    }
    return new Recorded(
        tracer
            .spanBuilder(name.length() > NAME_MAX ? name.substring(0, NAME_MAX) : name)
            .setParent(Contexts.extract(parent))
            .setSpanKind(SpanKind.valueOf(kind.name()))
            .startSpan());
  }

  /** Samples before the SDK does, which would create ids and a span for every message. */
  private boolean isSkipped(@Nullable TraceContext parent) {
    if (Double.isNaN(share)) {
      return false;
    }
    return parent == null ? ThreadLocalRandom.current().nextDouble() >= share : !parent.isSampled();
  }

  /** The root of an unsampled trace. It passes the sampling decision on to later spans. */
  private static final class Unsampled implements Span {

    @Override
    public boolean isRecorded() {
      return false;
    }

    @Override
    public TraceContext next(@Nullable TraceContext parent) {
      IdGenerator ids = IdGenerator.random();
      return TraceContext.of(ids.generateTraceId(), ids.generateSpanId(), false, null);
    }

    @Override
    public Span with(String attribute, Object value) {
      return this;
    }

    @Override
    public void end(@Nullable String error) {}
  }

  // ------------------------------------------------------------------------------ sending

  @Override
  public List<Measure> measures() {
    return List.of(
        TelemetryProvider.SPANS.of(outbox.sent(), "sent"),
        TelemetryProvider.SPANS.of(outbox.lost(), "lost"));
  }

  @Override
  public List<Condition> conditions() {
    return List.of(alarm(this::problems));
  }

  static Condition alarm(Supplier<Map<String, String>> problems) {
    return new Condition("collector_away", Condition.Severity.WARNING, problems);
  }

  private Map<String, String> problems() {
    String failure = outbox.failure();
    if (failure != null) {
      return Map.of(SUBJECT, "the collector does not accept traces, so they are lost: " + failure);
    }
    return outbox.hasOverflowedRecently()
        ? Map.of(
            SUBJECT,
            "spans were lost because the collector accepts them too slowly; lower telemetry.sample,"
                + " or raise OTEL_BSP_MAX_QUEUE_SIZE")
        : Map.of();
  }

  @Override
  public void close() {
    sdk.close();
  }
}
