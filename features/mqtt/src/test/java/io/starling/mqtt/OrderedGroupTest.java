package io.starling.mqtt;

import static io.starling.mqtt.packet.PacketType.PUBACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.Wire.Reply;
import io.starling.mqtt.persistent.SessionSettings.GroupOrder;
import io.starling.router.port.Limits;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The settings {@code group-order} and {@code group-window}. */
class OrderedGroupTest {

  private static final String GROUP = "$share/g/#";

  private static TestBroker broker(GroupOrder order, int window) {
    return new TestBroker(
        Limits.DEFAULT,
        TestSettings.withSessions(Map.of("groupOrder", order, "groupWindow", window)));
  }

  private static String topicOf(Reply message) {
    return message.toString().split(" ", 2)[0];
  }

  @Test
  void windowLimitsEachMember() {
    try (TestBroker broker = broker(GroupOrder.NONE, 2)) {
      TestClient member = broker.client(5).subscribe(GROUP, 1);
      broker.client(5).publish(2, 1, "t", "1").publish(2, 2, "t", "2").publish(2, 3, "t", "3");

      assertThat(member.received()).containsExactly("t q1: 1", "t q1: 2");
      assertThat(member.ack(PUBACK, 1).received()).containsExactly("t q1: 3");
    }
  }

  @Test
  void topicStaysWithOneMemberAndAStuckMemberDelaysNoOther() {
    try (TestBroker broker = broker(GroupOrder.TOPIC, 2)) {
      TestClient stuck = broker.client(5).subscribe(GROUP, 1);
      TestClient working = broker.client(5).subscribe(GROUP, 1);
      TestClient publisher = broker.client(5);
      IntStream.range(0, 60).forEach(i -> publisher.publish(2, i + 1, "t" + i % 20, ""));

      Map<String, Integer> counts = new HashMap<>();
      for (List<Reply> next = working.replies(); !next.isEmpty(); next = working.replies()) {
        next.forEach(message -> counts.merge(topicOf(message), 1, Integer::sum));
        next.forEach(message -> working.ack(PUBACK, message.packetId()));
      }

      assertThat(counts.values()).hasSizeBetween(4, 16).containsOnly(3);
      assertThat(stuck.replies()).hasSize(2).noneMatch(it -> counts.containsKey(topicOf(it)));
    }
  }

  @Test
  void overdueMessageMovesBeforeItsSuccessor() {
    try (TestBroker broker = broker(GroupOrder.TOPIC, 64)) {
      TestClient first = broker.client(5).subscribe(GROUP, 1);
      broker.client(5).publish(2, 1, "t", "1").publish(2, 2, "t", "2");
      TestClient second = broker.client(5).subscribe(GROUP, 1);

      for (int i = 0; i < 8; i++) {
        List.of(first, second).forEach(member -> member.send(Wire.packet(0xC0)));
        broker.advance(Duration.ofSeconds(8));
      }

      assertThat(second.received()).filteredOn(it -> it.startsWith("t")).containsExactly("t q1: 1");
      assertThat(second.ack(PUBACK, 1).received()).containsExactly("t q1: 2");
    }
  }

  static IntStream seeds() {
    return IntStream.range(0, 10);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @FullTier
  void topicsKeepTheirOrderWhileMembersComeAndGo(int seed) {
    Random random = new Random(seed);
    try (TestBroker broker = broker(GroupOrder.TOPIC, 1 + random.nextInt(3))) {
      broker.resume("keeper").request(GROUP, 1).drop();
      TestClient publisher = broker.client(5);
      Map<String, Integer> published = new HashMap<>();
      Workers workers = new Workers();
      for (int step = 1; step <= 200; step++) {
        int choice = random.nextInt(10);
        if (choice < 4) {
          String topic = "t" + random.nextInt(5);
          publisher.publish(2, step, topic, "" + published.merge(topic, 1, Integer::sum));
        } else if (workers.all.isEmpty() || choice == 4) {
          workers.all.add(new Worker(broker.client(5).request(GROUP, 1), new ArrayDeque<>()));
        } else if (choice == 5) {
          workers.drop(random.nextInt(workers.all.size()));
        } else {
          workers.acknowledge(workers.all.get(random.nextInt(workers.all.size())));
        }
        workers.read();
      }
      workers.all.add(new Worker(broker.client(5).request(GROUP, 1), new ArrayDeque<>()));
      for (workers.read(); !workers.open.isEmpty(); workers.read()) {
        workers.all.forEach(workers::acknowledge);
      }

      assertThat(workers.done).isEqualTo(published);
      assertThat(broker.store().store().table().total().messages()).isZero();
    }
  }

  private record Worker(TestClient client, Queue<Reply> unacknowledged) {}

  /** Checks that every message is the next of its topic, and the only one in flight. */
  private static final class Workers {
    final List<Worker> all = new ArrayList<>();
    final Map<String, Integer> done = new HashMap<>();
    final Set<String> open = new HashSet<>();

    void read() {
      for (Worker worker : all) {
        for (Reply message : worker.client().replies()) {
          String topic = topicOf(message);
          if (!topic.equals("SUBACK")) {
            assertThat(message).hasToString(topic + " q1: " + (done.getOrDefault(topic, 0) + 1));
            assertThat(open.add(topic)).isTrue();
            worker.unacknowledged().add(message);
          }
        }
      }
    }

    void acknowledge(Worker worker) {
      Reply message = worker.unacknowledged().poll();
      if (message != null) {
        open.remove(topicOf(message));
        done.merge(topicOf(message), 1, Integer::sum);
        worker.client().ack(PUBACK, message.packetId());
      }
    }

    void drop(int index) {
      Worker worker = all.remove(index);
      worker.unacknowledged().forEach(message -> open.remove(topicOf(message)));
      worker.client().drop();
    }
  }
}
