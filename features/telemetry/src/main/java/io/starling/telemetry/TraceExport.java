package io.starling.telemetry;

import io.starling.kit.Feature;
import io.starling.kit.http.OutboundPolicy;
import io.starling.settings.Secret;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes the feature that sends traces to a collector; found by {@link java.util.ServiceLoader}. */
@FunctionalInterface
public interface TraceExport {

  /**
   * Where traces go.
   *
   * @param url accepts OTLP over HTTP; null to take it from the variables
   * @param headers of each request
   * @param sample share of the traces that the node begins, from 0 to 1
   * @param node its name
   * @param version of this software
   * @param variables the {@code OTEL_*} environment variables
   */
  record Collector(
      @Nullable String url,
      Supplier<Map<String, Secret>> headers,
      double sample,
      String node,
      String version,
      OutboundPolicy outbound,
      Map<String, String> variables) {}

  /** Makes the feature, which supplies the tracer as an extension. */
  Feature open(Collector collector);
}
