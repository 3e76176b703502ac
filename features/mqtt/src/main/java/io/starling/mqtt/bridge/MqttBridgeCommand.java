package io.starling.mqtt.bridge;

import io.starling.cli.DocumentCommand;
import io.starling.cli.Terminal;
import io.starling.kit.rule.BrokerRuleKind;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code starling mqtt-bridge}. */
@Command(name = "mqtt-bridge", description = "Manages the rules of the bridge to MQTT brokers.")
final class MqttBridgeCommand extends DocumentCommand {

  MqttBridgeCommand(Terminal terminal) {
    super(terminal, new MqttRuleKind());
  }

  @Override
  protected List<String> statusColumns() {
    return BrokerRuleKind.statusColumns();
  }
}
