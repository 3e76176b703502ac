import static java.nio.charset.StandardCharsets.UTF_8;

import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5BlockingClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;

/** Sends a retained greeting to a procedure with HiveMQ's client, and prints the response. */
final class HiveClient {

  private HiveClient() {}

  public static void main(String[] arguments) throws InterruptedException {
    Mqtt5BlockingClient client =
        Mqtt5Client.builder()
            .serverHost(arguments[0])
            .serverPort(Integer.parseInt(arguments[1]))
            .buildBlocking();
    client.connect();
    try (var messages = client.publishes(MqttGlobalPublishFilter.ALL)) {
      client.subscribeWith().topicFilter("hive/#").send();
      client
          .publishWith()
          .topic("hive/shout")
          .qos(MqttQos.EXACTLY_ONCE)
          .payload(messages.receive().getPayloadAsBytes())
          .responseTopic("hive/response")
          .correlationData("c1".getBytes(UTF_8))
          .send();
      Mqtt5Publish response = messages.receive();
      IO.println(
          new String(response.getPayloadAsBytes(), UTF_8)
              + " "
              + UTF_8.decode(response.getCorrelationData().orElseThrow()));
    }
    client.disconnect();
  }
}
