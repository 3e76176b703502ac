package io.starling.telemetry.library;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.telemetry.TraceExport;
import java.util.List;
import java.util.Map;

/** Exports traces with OTLP. The node loads it only if a collector is configured. */
public final class OtlpExport implements TraceExport {

  /** Called by {@link java.util.ServiceLoader}. */
  public OtlpExport() {}

  @Override
  public Feature open(Collector collector) {
    try {
      ConfiguredSdk sdk = new ConfiguredSdk(collector);
      Outbox outbox = sdk.outbox();
      if (outbox == null) {
        sdk.close();
        return new Feature() {};
      }
      return new Telemetry(sdk, outbox);
    } catch (ConfigurationException | IllegalArgumentException unusable) {
      return new Misconfigured(String.valueOf(unusable.getMessage()));
    }
  }

  /**
   * Platforms set {@code OTEL_*} variables for all their programs, so a value that this node cannot
   * use raises an alarm instead of preventing its start.
   */
  private record Misconfigured(String reason) implements Feature {
    @Override
    public List<Condition> conditions() {
      String text = "traces are not recorded; correct the OTEL_* variables and restart: " + reason;
      return List.of(Telemetry.alarm(() -> Map.of(Telemetry.SUBJECT, text)));
    }
  }
}
