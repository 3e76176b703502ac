package io.starling.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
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
import org.junit.jupiter.api.Test;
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

  /** A contract stands in for the full disk, because both refuse a record until a repair. */
  @Test
  void aNodeThatRefusesItsRecordsLeavesTheGroupWhileItIsReplaceable() {
    MemorySecrets stored = new MemorySecrets(new SecurityDirectory());
    try (BridgedRouter full = node("1", "classic", stored);
        BridgedRouter healthy = node("2", "classic", stored);
        OtherSide kafka = new OtherSide(TestBroker.shared().address())) {
      full.contract.enforce();
      kafka.write(new ProducerRecord<>("yielded", "0".getBytes(UTF_8)));
      full.load(
          """
          {id: yielded, consumers: [{topics: [yielded], encoding: text,
            action: {realm: realm1, topic: com.yielded}}]}
          """);
      await()
          .atMost(SOON)
          .until(() -> full.partitions("yielded") == 2 && healthy.partitions("yielded") == 2);
      for (int partition = 0; partition < PARTITIONS; partition++) {
        kafka.write(
            new ProducerRecord<>("yielded", partition, null, ("p" + partition).getBytes(UTF_8)));
      }

      await()
          .atMost(SOON)
          .until(
              () -> {
                full.bridge().setReplaceable(Set.copyOf(healthy.bridge().workingReaders()));
                return healthy.eventsOf("com.yielded").containsAll(Set.of("p0", "p1", "p2", "p3"));
              });
      assertThat(full.consumers("yielded")).isEmpty();

      full.bridge().setReplaceable(Set.of());
      await().atMost(SOON).until(() -> full.partitions("yielded") == 2);
    }
  }
}
