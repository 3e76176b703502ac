package io.starling.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.kafka.feature.BrokerBridge;
import io.starling.kafka.feature.SpoolSettings;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.testing.FullTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes that follow the same rules, because they share what is stored. */
@FullTier
class TwoNodesTest {

  private static final Duration SOON = Duration.ofMinutes(1);
  private static final int PARTITIONS = 4;

  @TempDir private Path directory;

  private BridgedRouter node(String name, String protocol, MemorySecrets stored) {
    Map<String, String> properties =
        Map.of("bootstrap.servers", TestBroker.shared().address(), "group.protocol", protocol);
    return new BridgedRouter(
        new BrokerBridge.Client(properties, SpoolSettings.DEFAULT),
        stored,
        directory.resolve(name));
  }

  /** Nothing has come to most partitions by then, so nothing of them was committed. */
  @ParameterizedTest
  @ValueSource(strings = {"classic", "consumer"})
  @Execution(CONCURRENT)
  void theyShareThePartitionsAndOneTakesOverFromTheOther(String protocol) {
    MemorySecrets stored = new MemorySecrets(new SecurityDirectory());
    String shared = "shared-" + protocol;
    BridgedRouter first = node("1", protocol, stored);
    try (first;
        BridgedRouter second = node("2", protocol, stored);
        OtherSide kafka = new OtherSide(TestBroker.shared().address())) {
      kafka.write(new ProducerRecord<>(shared, "0".getBytes(UTF_8)));
      first.load(
          """
          {"id": "%1$s", "consumers": [{"topics": ["%1$s"],
            "action": {"realm": "realm1", "topic": "com.shared"}}]}
          """
              .formatted(shared));
      await()
          .atMost(SOON)
          .until(() -> first.partitions(shared) == 2 && second.partitions(shared) == 2);

      first.bridge().close();
      for (int partition = 0; partition < PARTITIONS; partition++) {
        byte[] number = Integer.toString(partition).getBytes(UTF_8);
        kafka.write(new ProducerRecord<>(shared, partition, null, number));
      }

      await()
          .atMost(SOON)
          .until(() -> second.eventsOf("com.shared").containsAll(Set.of(0L, 1L, 2L, 3L)));
    }
  }
}
