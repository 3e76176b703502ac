package io.starling.events.consumer;

import static io.starling.events.consumer.ConsumerNode.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The backlog in {@code list} combines the last count with what the consumer has read since. */
@FullTier
class PendingCountTest {

  private static final long EVENTS = 120;

  private static Map<?, ?> listed(ConsumerNode shop) {
    Map<?, ?> row = (Map<?, ?>) ((List<?>) call(shop.root(), "list").value()).getFirst();
    assertThat((Long) row.get("pending")).isLessThanOrEqualTo(EVENTS);
    return row;
  }

  @Test
  void anEventThatIsReadAfterItWasCountedIsPendingOnce() {
    try (ConsumerNode shop = new ConsumerNode()) {
      shop.create("paused", true, "start", "earliest", "key", "{{event.args}}");
      IntStream.range(0, (int) EVENTS).forEach(number -> shop.history.publish(number, Map.of()));
      await().until(() -> listed(shop).get("pending").equals(EVENTS));
      shop.history.catchesUp = false;
      shop.register(_ -> new CompletableFuture<>());

      call(shop.root(), "resume", "billing");

      await()
          .pollInterval(Duration.ofMillis(10))
          .until(() -> (Long) listed(shop).get("in_flight") > 0);
      await().until(() -> listed(shop).get("pending").equals(EVENTS));
    }
  }
}
