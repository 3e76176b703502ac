package io.starling.events.consumer;

import static io.starling.events.consumer.ConsumerNode.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampException;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Ending the delay of failed events. Each test's schedule would wait for a day. */
@Timeout(90)
@FullTier
class RetryNowTest {

  private final ConsumerNode shop = new ConsumerNode();
  private final List<Object> calls = new CopyOnWriteArrayList<>();

  @BeforeEach
  void failOnce() {
    shop.create("backoff", "24h");
    startWorker();
    shop.history.publish("bad", Map.of());
    awaitNextAttemptTomorrow(1);
  }

  @AfterEach
  void stop() {
    shop.close();
  }

  private void startWorker() {
    shop.register(
        invocation -> {
          calls.add(invocation.args().getFirst());
          if (invocation.args().getFirst().equals("bad")) {
            throw new WampException("com.billing.down", List.of(), Map.of());
          }
          return true;
        });
  }

  /** Reads {@code list}, which shows what the owner has saved. */
  private void awaitNextAttemptTomorrow(int attempts) {
    await()
        .until(
            () ->
                calls.size() == attempts
                    && call(shop.root(), "list").value() instanceof List<?> rows
                    && ((Map<?, ?>) rows.getFirst()).get("next_attempt") instanceof String time
                    && Instant.parse(time).isAfter(Instant.now().plus(Duration.ofHours(20))));
  }

  @Test
  void theCommandRetriesAtOnce() {
    assertThat(call(shop.root(), "retry", "billing").value()).isEqualTo(Map.of("retrying", 1L));

    awaitNextAttemptTomorrow(2);
  }

  @Test
  void resumeRetriesAtOnce() {
    call(shop.root(), "pause", "billing");
    assertThat(shop.get("billing").get("next_attempt")).isNull();

    call(shop.root(), "resume", "billing");

    awaitNextAttemptTomorrow(2);
  }

  @Test
  void anEditRetriesAtOnce() {
    call(shop.root(), "create", Map.of("name", "billing", "timeout", "1m"));

    awaitNextAttemptTomorrow(2);
  }

  @Test
  void aRequestIsNotRepeatedAfterARestart() {
    shop.create("backoff", "24h", "window", 2);
    awaitNextAttemptTomorrow(2);

    shop.restart();
    startWorker();
    shop.history.publish("good", Map.of());

    await().until(() -> calls.contains("good") && shop.get("billing").get("pending").equals(1L));
    assertThat(calls).containsExactly("bad", "bad", "good");
  }
}
