package io.starling.node.admin;

/** Gives tests access to what {@link NodeMonitoring} serves only over HTTP. */
public final class MonitoringInternals {

  private MonitoringInternals() {}

  public static String metrics(NodeMonitoring monitoring) {
    return monitoring.writeMetrics();
  }
}
