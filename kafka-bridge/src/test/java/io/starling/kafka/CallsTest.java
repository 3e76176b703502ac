package io.starling.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Calls that a service answers which knows only Kafka. */
@FullTier
class CallsTest {

  private static final Duration SOON = Duration.ofMinutes(1);

  private static BridgedRouter router;
  private static OtherSide kafka;

  @BeforeAll
  static void start() {
    TestBroker broker = TestBroker.shared();
    router = new BridgedRouter(broker.address());
    kafka = new OtherSide(broker.address());
  }

  @AfterAll
  static void stop() {
    router.close();
    kafka.close();
  }

  private static void load(String name, int timeout) {
    router.load(
        """
        {"id": "NAME", "calls": [{
          "match": {"realm": "realm1", "procedure": "com.NAME"},
          "action": {"topic": "NAME.requests", "key": "{{call.kwargs.sku}}",
            "options": {"timeout": TIMEOUT}},
          "reply": {"topic": "NAME.replies", "error": "{{record.headers.error}}"}}]}
        """
            .replace("NAME", name)
            .replace("TIMEOUT", Integer.toString(timeout)));
    // The topic of the replies exists, and calls go out.
    await()
        .atMost(SOON)
        .until(
            () -> router.bridge().services().find(Uri.of("realm1"), Uri.of("com." + name)) != null);
  }

  private static void reply(ConsumerRecord<byte[], byte[]> request, String value, String error) {
    ProducerRecord<byte[], byte[]> reply =
        new ProducerRecord<>(
            new String(request.headers().lastHeader("kafka_replyTopic").value(), UTF_8),
            value.getBytes(UTF_8));
    reply.headers().add(request.headers().lastHeader("kafka_correlationId"));
    if (!error.isEmpty()) {
      reply.headers().add("error", error.getBytes(UTF_8));
    }
    kafka.write(reply);
  }

  @Test
  void aRecordAsksAndAnotherOneAnswers() {
    load("stock", 60_000);

    CompletableFuture<List<Object>> tea =
        router.call("com.stock", List.of(2L), Map.of("sku", "tea"));
    CompletableFuture<List<Object>> nothing =
        router.call("com.stock", List.of(), Map.of("sku", "x"));
    for (ConsumerRecord<byte[], byte[]> request : kafka.read("stock.requests", 2)) {
      boolean isTea = new String(request.key(), UTF_8).equals("tea");
      assertThat(new String(request.value(), UTF_8))
          .isEqualTo(
              isTea
                  ? "{\"args\":[2],\"kwargs\":{\"sku\":\"tea\"}}"
                  : "{\"args\":[],\"kwargs\":{\"sku\":\"x\"}}");
      reply(request, isTea ? "{\"left\":7}" : "\"unknown\"", isTea ? "" : "com.error.unknown");
      reply(request, "\"again\"", "");
    }

    assertThat(tea.join()).isEqualTo(List.of(Map.of("left", 7L)));
    assertThatThrownBy(nothing::join).hasMessageContaining("com.error.unknown");
    await().atMost(SOON).until(() -> router.measured("late.replies") == 2);
    assertThat(router.measured("open.calls")).isZero();
  }

  @Test
  void aCallEndsWithoutAReplyWhenItsTimeIsOver() {
    load("slow", 5_000);

    CompletableFuture<List<Object>> call = router.call("com.slow", List.of(), Map.of("sku", "tea"));

    assertThatThrownBy(call::join).hasMessageContaining("wamp.error.timeout");
    assertThat(router.measured("call.timeouts")).isEqualTo(1);
  }

  @Test
  void aCallWithoutWhatTheRuleNeedsFails() {
    load("strict", 60_000);

    CompletableFuture<List<Object>> call = router.call("com.strict", List.of(), Map.of());

    assertThatThrownBy(call::join).hasMessageContaining("wamp.error.invalid_argument");
  }
}
