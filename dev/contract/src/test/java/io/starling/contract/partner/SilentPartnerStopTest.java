package io.starling.contract.partner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.contract.Member;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops a node whose partners accept connections, and have never answered. {@link
 * PartnerFailuresTest} stops one whose partners fall silent later.
 */
@FullTier
class SilentPartnerStopTest {

  /** The manual's ten seconds, and five for a stalled machine. Kafka's client gives up after 30. */
  static final Duration STOP_MAX = Duration.ofSeconds(15);

  private static final String CONFIGURATION =
      """
      realms: [{uri: shop, security_enabled: false}]
      kafka: {clients: {first: {brokers: ["%1$s"]}, second: {brokers: ["%1$s"]}}}
      mqtt-bridge: {connections: {default: {urls: ["mqtt://%1$s"]}}}
      outbound: {allow: [127.0.0.1/32]}
      telemetry: {otlp: "http://%1$s", sample: 1}
      agents: {servers: {tools: {url: "http://%1$s/mcp", realm: shop}}}
      """;

  @Test
  void theNodeStopsInTimeAndKeepsItsEventsForKafka(@TempDir Path directory) throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
      String configuration = CONFIGURATION.formatted("127.0.0.1:" + silent.getLocalPort());
      Member node = Member.start(directory, "silent", configuration);
      try {
        for (String connection : List.of("first", "second")) {
          String rules = String.join(", ", "id: %1$s", KafkaJob.IN, KafkaJob.OUT, KafkaJob.CALL);
          node.call("kafka.load", "{" + rules.formatted(connection, "com." + connection) + "}")
              .orFail();
        }
        node.call(
                "mqtt_bridge.load", "{name: m, realm: shop, out: [{topic: com.first, remote: a}]}")
            .orFail();
        publishOnEachConnection(node);
      } finally {
        assertTimeout(STOP_MAX, node::close);
      }

      try (Member restarted = Member.start(directory, "silent", configuration)) {
        await().untilAsserted(() -> assertThat(pending(restarted)).containsExactly(1L, 1L));
      }
    }
  }

  private static void publishOnEachConnection(Member node) {
    String url = "ws://" + node.node().listeners().get("http").getFirst() + "/ws";
    try (WampClient client = WampClient.connect(ClientConfig.builder(url, "shop").build()).join()) {
      client.publish("com.first", 1).join();
      client.publish("com.second", 1).join();
      await().untilAsserted(() -> assertThat(pending(node)).containsExactly(1L, 1L));
    }
  }

  private static List<Object> pending(Member node) {
    return ((List<?>) node.call("kafka.status").orFail())
        .stream().<Object>map(row -> ((Map<?, ?>) row).get("pending")).toList();
  }
}
