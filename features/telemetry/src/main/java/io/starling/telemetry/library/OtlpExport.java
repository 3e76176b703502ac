package io.starling.telemetry.library;

import io.starling.kit.Feature;
import io.starling.telemetry.TraceExport;

/** Sends traces by OTLP; the node finds it when it is configured. */
public final class OtlpExport implements TraceExport {

  /** Made by {@link java.util.ServiceLoader}. */
  public OtlpExport() {}

  @Override
  public Feature open(Collector collector) {
    return new Telemetry(collector);
  }
}
