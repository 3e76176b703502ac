package io.starling.events.consumer;

import static io.starling.events.consumer.ConsumerNode.DEAD_LETTERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.testing.FullTier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(90)
@FullTier
class DelayedEventsTest {

  private static final String DUE = "{{event.kwargs.due}}";
  private static final String FAR = "2099-01-01T00:00:00Z";

  private final ConsumerNode shop = new ConsumerNode();

  @AfterEach
  void stop() {
    shop.close();
  }

  @Test
  void heldEventsBlockNoOthersAndSurviveARestart() {
    shop.create("not_before", DUE);
    List<Object> before = shop.work();
    for (long number = 1; number <= 3_000; number++) {
      shop.history.publish(number, Map.of("due", FAR));
    }
    shop.history.publish(0L, Map.of());
    await().until(() -> before.equals(List.of(0L)));
    await().until(() -> shop.get("billing").get("behind_since") == null);

    shop.restart();
    List<Object> after = shop.work();
    shop.history.publish(-1L, Map.of("due", 1_700_000_000L));
    await().until(() -> after.contains(-1L));
    assertThat(after).allMatch(number -> (Long) number <= 0);

    after.clear();
    shop.create("not_before", "", "window", 50);
    await().until(() -> after.size() >= 3_000);
    assertThat(after).hasSize(3_000).doesNotHaveDuplicates();
  }

  @Test
  void anEventIsDeliveredAtItsTimeAndNotBefore() {
    shop.create("not_before", DUE);
    List<Long> lateness = new CopyOnWriteArrayList<>();
    shop.register(call -> lateness.add(System.currentTimeMillis() - (Long) call.args().getFirst()));
    long soon = System.currentTimeMillis() + 400;

    shop.history.publish(soon, Map.of("due", soon));
    shop.history.publish(soon, Map.of("due", Instant.ofEpochMilli(soon).toString()));
    shop.history.publish(soon, Map.of("due", soon / 1_000.0));

    await().until(() -> lateness.size() == 3);
    assertThat(lateness).allMatch(millis -> millis >= 0);
  }

  @Test
  void aFixedDelayKeepsTheOrder() {
    shop.create("delay", "300ms");
    List<Object> processed = shop.work();

    LongStream.range(0, 500).forEach(number -> shop.history.publish(number, Map.of()));

    await().atMost(Duration.ofMinutes(1)).until(() -> processed.size() == 500);
    assertThat(processed).isEqualTo(LongStream.range(0, 500).boxed().toList());
  }

  @Test
  void anEventWhoseTimeIsInvalidIsADeadLetterAndReachesNoWorker() {
    shop.create("not_before", DUE, "dead_letter", DEAD_LETTERS);
    List<Map<String, ?>> letters = shop.deadLetters();
    List<Object> processed = shop.work();

    shop.history.publish(1L, Map.of("due", "tomorrow"));

    await().until(() -> letters.size() == 1);
    assertThat(letters.getFirst().get("dead_letter").toString()).contains("is not a time");
    assertThat(processed).isEmpty();
  }

  @Test
  void aWaitingEventThatExpiresIsCountedAndReleasesItsKey() {
    shop.create("backoff", List.of("50ms"));
    List<Object> calls = new CopyOnWriteArrayList<>();
    shop.register(
        call -> {
          calls.add(call.args().getFirst());
          return 1 / (Long) call.args().getFirst();
        });
    shop.history.publish(0L, Map.of());
    shop.history.publish(1L, Map.of());
    await().until(() -> calls.size() > 1);

    shop.history.expire(1);

    await().until(() -> calls.contains(1L) && shop.get("billing").get("missed").equals(1L));
  }
}
