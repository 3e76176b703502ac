package io.starling.telemetry;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureLibrary;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.settings.Key;
import java.util.Map;

/** Declares trace export. */
@Key(name = "telemetry", doc = "Trace export.")
public final class TelemetryProvider implements FeatureProvider<TelemetrySettings> {

  private static final Metrics METRICS = new Metrics("starling.telemetry");

  /** Counts spans by outcome. */
  public static final Metric SPANS =
      METRICS.counterWithAlias(
          "spans", "Trace spans that were sent to the collector, or lost.", "outcome");

  /** Called by {@link java.util.ServiceLoader}. */
  public TelemetryProvider() {}

  @Override
  public Class<TelemetrySettings> settings() {
    return TelemetrySettings.class;
  }

  @Override
  public Map<String, String> exemptions() {
    return Map.of(
        "counts_losses", "it handles spans, not messages; its own metric counts the lost spans");
  }

  @Override
  public Feature open(TelemetrySettings settings, FeatureContext node) {
    String collector = settings.otlp();
    if (collector == null) {
      return new Feature() {};
    }
    String url = collector.replaceAll("/$", "") + "/v1/traces";
    return FeatureLibrary.load(name(), TraceExport.class, "telemetry.otlp")
        .open(
            new TraceExport.Collector(
                url,
                settings.headers(),
                settings.sample(),
                node.name(),
                node.version(),
                node.outbound().unrestricted()));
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
