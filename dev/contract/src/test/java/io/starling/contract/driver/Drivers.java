package io.starling.contract.driver;

import static java.util.stream.Collectors.joining;

import io.starling.contract.node.Testbed;
import io.starling.wamp.message.SerializerFormat;
import java.nio.file.Path;
import java.util.List;

/** All drivers, and the node that is configured for them. */
public final class Drivers implements AutoCloseable {

  private final List<Driver> all =
      List.of(
          new WampDriver(SerializerFormat.MSGPACK),
          new DurableEventsDriver(),
          new ConsumerDriver(),
          new MqttDriver(),
          new MqttGroupDriver(),
          new GraphQlDriver(),
          new DurableGraphQlDriver(),
          new GatewayDriver(),
          new AgentDriver(),
          new PolicyDriver(),
          new TaskDriver(),
          new ConnectorDriver(),
          new WebhookDriver(),
          new BridgeDriver(),
          new RabbitDriver(),
          new MqttBridgeDriver(),
          new PostgresDriver(),
          new KafkaDriver());

  public List<Driver> all() {
    return all;
  }

  public Testbed testbed(Path directory, String... moreSettings) {
    return new Testbed(
        directory,
        all.stream().map(Driver::configuration).collect(joining()) + String.join("", moreSettings));
  }

  @Override
  public void close() {
    all.forEach(Driver::close);
  }
}
