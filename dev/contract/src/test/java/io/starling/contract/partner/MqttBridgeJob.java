package io.starling.contract.partner;

import io.starling.client.WampClient;
import io.starling.contract.Member;
import io.starling.contract.wire.MqttBrokerEnd;
import io.starling.contract.wire.Wire;
import java.io.IOException;
import java.util.List;

/** A rule of the MQTT bridge with one entry. */
final class MqttBridgeJob extends FakePartnerJob implements MqttBrokerEnd.Handler {

  private final String direction;

  MqttBridgeJob(Cell cell, String direction) throws IOException {
    super(cell);
    this.direction = direction;
  }

  @Override
  public List<String> settings() {
    return List.of("mqtt-bridge.connections." + cell.name() + ".urls=" + route.url("mqtt"));
  }

  @Override
  public void load(Member node) {
    String rule =
        "{name: %1$s, realm: shop, connection: %1$s, %2$s: [{topic: %3$s, remote: orders}]}"
            .formatted(cell.name(), direction, cell.topic());
    node.call("mqtt_bridge.load", rule).orFail();
  }

  @Override
  public void send(Member node, WampClient client) {
    client.publish(cell.topic(), 1).join();
  }

  @Override
  void serve(Wire wire) throws IOException {
    new MqttBrokerEnd(wire).serve(this);
  }

  @Override
  public String refusal(Failure failure) {
    return failure.refusesLogin() ? "bad user name or password" : "not authorized";
  }

  @Override
  public String refusal(String password) {
    return route.current().refusesLogin() ? "unknown user" : null;
  }

  @Override
  public boolean isPermitted() {
    return route.current() != Failure.PERMISSION_REFUSED;
  }

  @Override
  public void published(String topic, byte[] payload) {
    worked();
  }

  @Override
  public void subscribed(MqttBrokerEnd connection) {
    worked();
  }
}
