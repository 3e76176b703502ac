package io.starling.events.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampException;
import io.starling.events.testing.RealmPerTest;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An event that is erased while it waits in a consumer is not a loss. */
@Timeout(120)
@FullTier
class ErasedBacklogTest extends RealmPerTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private void createConsumer(Map<String, ?> settings) {
    Map<String, Object> document = new HashMap<>(settings);
    document.putAll(Map.of("name", "billing", "topic", TOPIC, "procedure", "com.bill"));
    admin("consumer.create", realm, document);
  }

  private long sell(String order, Map<String, ?> keywords) {
    return client
        .publish(PublishRequest.to(TOPIC).withArgs(order).withKwargs(keywords).withAcknowledge())
        .join()
        .orElseThrow();
  }

  private void erase(Object publication) {
    root.call(
            CallRequest.to("starling.history.erase")
                .withArgs(realm)
                .withKwargs(Map.of("publication", publication)))
        .join();
  }

  private Object consumer(String column) {
    return ((Map<?, ?>) admin("consumer.get", realm, "billing")).get(column);
  }

  /** The list shows what the consumer's owner has saved, which it does after counting losses. */
  private void awaitDeadLetters(long count) {
    await()
        .atMost(PATIENCE)
        .until(() -> admin("consumer.list", realm).toString().contains("dead_letters=" + count));
  }

  private void assertNothingIsLost() {
    await().atMost(PATIENCE).until(() -> consumer("pending").equals(0L));
    assertThat(consumer("missed")).isEqualTo(0L);
    assertThat(admin("alarm.list")).asString().doesNotContain("durable_data_lost");
  }

  @Test
  void anErasedEventThatWasDelayedIsSkipped() {
    List<Object> processed = new CopyOnWriteArrayList<>();
    client.register("com.bill", call -> processed.add(call.args().getFirst())).join();
    createConsumer(Map.of("not_before", "{{event.kwargs.due}}"));
    long delayed = sell("erased", Map.of("due", "2099-01-01T00:00:00Z"));
    sell("kept", Map.of("due", "2099-01-01T00:00:00Z"));
    sell("due", Map.of());
    await().atMost(PATIENCE).until(() -> processed.contains("due"));

    erase(delayed);
    createConsumer(Map.of("not_before", ""));

    await().atMost(PATIENCE).until(() -> processed.equals(List.of("due", "kept")));
    assertNothingIsLost();
  }

  @Test
  void anErasedEventThatWaitedForARetryIsSkipped() {
    AtomicInteger attempts = new AtomicInteger();
    client
        .register(
            "com.bill",
            _ -> {
              attempts.incrementAndGet();
              throw new WampException("com.bill.error", List.of(), Map.of());
            })
        .join();
    createConsumer(Map.of("backoff", List.of("50ms")));
    long failing = sell("erased", Map.of());
    await().atMost(PATIENCE).until(() -> attempts.get() > 1);
    await().atMost(PATIENCE).until(() -> consumer("pending").equals(1L));

    erase(failing);

    assertNothingIsLost();
  }

  @Test
  void anErasedDeadLetterIsClosed() {
    admin("history.set", realm, Map.of("uri", "com.shop.failed", "durable", true));
    client.register("com.bill", call -> 1 / call.kwargs().size()).join();
    createConsumer(Map.of("attempts", 1, "dead_letter", "com.shop.failed"));
    sell("erased", Map.of());
    awaitDeadLetters(1);
    List<?> letters = (List<?>) admin("consumer.dead_letter.list", realm, "billing");

    erase(((Map<?, ?>) letters.getFirst()).get("dead_letter_publication"));

    awaitDeadLetters(0);
    assertNothingIsLost();
  }
}
