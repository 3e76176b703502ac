package io.starling.events.consumer;

import static io.starling.events.consumer.ConsumerNode.fields;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampException;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A dead letter replaces its event only if a durable history stores it. */
@Timeout(90)
@FullTier
class DeadLetterHistoryTest {

  private static final String FAILED = "com.billing.failed";

  private final ConsumerNode shop = new ConsumerNode();

  @AfterEach
  void stop() {
    shop.close();
  }

  private void setDurable(boolean isDurable) {
    shop.root()
        .call(
            "starling.history.set",
            "shop",
            fields("uri", FAILED, "durable", isDurable, "events", 100))
        .join();
  }

  @Test
  void aFailedEventIsRetriedUntilItsDeadLetterTopicIsDurableAgain() {
    setDurable(true);
    shop.create("attempts", 1, "dead_letter", FAILED);
    setDurable(false);
    List<Object> letters = new CopyOnWriteArrayList<>();
    shop.join().subscribe(FAILED, event -> letters.add(event.value())).join();
    AtomicInteger calls = new AtomicInteger();
    shop.register(
        _ -> {
          calls.incrementAndGet();
          throw new WampException("com.billing.error.bad", List.of(), Map.of());
        });

    shop.history.publish(1L, Map.of());

    await().until(() -> calls.get() > 1 || !letters.isEmpty());
    assertThat(letters).isEmpty();
    await()
        .untilAsserted(
            () ->
                assertThat((String) shop.get("billing").get("last_error"))
                    .contains(FAILED + " has no durable history", "com.billing.error.bad"));

    assertThat((String) shop.get("billing").get("waits"))
        .startsWith("a dead letter cannot be stored");

    setDurable(true);

    await().until(() -> letters.equals(List.of(1L)));
    await().until(() -> shop.get("billing").get("behind_since") == null);
    await().until(() -> shop.get("billing").get("waits") == null);
  }
}
