package io.starling.mqtt.bridge;

import io.starling.kit.document.Reading;
import io.starling.kit.rule.BrokerRuleKind;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Declares the rules of the MQTT bridge. */
final class MqttRuleKind implements BrokerRuleKind<MqttRule> {

  @Override
  public String name() {
    return "mqtt_bridge";
  }

  @Override
  public Class<MqttRuleKeys> declaration() {
    return MqttRuleKeys.class;
  }

  @Override
  public MqttRule parse(Map<String, @Nullable Object> document, Reading reading) {
    return MqttRuleReader.read(document, reading);
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        name: legacy
        realm: realm1
        connection: default
        out: [{topic: com.shop., match: prefix, remote: shop/}]
        in: [{remote: meters/, topic: com.meters., match: prefix}]
        """);
  }

  @Override
  public MqttRule withState(MqttRule rule, Map<String, String> starts) {
    return rule.withStarts(starts);
  }
}
