package io.starling.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FreePorts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.Test;

/** Reading that fails. */
class ConsumerThreadTest {

  @Test
  void readingBeginsAnewWhateverEndsIt() throws Exception {
    CountDownLatch tries = new CountDownLatch(2);
    List<String> failures = new CopyOnWriteArrayList<>();
    ConsumerThread thread =
        new ConsumerThread(
            "test",
            TestConnections.of(
                "main", "n1", Map.of("bootstrap.servers", "127.0.0.1:" + FreePorts.next())),
            null,
            List.of(),
            new ConsumerThread.Work() {
              @Override
              public void begin(KafkaConsumer<byte[], byte[]> consumer) {
                tries.countDown();
                throw new NoClassDefFoundError("codec");
              }

              @Override
              public Duration step(KafkaConsumer<byte[], byte[]> consumer) {
                return Duration.ZERO;
              }

              @Override
              public void failed(String reason) {
                failures.add(reason);
              }
            });

    try (thread) {
      thread.start();
      assertThat(tries.await(1, TimeUnit.MINUTES)).isTrue();
    }
    assertThat(failures).contains("java.lang.NoClassDefFoundError: codec");
  }
}
