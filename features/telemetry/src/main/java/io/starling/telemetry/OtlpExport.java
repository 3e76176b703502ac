package io.starling.telemetry;

import io.starling.kit.Feature;
import io.starling.kit.TraceExport;

/** Sends traces by OTLP; the node finds it when it is configured. */
public final class OtlpExport implements TraceExport {

  /** Made by {@link java.util.ServiceLoader}. */
  public OtlpExport() {}

  @Override
  public Feature open(Collector collector) {
    return new Telemetry(collector);
  }
}
