package io.starling.mqtt.bridge;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.http.ClientTls;
import io.starling.kit.rule.BrokerRuleFeature;
import io.starling.kit.rule.RuleMetrics;
import io.starling.settings.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Declares the MQTT bridge. */
@Key(name = "mqtt-bridge", doc = "The bridge to other MQTT brokers.")
public final class MqttBridgeProvider implements FeatureProvider<MqttBridgeSettings> {

  private static final RuleMetrics METRICS =
      new RuleMetrics(new Metrics("starling.mqtt.bridge"), "the remote broker", "confirmed");

  /** Called by {@link java.util.ServiceLoader}. */
  public MqttBridgeProvider() {}

  @Override
  public Class<MqttBridgeSettings> settings() {
    return MqttBridgeSettings.class;
  }

  @Override
  public Feature open(MqttBridgeSettings settings, FeatureContext node) {
    Supplier<MqttBridgeSettings> current = node.credentials().current().follow(settings);
    return new BrokerRuleFeature<>(
        new MqttBridge(current, node.messaging().outbound()), METRICS, node);
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new MqttRuleKind());
  }

  @Override
  public List<String> check(MqttBridgeSettings settings) {
    return settings.files().check(new MqttRuleKind());
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(MqttBridgeCommand.class);
  }

  @Override
  public Metrics metrics() {
    return METRICS.declared();
  }

  @Override
  public Map<String, ClientTls> tlsFiles(MqttBridgeSettings settings) {
    Map<String, ClientTls> files = new HashMap<>();
    settings
        .connections()
        .forEach(
            (name, it) -> files.put("mqtt-bridge.connections." + name + ".tls", it.tlsFiles()));
    return files;
  }
}
