package io.starling.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

/** A leader that gets no fetches, in virtual time. {@code LeaderOutageTest} has real brokers. */
class PartitionLeadersTest {

  private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
  private static final Node BROKER = new Node(2, "127.0.0.1", 9092);

  private boolean answers = true;
  private long now;

  private final MockConsumer<byte[], byte[]> consumer =
      new MockConsumer<>("none") {
        @Override
        public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> all, Duration wait) {
          if (!answers) {
            throw new TimeoutException();
          }
          return Map.of(PARTITION, 0L);
        }
      };
  private final PartitionLeaders leaders = new PartitionLeaders(consumer, 0);

  @Test
  void onlyALongSilenceIsAProblem() {
    consumer.assign(List.of(PARTITION));
    assertThat(problemAfter(61, BROKER)).isNull();

    answers = false;
    assertThat(problemAfter(30, BROKER)).isNull();
    assertThat(problemAfter(10, BROKER)).contains("orders-0", "127.0.0.1:9092");
    assertThat(problemAfter(1, null)).contains("orders-0 has no leader");

    answers = true;
    assertThat(problemAfter(11, BROKER)).isNull();
  }

  @Test
  void anotherNodesPartitionIsIgnored() {
    answers = false;
    assertThat(problemAfter(60, BROKER)).isNull();
  }

  private String problemAfter(int seconds, Node leader) {
    var partition = new PartitionInfo("orders", 0, leader, new Node[0], new Node[0]);
    String problem = null;
    for (int i = 0; i < seconds; i++) {
      now += Duration.ofSeconds(1).toNanos();
      problem = leaders.inspect(List.of(partition), now);
    }
    return problem;
  }
}
