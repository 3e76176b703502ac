package io.starling.node.config;

import io.starling.router.diagnostics.traffic.ProcedureSelection;
import io.starling.settings.Applies;
import io.starling.settings.Key;
import java.util.List;

/**
 * The section {@code metrics}.
 *
 * @param enabled whether {@code /metrics} is served
 * @param requireLogin whether {@code /metrics} needs a login that may read the node's status
 */
public record MetricsSettings(
    @Key(fallback = "true", doc = "Serves Prometheus metrics on the admin listener.")
        boolean enabled,
    @Key(
            fallback = "false",
            doc =
                "Serves `/metrics` only to administrators and observers of the master realm."
                    + " Metrics contain the names of realms, bridges and consumers.")
        boolean requireLogin,
    @Key(
            fallback = "[]",
            applies = Applies.AT_RELOAD,
            doc =
                "Procedures that have [their own"
                    + " metrics](monitoring.md#metrics-for-each-procedure).")
        List<ProcedureSelection> procedures) {

  public MetricsSettings {
    procedures = List.copyOf(procedures);
  }
}
