package io.starling.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** The rules of {@code docs/kafka.md} do what the page says, with a real broker. */
@FullTier
class KafkaPageTest {

  private static String example(String begin) throws IOException {
    String page = Files.readString(Path.of("../docs/kafka.md"));
    int start = page.indexOf(begin);
    int blank = page.indexOf("\n\n", start);
    int fence = page.indexOf("\n```", start);
    return page.substring(start, fence < 0 ? blank : Math.min(blank, fence));
  }

  @Test
  void theFirstRulesWorkBothWays() throws IOException {
    TestBroker broker = TestBroker.shared();
    try (BridgedRouter router = new BridgedRouter(broker.address());
        OtherSide kafka = new OtherSide(broker.address())) {
      kafka.write(new ProducerRecord<>("prices", "0".getBytes(UTF_8)));
      router.load(example("{\n  \"id\": \"shop\""));
      router.load(example("    {\"id\": \"audit\""));
      router.load(example("    {\"id\": \"stock\""));
      router.load(Files.readString(Path.of("../docker/compose-kafka.json")));

      router.publish("com.shop.sold", List.of(), Map.of("customer", "ann", "price", 12L));

      ConsumerRecord<byte[], byte[]> record = kafka.read("orders", 1).getFirst();
      assertThat(new String(record.key(), UTF_8)).isEqualTo("ann");
      assertThat(new String(record.value(), UTF_8))
          .contains("\"customer\":\"ann\"", "\"price\":12");
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> {
                kafka.write(new ProducerRecord<>("prices", "{\"tea\":3}".getBytes(UTF_8)));
                assertThat(router.eventsOf("com.prices.changed")).contains(Map.of("tea", 3L));
              });
      assertThat(router.bridge().rules().all())
          .extracting("id")
          .containsExactly("audit", "compose", "shop", "stock");
    }
  }
}
