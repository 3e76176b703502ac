package io.starling.events.consumer;

import static io.starling.events.consumer.ConsumerNode.DEAD_LETTERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampException;
import io.starling.kit.attempt.Verdict;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Retry schedules, and the errors with which a worker overrides them. */
@Timeout(90)
@FullTier
class WorkerVerdictTest {

  private final ConsumerNode shop = new ConsumerNode();
  private final AtomicInteger calls = new AtomicInteger();

  @AfterEach
  void stop() {
    shop.close();
  }

  /** Registers a worker whose first call fails, and returns what it processes. */
  private List<Object> failOnce(Uri error, Map<String, Object> kwargs) {
    List<Object> processed = new CopyOnWriteArrayList<>();
    shop.register(
        invocation -> {
          if (calls.incrementAndGet() == 1) {
            throw new WampException(error.text(), List.of("no such customer"), kwargs);
          }
          return processed.add(invocation.args().getFirst());
        });
    return processed;
  }

  @Test
  void aRejectedEventIsADeadLetterAtOnce() {
    shop.create("dead_letter", DEAD_LETTERS);
    List<Map<String, ?>> letters = shop.deadLetters();
    List<Object> processed = failOnce(Verdict.REJECT, Map.of());

    shop.history.publish(1L, Map.of());
    shop.history.publish(2L, Map.of());

    await().until(() -> !processed.isEmpty() && letters.size() == 1);
    assertThat(processed).containsExactly(2L);
  }

  @Test
  void withoutADeadLetterTopicARejectedEventIsKeptAndTheStatusSaysWhy() {
    shop.create("backoff", List.of("1h"));
    failOnce(Verdict.REJECT, Map.of());

    shop.history.publish(1L, Map.of());

    await()
        .until(() -> String.valueOf(shop.get("billing").get("waits")).contains("set dead_letter"));
  }

  @Test
  void theWorkersDelayOverridesTheSchedule() {
    shop.create("backoff", List.of("30d"));
    List<Object> processed = failOnce(Verdict.RETRY, Map.of("after", 0.1));

    shop.history.publish(1L, Map.of());
    shop.history.publish(2L, Map.of());

    await().until(() -> processed.equals(List.of(1L, 2L)));
  }

  @Test
  void aLongWaitSurvivesARestartAndEndsWhenTheScheduleIsShortened() {
    shop.create("backoff", List.of("2d"), "key", "{{event.kwargs.customer}}");
    List<Object> before = failOnce(Uri.of("com.billing.error.down"), Map.of());
    shop.history.publish(1L, Map.of("customer", "ann"));
    shop.history.publish(2L, Map.of("customer", "ann"));
    shop.history.publish(3L, Map.of("customer", "bob"));
    await()
        .until(() -> before.equals(List.of(3L)) && shop.get("billing").get("last_error") != null);

    shop.restart();
    List<Object> after = shop.work();
    shop.history.publish(4L, Map.of("customer", "bob"));
    await().until(() -> after.contains(4L));
    assertThat(after).doesNotContain(1L, 2L);

    shop.create("backoff", "10ms");
    await().until(() -> after.contains(2L));
    assertThat(after).endsWith(4L, 1L, 2L);
  }

  @Test
  void aWorkerPausesItsConsumerWithoutUsingAnAttempt() {
    shop.create("attempts", 1, "dead_letter", DEAD_LETTERS);
    List<Object> processed = failOnce(Verdict.PAUSE, Map.of());

    shop.history.publish(1L, Map.of());

    await()
        .until(
            () ->
                !shop.alarm("consumer_behind").isEmpty()
                    && shop.get("billing").get("paused").equals(true));
    assertThat((String) shop.get("billing").get("waits")).startsWith("a worker has paused");
    ConsumerNode.call(shop.root(), "resume", "billing");
    await().until(() -> processed.equals(List.of(1L)));
  }

  @Test
  void theNextEventWaitsUntilATimedOutCallHasEnded() {
    shop.create("timeout", "1s", "backoff", List.of("10ms"));
    CompletableFuture<Object> slowCall = new CompletableFuture<>();
    CompletableFuture<Object> interrupt = new CompletableFuture<>();
    List<Object> processed = new CopyOnWriteArrayList<>();
    shop.register(
        invocation -> {
          if (calls.incrementAndGet() > 1) {
            return processed.add(invocation.args().getFirst());
          }
          invocation.interrupted().thenAccept(interrupt::complete);
          return slowCall;
        });
    shop.history.publish(1L, Map.of());
    shop.history.publish(2L, Map.of());

    await().until(() -> String.valueOf(shop.get("billing").get("waits")).contains("still running"));
    assertThat(interrupt).succeedsWithin(Duration.ofMinutes(1));
    assertThat(processed).containsOnly(1L);

    slowCall.complete(true);
    await().until(() -> processed.contains(2L));
  }

  @Test
  void aScheduleIsReturnedAsItCanBeLoadedAndMistakesAreRefused() {
    shop.create("backoff", "initial=1s,max=1h");
    assertThat(shop.get("billing"))
        .containsEntry("backoff", Map.of("initial", "1s", "factor", 2.0, "max", "1h"));
    shop.create("backoff", "1s, 1m");
    shop.create("attempts", "");
    assertThat(shop.get("billing")).containsEntry("backoff", List.of("1s", "1m"));

    Map.<Object, String>of(
            List.of(),
            "at least one delay",
            List.of(5),
            "'5' ",
            "1s,,1m",
            "''",
            "31d",
            "10ms to 30d",
            Map.of("initail", "1s"),
            "initial",
            Map.of("initial", "5m"),
            "max is 1m",
            Map.of("factor", 0.5),
            "1 to 100")
        .forEach(
            (backoff, message) ->
                assertThatThrownBy(() -> shop.create("backoff", backoff))
                    .hasMessageContaining("backoff: ")
                    .hasMessageContaining(message));
  }
}
