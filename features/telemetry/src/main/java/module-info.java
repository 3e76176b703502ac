/**
 * Sends traces to a collector of OpenTelemetry. A node loads the module, with the SDK, only when a
 * collector is configured.
 *
 * <p>Start here: {@link io.starling.telemetry.OtlpExport}.
 */
module io.starling.telemetry {
  requires static transitive org.jspecify;
  requires transitive io.starling.kit;
  requires transitive io.starling.router;
  requires transitive io.starling.settings;
  requires transitive io.starling.wamp;
  requires io.netty.common;
  requires io.opentelemetry.api;
  requires io.opentelemetry.common;
  requires io.opentelemetry.context;
  requires io.opentelemetry.sdk;
  requires io.opentelemetry.sdk.autoconfigure;
  requires io.opentelemetry.sdk.autoconfigure.spi;
  requires io.opentelemetry.sdk.common;
  requires io.opentelemetry.sdk.trace;
  requires java.logging;
  requires org.slf4j;

  exports io.starling.telemetry;
}
