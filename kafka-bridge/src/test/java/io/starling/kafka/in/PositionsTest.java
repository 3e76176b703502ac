package io.starling.kafka.in;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kafka.link.Connection;
import io.starling.kafka.link.TestConnections;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.rule.IncomingRule;
import io.starling.kafka.rule.IncomingRule.Start;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A {@code start: latest} rule has no offsets, and each partition has 50 old records. */
class PositionsTest {

  private static final TopicPartition FIRST = new TopicPartition("orders", 0);
  private static final TopicPartition SECOND = new TopicPartition("orders", 1);
  private static final Map<TopicPartition, OffsetAndMetadata> ENDS =
      Map.of(FIRST, new OffsetAndMetadata(50), SECOND, new OffsetAndMetadata(50));
  private static final IncomingRule RULE =
      new IncomingRule(
          "shop",
          "default",
          List.of("orders"),
          "group",
          Start.LATEST,
          null,
          null,
          null,
          null,
          null,
          null);

  private final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
  private Runnable afterLookup = () -> {};

  private final MockConsumer<byte[], byte[]> consumer =
      new MockConsumer<>("none") {
        @Override
        public synchronized Map<TopicPartition, OffsetAndMetadata> committed(
            Set<TopicPartition> all) {
          Map<TopicPartition, OffsetAndMetadata> found = Map.copyOf(offsets);
          afterLookup.run();
          return found;
        }

        @Override
        public void commitSync(Map<TopicPartition, OffsetAndMetadata> more, Duration wait) {
          offsets.putAll(more);
        }
      };

  private final Connection connection = TestConnections.of("default", "n1", Map.of());
  private final StoredTopics stored =
      new StoredTopics(new MemorySecrets(new SecurityDirectory()), Uri.of("master"), Runnable::run);
  private final TopicIdentity topics = new TopicIdentity(RULE, connection.topicIds(), stored);
  private final Positions positions =
      new Positions(Start.LATEST, topics, new Traffic((_, _) -> {}));

  @BeforeEach
  void createTopic() {
    connection.close(); // Id lookups fail.
    topics.metadataUpdated("cluster");
    consumer.assign(ENDS.keySet());
    consumer.updatePartitions(
        "orders",
        Stream.of(0, 1).map(n -> new PartitionInfo("orders", n, null, null, null)).toList());
    consumer.updateBeginningOffsets(Map.of(FIRST, 0L, SECOND, 0L));
    consumer.updateEndOffsets(Map.of(FIRST, 50L, SECOND, 50L));
  }

  @Test
  void aStartThatAnotherNodeHasJustCommittedIsKept() {
    afterLookup = () -> offsets.putAll(ENDS);

    positions.assigned(consumer, List.of(FIRST));
    positions.commit(consumer);

    assertThat(offsets).isEqualTo(ENDS);
  }

  @Test
  void aPartitionThatIsRevokedBeforeTheFirstCommitStillGetsItsStart() {
    positions.assigned(consumer, List.of(FIRST, SECOND));
    positions.forget(List.of(SECOND));
    positions.commit(consumer);

    assertThat(offsets).isEqualTo(ENDS);
  }

  @Test
  void aRuleThatHasReadTheTopicSkipsNothingEvenWithoutItsId() {
    stored.save(RULE, "orders", "cluster/old");

    positions.assigned(consumer, List.of(FIRST));

    assertThat(consumer.position(FIRST)).isZero();
  }

  @Test
  void aTopicOfAnotherKafkaClusterIsNotReplayed() {
    stored.save(RULE, "orders", "other/old");

    positions.assigned(consumer, List.of(FIRST));

    assertThat(consumer.position(FIRST)).isEqualTo(50);
  }
}
