/**
 * Serves MQTT 3.1, 3.1.1 and 5 clients as sessions of the router, and connects to other brokers.
 *
 * <p>Start here: {@link io.starling.mqtt.MqttProvider}.
 */
module io.starling.mqtt {
  requires static transitive org.jspecify;
  requires info.picocli;
  requires io.netty.buffer;
  requires io.netty.common;
  requires io.netty.transport;
  requires io.starling.administration;
  requires io.starling.cli;
  requires io.starling.kit;
  requires io.starling.router;
  requires io.starling.security;
  requires io.starling.settings;
  requires io.starling.store;
  requires io.starling.transport;
  requires io.starling.wamp;
  requires org.slf4j;

  opens io.starling.mqtt.bridge to
      info.picocli;
  opens io.starling.mqtt.cli to
      info.picocli;

  provides io.starling.kit.FeatureProvider with
      io.starling.mqtt.MqttProvider,
      io.starling.mqtt.bridge.MqttBridgeProvider;
}
