package io.starling.node.monitoring;

import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.router.diagnostics.traffic.MeasuredProcedures;
import io.starling.wamp.uri.Uri;

/** The metrics of the procedures that {@code metrics.procedures} selects. */
public final class ProcedureMetrics {

  public static final Metrics METRICS = new Metrics("starling.procedure");

  private static final Metric CALLS =
      METRICS.counter(
          "calls", "Calls of a selected procedure that have ended.", "realm", "procedure");
  private static final Metric ERRORS =
      METRICS.counter(
          "errors", "Calls of a selected procedure that have failed.", "realm", "procedure");
  private static final Metric SECONDS =
      METRICS.histogram(
          "seconds", "Duration of a selected procedure's calls.", "realm", "procedure");

  private ProcedureMetrics() {}

  /** Adds the series of a realm. */
  public static void addTo(Samples all, Uri realm, MeasuredProcedures procedures) {
    procedures
        .byName()
        .forEach(
            (name, counts) -> {
              String[] labels = {realm.text(), name.text()};
              all.add(CALLS.of(counts.calls().sum(), labels));
              all.add(ERRORS.of(counts.errors().sum(), labels));
              all.add(SECONDS.ofHistogram(counts.times(), labels));
            });
  }
}
