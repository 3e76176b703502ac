package io.starling.telemetry.library;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.router.port.Span;
import io.starling.router.port.Tracer;
import io.starling.telemetry.TelemetryProvider;
import io.starling.telemetry.TraceExport.Collector;
import io.starling.wamp.message.TraceContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Records work with the SDK of OpenTelemetry.
 *
 * <p>Who has begun a trace says whether it is recorded. Of those that begin here, it is a share.
 *
 * <p>Threads: safe for all.
 */
final class Telemetry implements Feature, Tracer {

  /** Tells of each attempt to send; the node tells whether traces arrive. */
  private static final Logger SDK_LOG = Logger.getLogger("io.opentelemetry");

  private final Collector collector;
  private final Outbox outbox;
  private final SdkTracerProvider provider;
  private final io.opentelemetry.api.trace.Tracer tracer;

  Telemetry(Collector collector) {
    SDK_LOG.setLevel(Level.OFF);
    this.collector = collector;
    this.outbox =
        new Outbox(
            OtlpHttpSpanExporter.builder()
                .setComponentLoader(new CollectorClient(collector))
                .build());
    this.provider =
        SdkTracerProvider.builder()
            .setResource(
                Resource.getDefault().toBuilder()
                    .put("service.name", "starling")
                    .put("service.version", collector.version())
                    .put("service.instance.id", collector.node())
                    .build())
            .addSpanProcessor(outbox)
            .build();
    this.tracer = provider.get("io.starling");
  }

  // ---------------------------------------------------------------------------- recording

  @Override
  public Tracer tracer() {
    return this;
  }

  @Override
  public Span begin(Span.Kind kind, String name, @Nullable TraceContext parent) {
    if (parent == null
        ? ThreadLocalRandom.current().nextDouble() >= collector.sample()
        : !parent.isSampled()) {
      return parent == null ? new Unsampled() : Span.NONE;
    }
    return new Recorded(
        tracer
            .spanBuilder(name)
            .setParent(parent == null ? Context.root() : contextOf(parent))
            .setSpanKind(SpanKind.valueOf(kind.name()))
            .startSpan());
  }

  private static Context contextOf(TraceContext parent) {
    return Context.root()
        .with(
            io.opentelemetry.api.trace.Span.wrap(
                SpanContext.createFromRemoteParent(
                    parent.traceId(),
                    parent.spanId(),
                    TraceFlags.getSampled(),
                    TraceState.getDefault())));
  }

  /** The first work of a trace that is not recorded, which those that follow have to know. */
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
    return List.of(new Condition("collector_away", Condition.Severity.WARNING, this::away));
  }

  private Map<String, String> away() {
    String problem = outbox.problem();
    return problem == null
        ? Map.of()
        : Map.of(
            "telemetry.otlp",
            "the collector does not take traces, which are lost; start it, or correct"
                + " telemetry.otlp: "
                + problem);
  }

  @Override
  public void close() {
    provider.close();
  }
}
