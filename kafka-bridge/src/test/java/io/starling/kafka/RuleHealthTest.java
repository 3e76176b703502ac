package io.starling.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.kit.report.Status.State;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/**
 * A rule that cannot read says why. {@code PartnerFailuresTest} has all causes, in the long tier.
 */
@FullTier
@Execution(CONCURRENT)
class RuleHealthTest {

  private static final Duration SOON = Duration.ofMinutes(1);

  private final TestBroker broker = TestBroker.shared();

  @Test
  void aRefusedLoginBlocksTheRuleUntilItIsAccepted() {
    assertBlockedUntilRepair(
        "locked",
        Map.of(
            "bootstrap.servers",
            broker.address("SCRAM"),
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "SCRAM-SHA-256",
            "sasl.jaas.config",
            TestBroker.SCRAM_LOGIN + " required username=locked password=key;"),
        "Authentication failed",
        () -> broker.addScramUser("locked", "key"));
  }

  @Test
  void aMissingTopicBlocksTheRuleUntilItExists() {
    assertBlockedUntilRepair(
        "absent",
        Map.of(
            "bootstrap.servers",
            broker.address(),
            "group.protocol",
            "consumer",
            "allow.auto.create.topics",
            "false"),
        "Kafka has no topic absent",
        () -> broker.write("absent", Stream.of("1")));
  }

  private static void assertBlockedUntilRepair(
      String name, Map<String, String> properties, String cause, Runnable repair) {
    try (BridgedRouter router = new BridgedRouter(properties)) {
      router.load(
          "{id: %1$s, consumers: [{topics: [%1$s], action: {realm: realm1, topic: com.in}}]}"
              .formatted(name));
      await().atMost(SOON).until(() -> router.wrong("kafka_blocked").toString().contains(cause));
      assertThat(router.bridge().statuses().getFirst().state()).isEqualTo(State.BLOCKED);

      repair.run();

      await().atMost(SOON).until(() -> router.bridge().statuses().getFirst().state() == State.IDLE);
      assertThat(router.wrong("kafka_blocked")).isEmpty();
    }
  }
}
