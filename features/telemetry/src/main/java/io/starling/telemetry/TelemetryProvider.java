package io.starling.telemetry;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureLibrary;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.settings.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Declares trace export. */
@Key(name = "telemetry", doc = "Trace export.")
public final class TelemetryProvider implements FeatureProvider<TelemetrySettings> {

  private static final Metrics METRICS = new Metrics("starling.telemetry");

  /** Each of these variables enables the export. */
  private static final List<String> ENDPOINTS =
      List.of("OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT");

  /** Counts spans by outcome. */
  public static final Metric SPANS =
      METRICS.counter("spans", "Trace spans that were sent to the collector, or lost.", "outcome");

  /** Called by {@link java.util.ServiceLoader}. */
  public TelemetryProvider() {}

  @Override
  public Class<TelemetrySettings> settings() {
    return TelemetrySettings.class;
  }

  @Override
  public Feature open(TelemetrySettings settings, FeatureContext node) {
    Map<String, String> variables = new HashMap<>(System.getenv());
    variables
        .entrySet()
        .removeIf(it -> !it.getKey().startsWith("OTEL_") || it.getValue().isBlank());
    if (settings.otlp() == null && ENDPOINTS.stream().noneMatch(variables::containsKey)) {
      return new Feature() {};
    }
    Supplier<TelemetrySettings> current = node.credentials().current().follow(settings);
    return FeatureLibrary.load(name(), TraceExport.class, "telemetry.otlp")
        .open(
            new TraceExport.Collector(
                settings.otlp(),
                () -> current.get().headers(),
                settings.sample(),
                node.cluster().nodeName(),
                node.version(),
                node.messaging().outbound().unrestricted(),
                variables));
  }

  @Override
  public Stage stage() {
    return Stage.TRACING;
  }

  @Override
  public Metrics metrics() {
    return METRICS;
  }
}
