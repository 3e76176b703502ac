package io.starling.events.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@FullTier
class MissedEventsTest {

  private final ConsumerNode shop = new ConsumerNode();

  @AfterEach
  void stop() {
    shop.close();
  }

  private void publish(long first, long last) {
    for (long number = first; number <= last; number++) {
      shop.history.publish(number, Map.of());
    }
  }

  private void pause() {
    ConsumerNode.call(shop.root(), "pause", "billing");
    await().until(() -> shop.history.readers() == 0);
  }

  @Test
  void expiredEventsAreCountedWithTheirCauseAndTheCountSurvivesARestart() {
    shop.create();
    pause();
    publish(1, 5);
    shop.history.expire(3);
    List<Object> processed = shop.work();

    ConsumerNode.call(shop.root(), "resume", "billing");

    await().until(() -> processed.size() == 2);
    assertThat(shop.metric("starling.consumer.missed"))
        .containsEntry(Map.of("realm", "shop", "cause", "expired"), 3L);
    shop.restart();
    assertThat(shop.get("billing"))
        .containsEntry("missed", 3L)
        .containsEntry("missed_by_cause", Map.of("expired", 3L));
  }

  @Test
  void aPausedConsumerReportsItsBacklogAndCountsEachExpiredEventOnce() {
    shop.create("paused", true);
    publish(1, 120);
    assertThat(shop.get("billing")).containsEntry("pending", 120L).containsEntry("in_flight", 0L);

    shop.history.expire(20);

    await().until(() -> shop.get("billing").get("missed").equals(20L));
    Map<String, String> labels = Map.of("realm", "shop", "consumer", "billing");
    await().until(() -> shop.metric("starling.consumer.pending").get(labels).equals(100.0));
    shop.restart();
    List<Object> processed = shop.work();
    ConsumerNode.call(shop.root(), "resume", "billing");
    await().until(() -> processed.size() == 100 && shop.get("billing").get("pending").equals(0L));
    assertThat(shop.get("billing")).containsEntry("missed", 20L);
  }

  @Test
  void waitingEventsThatARestoredLogLacksAreCounted() {
    shop.create("delay", "1h");
    publish(1, 5);
    await().until(() -> shop.get("billing").get("delayed").equals(5L));

    shop.history.restore(3);

    await().until(() -> !shop.get("billing").get("missed").equals(0L));
    assertThat(shop.get("billing"))
        .containsEntry("missed_by_cause", Map.of("history_restored", 2L));
  }

  @Test
  void eventsThatExpireAfterTheyWereProcessedAreNotCounted() {
    shop.create("window", 10);
    List<Object> processed = new CopyOnWriteArrayList<>();
    shop.register(
        invocation -> {
          if (invocation.args().getFirst().equals(1L)) {
            throw new IllegalStateException("no paper");
          }
          return processed.add(invocation.args().getFirst());
        });
    publish(1, 5);
    await().until(() -> processed.size() == 4);
    pause();
    publish(6, 7);
    shop.history.expire(6);

    ConsumerNode.call(shop.root(), "resume", "billing");

    await().until(() -> !shop.get("billing").get("missed").equals(0L));
    assertThat(shop.get("billing")).containsEntry("missed", 2L); // Events 1 and 6.
  }
}
