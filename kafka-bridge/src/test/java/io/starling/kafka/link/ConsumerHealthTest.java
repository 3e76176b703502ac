package io.starling.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.Test;

/** A broker accepts the connection, but is slow to answer. */
@FullTier
class ConsumerHealthTest implements ConsumerThread.Work {

  private final CountDownLatch begun = new CountDownLatch(1);

  @Test
  void oneMetadataTimeoutIsNoProblem() throws Exception {
    try (ServerSocket slow = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Connection connection =
            TestConnections.of(
                "main", "n1", Map.of("bootstrap.servers", "127.0.0.1:" + slow.getLocalPort()));
        ConsumerThread thread = new ConsumerThread("test", connection, null, List.of("t"), this)) {
      thread.start();

      assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
      assertThat(thread.health().contact().problem()).isNull();
    }
  }

  @Override
  public void begin(KafkaConsumer<byte[], byte[]> consumer) {
    begun.countDown();
  }

  @Override
  public Duration step(KafkaConsumer<byte[], byte[]> consumer) {
    return Duration.ofMinutes(1);
  }
}
