package io.starling.events.consumer;

import static io.starling.events.consumer.ConsumerNode.DEAD_LETTERS;
import static io.starling.events.consumer.deadletter.LastKeywordTest.encoded;
import static io.starling.wamp.message.SerializerFormat.MSGPACK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Consumers on a node whose budget gives them 6 MiB in each realm. */
@Timeout(90)
@FullTier
class ConsumerMemoryTest {

  private static final String KEY = "{{event.kwargs.customer}}";
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  /** 200 kB that take more than 6 MiB when parsed. */
  private static final List<Object> POISON = Collections.nCopies(200_000, Map.of());

  private final ConsumerNode shop = new ConsumerNode("limits: {memory-budget: 16MiB}");
  private final MemoryBudget budget = shop.node().budget();

  @AfterEach
  void stop() {
    shop.close();
  }

  private long usedByConsumers() {
    return budget.usage().stream()
        .filter(usage -> usage.holder() == MemoryHolder.CONSUMERS)
        .mapToLong(MemoryBudget.Usage::bytes)
        .sum();
  }

  private void publishPoisonAndOrder() {
    shop.history.publish(encoded(MSGPACK, List.of(1L), Map.of("customer", 1L, "bulk", POISON)));
    shop.history.publish(encoded(MSGPACK, List.of(2L), Map.of("customer", 2L)));
  }

  @Test
  void anEventTooLargeForItsKeyIsDeadLetteredWithItsPayload() {
    shop.create("key", KEY, "dead_letter", DEAD_LETTERS);
    List<Map<String, ?>> letters = shop.deadLetters();
    List<Object> processed = shop.work();

    publishPoisonAndOrder();

    await().atMost(PATIENCE).until(() -> letters.size() == 1 && !processed.isEmpty());
    assertThat(processed).containsExactly(2L);
    assertThat((List<?>) letters.getFirst().get("bulk")).hasSameSizeAs(POISON);
    assertThat(((Map<?, ?>) letters.getFirst().get("dead_letter")).get("error"))
        .isEqualTo("wamp.error.payload_size_exceeded");
  }

  @Test
  void withoutADeadLetterTopicItStaysOpenAndRaisesTheAlarm() {
    shop.create("key", KEY);
    List<Object> processed = shop.work();

    publishPoisonAndOrder();

    await()
        .untilAsserted(
            () ->
                assertThat(shop.alarm("consumer_behind").get("billing in shop"))
                    .contains("wamp.error.payload_size_exceeded"));
    await().until(() -> !processed.isEmpty());
    assertThat(processed).containsExactly(2L);
  }

  @Test
  void detailsAreAddedWithoutParsingTheEvent() {
    shop.create("details_arg", "event");
    CompletableFuture<Object> details = new CompletableFuture<>();
    shop.register(invocation -> details.complete(invocation.kwargs().get("event")));

    publishPoisonAndOrder();

    assertThat(((Map<?, ?>) details.join()).get("publication")).isEqualTo(1_001L);
  }

  @Test
  void slowConsumersStayWithinTheBudgetAndLeaveRoomForOthers() {
    int slow = 10;
    AtomicInteger stuck = new AtomicInteger();
    shop.join()
        .register(
            "com.billing.slow",
            _ -> {
              stuck.incrementAndGet();
              return new CompletableFuture<>();
            })
        .join();
    for (long number = 1; number <= 100; number++) {
      shop.history.publish(number, Map.of("bulk", "x".repeat(50_000)));
    }
    for (int i = 0; i < slow; i++) {
      shop.create(
          "name",
          "slow" + i,
          "procedure",
          "com.billing.slow",
          "start",
          "earliest",
          "timeout",
          "1h");
    }
    await().until(() -> stuck.get() == slow);

    List<Object> processed = shop.work();
    shop.create("start", "earliest");

    await().atMost(PATIENCE).until(() -> processed.size() >= 100);
    assertThat(processed).isEqualTo(LongStream.rangeClosed(1, 100).boxed().toList());
    assertThat(usedByConsumers()).isBetween(slow * 50_000L, budget.limit(MemoryHolder.CONSUMERS));
  }

  @Test
  void aConsumerWithoutMemorySaysSoAndContinuesWhenItIsFree() {
    shop.create();
    List<Object> processed = shop.work();
    try (Reservation all = budget.account(Uri.of("shop"), MemoryHolder.CONSUMERS).open()) {
      all.resize(budget.size());
      shop.history.publish(1L, Map.of());
      await().until(() -> String.valueOf(shop.get("billing").get("waits")).contains("memory"));
      assertThat(processed).isEmpty();
    }

    await().until(() -> processed.size() == 1 && usedByConsumers() == 0);
  }

  @Test
  void aDeletedConsumerReleasesItsMemory() {
    shop.create();
    shop.register(
        _ -> {
          throw new IllegalStateException("no paper");
        });
    shop.history.publish(1L, Map.of());
    await().until(() -> usedByConsumers() > 0);

    shop.force("delete", "billing");

    await().until(() -> usedByConsumers() == 0);
  }
}
