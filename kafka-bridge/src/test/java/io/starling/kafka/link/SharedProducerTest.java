package io.starling.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.errors.InterruptException;
import org.junit.jupiter.api.Test;

/** Producers whose login fails. */
class SharedProducerTest {

  private final List<MockProducer<byte[], byte[]>> made = new ArrayList<>();
  private final Deque<Runnable> later = new ArrayDeque<>();
  private final SharedProducer shared = new SharedProducer(this::make, later::add);

  private Producer<byte[], byte[]> make() {
    made.add(new MockProducer<>());
    return made.getLast();
  }

  private void measure(String name, double value) {
    MetricName known = new MetricName(name, "producer-metrics", "", Map.of());
    made.getLast()
        .setMockMetrics(
            known,
            new Metric() {
              @Override
              public MetricName metricName() {
                return known;
              }

              @Override
              public Object metricValue() {
                return value;
              }
            });
  }

  @Test
  void aProducerWhoseFirstLoginFailedIsMadeAnew() {
    Producer<byte[], byte[]> first = shared.get();
    later.remove().run();
    assertThat(shared.get()).isSameAs(first);

    measure("failed-authentication-total", 1);
    later.remove().run();
    assertThat(shared.get()).isSameAs(first);

    measure("successful-authentication-total", 1);
    later.remove().run();

    assertThat(made.getFirst().closed()).isTrue();
    assertThat(shared.get()).isNotSameAs(first);
    assertThat(later).hasSize(1);
  }

  /** It logs in anew by itself, and has what was given to it. */
  @Test
  void aProducerThatHasWrittenIsKept() {
    Producer<byte[], byte[]> first = shared.get();
    measure("record-send-total", 1);
    measure("failed-authentication-total", 1);
    measure("successful-authentication-total", 1);
    later.remove().run();

    assertThat(shared.get()).isSameAs(first);
    assertThat(later).isEmpty();
  }

  @Test
  void aProducerThatThrowsIsMadeAnewUnlessItsCallerWasInterrupted() {
    Producer<byte[], byte[]> first = shared.get();
    measure("record-send-total", 1);
    later.remove().run();

    shared.discard(first, new InterruptException("the thread ends"));
    assertThat(later).isEmpty();
    assertThat(Thread.interrupted()).isTrue(); // Kafka's exception has set it.

    shared.discard(first, new KafkaException("in an error state"));
    later.remove().run();
    assertThat(made.getFirst().closed()).isTrue();
    assertThat(shared.get()).isNotSameAs(first);
  }

  @Test
  void aProducerThatCannotBeClosedIsMadeAnewAsWell() {
    Producer<byte[], byte[]> first = shared.get();
    made.getFirst().closeException = new KafkaException("cannot be closed");

    shared.discard(first, new KafkaException("in an error state"));
    later.removeLast().run();

    assertThat(shared.get()).isNotSameAs(first);
  }

  @Test
  void whatCannotBeMadeIsTriedAgainAfterAWhile() {
    List<String> tries = new ArrayList<>();
    SharedProducer failing =
        new SharedProducer(
            () -> {
              tries.add("no token");
              throw new KafkaException("no token");
            },
            later::add);

    assertThatThrownBy(failing::get).hasMessage("no token");
    assertThatThrownBy(failing::get).hasMessage("no token");
    assertThat(tries).hasSize(1);

    later.remove().run();
    assertThatThrownBy(failing::get).hasMessage("no token");
    assertThat(tries).hasSize(2);
  }

  @Test
  void whatStillCannotBeMadeIsTriedLessOften() {
    List<String> tries = new ArrayList<>();
    SharedProducer failing =
        new SharedProducer(
            () -> {
              tries.add("no token");
              throw new KafkaException("no token");
            },
            later::add);

    for (int turn = 0; turn < 100; turn++) {
      assertThatThrownBy(failing::get).hasMessage("no token");
      later.remove().run();
    }
    assertThat(tries).hasSizeBetween(10, 30);
  }

  @Test
  void afterTheEndThereIsNone() {
    shared.get();
    shared.close();
    later.remove().run();

    assertThat(later).isEmpty();
    assertThatThrownBy(shared::get).isInstanceOf(KafkaException.class);
  }

  @Test
  void aRetiredProducerWithASilentBrokerDoesNotBlockTheStop() {
    CompletableFuture<Duration> patience = new CompletableFuture<>();
    Semaphore answer = new Semaphore(0);
    SharedProducer stuck =
        new SharedProducer(
            () ->
                new MockProducer<>() {
                  @Override
                  public void close(Duration timeout) {
                    patience.complete(timeout);
                    answer.acquireUninterruptibly();
                  }
                },
            later::add);
    assertThat(stuck.get()).isNotNull();

    stuck.retire();
    stuck.close();

    assertThat(patience.join()).isPositive();
    assertThatThrownBy(stuck::get).hasMessageContaining("stopping");
    answer.release();
  }
}
