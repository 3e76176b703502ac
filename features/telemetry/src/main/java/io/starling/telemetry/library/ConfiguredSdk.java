package io.starling.telemetry.library;

import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.starling.kit.http.ClientTls;
import io.starling.kit.http.OutboundPolicy;
import io.starling.telemetry.TraceExport.Collector;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The OpenTelemetry SDK, set up by its autoconfiguration from the node's settings and the {@code
 * OTEL_*} variables. Two parts are replaced: {@link CollectorClient} sends the requests, so that
 * the node's proxy and trust settings apply, and {@link Outbox} batches the spans.
 */
final class ConfiguredSdk implements ComponentLoader, AutoCloseable {

  /** The SDK logs each failed request; the node raises an alarm instead. */
  private static final Logger SDK_LOG = Logger.getLogger("io.opentelemetry");

  private static final String OTLP = "otel.exporter.otlp.";
  private static final String PATH = "/v1/traces";
  private static final String PROTOCOL = "http/protobuf";

  private final ComponentLoader libraries =
      ComponentLoader.forClassLoader(ConfiguredSdk.class.getClassLoader());
  private final Collector collector;
  private final OpenTelemetrySdk sdk;

  // The SDK's callbacks set these fields while the constructor runs.
  private OutboundPolicy outbound;
  private ClientTls tlsFiles = ClientTls.DEFAULT;
  private double share;
  private @Nullable SpanExporter exporter;
  private @Nullable Outbox outbox;

  /**
   * Sets up the SDK.
   *
   * @throws ConfigurationException if a variable is invalid
   * @throws IllegalArgumentException if a certificate or key is unusable
   */
  ConfiguredSdk(Collector collector) {
    SDK_LOG.setLevel(Level.OFF);
    this.collector = collector;
    this.outbound = collector.outbound();
    this.sdk =
        AutoConfiguredOpenTelemetrySdk.builder()
            .disableShutdownHook()
            .setComponentLoader(this)
            .addPropertiesSupplier(this::properties)
            .addPropertiesCustomizer(this::overrides)
            .addResourceCustomizer(this::describeNode)
            .addSpanExporterCustomizer((configured, _) -> takeOver(configured))
            .addSpanProcessorCustomizer(this::replaceProcessor)
            .build()
            .getOpenTelemetrySdk();
  }

  Tracer tracer() {
    return sdk.getTracer("io.starling");
  }

  /** Returns the queue of finished spans, or null if the variables disable the export. */
  @Nullable Outbox outbox() {
    return outbox;
  }

  /** Returns the share of new traces to record; NaN if {@code OTEL_TRACES_SAMPLER} decides. */
  double share() {
    return share;
  }

  private Map<String, String> properties() {
    Map<String, String> properties = new HashMap<>();
    properties.put(OTLP + "protocol", PROTOCOL);
    properties.put(OTLP + "compression", "gzip");
    properties.put("otel.attribute.value.length.limit", "1024");
    collector
        .variables()
        .forEach(
            (name, value) ->
                properties.put(name.toLowerCase(Locale.ROOT).replace('_', '.'), value));
    return properties;
  }

  private Map<String, String> overrides(ConfigProperties config) {
    share = config.getString("otel.traces.sampler") == null ? collector.sample() : Double.NaN;
    tlsFiles = tlsFilesIn(config);
    outbound = outbound.using(this::tlsFiles);
    String protocol = ofTraces(config, "protocol");
    if (collector.url() == null && !PROTOCOL.equals(protocol)) {
      throw new ConfigurationException(
          "OTEL_EXPORTER_OTLP_PROTOCOL is "
              + protocol
              + ", but only "
              + PROTOCOL
              + " is supported");
    }
    Map<String, String> overrides = new HashMap<>();
    overrides.put("otel.metrics.exporter", "none");
    overrides.put("otel.logs.exporter", "none");
    overrides.put("otel.propagators", "tracecontext");
    overrides.put(OTLP + "traces.protocol", PROTOCOL);
    String base = collector.url();
    if (base == null && config.getString(OTLP + "traces.endpoint") == null) {
      base = config.getString(OTLP + "endpoint");
    }
    if (base != null) {
      String url = base.replaceAll("/$", "");
      overrides.put(OTLP + "traces.endpoint", url.endsWith(PATH) ? url : url + PATH);
    }
    return overrides;
  }

  /** Returns the TLS files that the variables name. */
  ClientTls tlsFiles() {
    return tlsFiles;
  }

  private static ClientTls tlsFilesIn(ConfigProperties config) {
    String authorities = ofTraces(config, "certificate");
    String chain = ofTraces(config, "client.certificate");
    String key = ofTraces(config, "client.key");
    Path ca = authorities == null ? null : Path.of(authorities);
    return chain == null || key == null
        ? ClientTls.trusting(ca)
        : new ClientTls(ca, Path.of(chain), Path.of(key));
  }

  private static @Nullable String ofTraces(ConfigProperties config, String name) {
    String specific = config.getString(OTLP + "traces." + name);
    return specific == null ? config.getString(OTLP + name) : specific;
  }

  private Resource describeNode(Resource configured, ConfigProperties config) {
    Map<String, String> given = config.getMap("otel.resource.attributes");
    Map<String, String> defaults = new HashMap<>();
    defaults.put("service.version", collector.version());
    defaults.put("service.instance.id", collector.node());
    if (config.getString("otel.service.name") == null) {
      defaults.put("service.name", "starling");
    }
    defaults.keySet().removeAll(given.keySet());
    var resource = configured.toBuilder();
    defaults.forEach(resource::put);
    return resource.build();
  }

  /** Keeps the exporter for the outbox, and gives the SDK's own processor one that does nothing. */
  private SpanExporter takeOver(SpanExporter configured) {
    exporter = configured;
    return SpanExporter.composite();
  }

  private SpanProcessor replaceProcessor(SpanProcessor standard, ConfigProperties config) {
    standard.close();
    outbox = new Outbox(Objects.requireNonNull(exporter), Outbox.Sizes.of(config));
    return outbox;
  }

  @Override
  public <T> Iterable<T> load(Class<T> service) {
    HttpSenderProvider senders =
        request -> new CollectorClient(request, collector.headers(), outbound);
    return service.isInstance(senders) ? List.of(service.cast(senders)) : libraries.load(service);
  }

  @Override
  public void close() {
    sdk.close();
  }
}
