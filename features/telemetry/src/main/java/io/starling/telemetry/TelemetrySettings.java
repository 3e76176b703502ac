package io.starling.telemetry;

import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Secret;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The section {@code telemetry}: where traces go. */
public record TelemetrySettings(
    @Key(
            unset = "traces are not recorded",
            applies = Applies.AT_RESTART_WITH_SECTION,
            doc =
                "URL of a collector that accepts [traces](monitoring.md#distributed-tracing) as"
                    + " OTLP over HTTP, such as `http://127.0.0.1:4318`. The path `/v1/traces` is"
                    + " optional. `OTEL_EXPORTER_OTLP_ENDPOINT` can be set instead.")
        @Nullable String otlp,
    @Key(
            fallback = "{}",
            applies = Applies.AT_RELOAD,
            doc = "Headers for requests to the collector, such as `X-Api-Key`.")
        Map<String, Secret> headers,
    @Key(
            fallback = "0.01",
            min = "0",
            max = "1",
            doc =
                "Probability that a request, call or event without a trace context"
                    + " starts a new trace. An existing trace keeps its own sampling decision.")
        double sample) {

  /** Refuses what is no address. */
  public TelemetrySettings {
    headers = Map.copyOf(headers);
    if (otlp != null && !otlp.matches("https?://[^/\\s?#]+(/[^\\s?#]*)?")) {
      throw ConfigException.of("otlp", "must be a URL such as http://127.0.0.1:4318");
    }
  }
}
