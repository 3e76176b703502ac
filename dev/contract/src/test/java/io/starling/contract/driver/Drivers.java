package io.starling.contract.driver;

import static java.util.stream.Collectors.joining;

import io.starling.contract.node.Testbed;
import io.starling.wamp.message.SerializerFormat;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** All drivers, and the node that is configured for them. */
public final class Drivers implements AutoCloseable {

  /** The features that need no driver, each with the reason. */
  public static final Map<String, String> WITHOUT_DRIVER =
      Map.of(
          "openid", "it logs browsers in, and carries no messages",
          "contracts", "it validates messages, and neither queues nor delivers any",
          "presence", "it replicates each member's current state, and carries no messages",
          "http-bridge",
              "it has no receivers and queues nothing; HttpBridgeTest covers its requests",
          "telemetry", "it exports spans, and carries no messages",
          "heartbeats", "it publishes its own events, and accepts none");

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
