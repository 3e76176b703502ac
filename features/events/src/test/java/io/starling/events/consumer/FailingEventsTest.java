package io.starling.events.consumer;

import static io.starling.events.consumer.ConsumerNode.DEAD_LETTERS;
import static io.starling.events.consumer.ConsumerNode.PROCEDURE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.Invocation;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Attempts, dead letters and worker errors. */
@Timeout(90)
@FullTier
class FailingEventsTest {

  private final ConsumerNode shop = new ConsumerNode();

  @AfterEach
  void stop() {
    shop.close();
  }

  private static Object attempt(Invocation invocation) {
    return ((Map<?, ?>) invocation.kwargs().get("event")).get("attempt");
  }

  private static Object reason(Map<String, ?> deadLetter, String field) {
    return ((Map<?, ?>) deadLetter.get("dead_letter")).get(field);
  }

  @Test
  void aWorkerThatCrashesUsesUpAttemptsEvenAcrossARestart() {
    shop.create("attempts", 3, "dead_letter", DEAD_LETTERS, "details_arg", "event");
    shop.history.publish(1L, Map.of());

    assertThat(crashOnNextEvent()).isEqualTo(1L);
    await().until(() -> shop.get("billing").get("waits") != null);
    assertThat(crashOnNextEvent()).isEqualTo(2L);
    await().until(() -> shop.history.readers() == 0);
    shop.restart();
    List<Map<String, ?>> letters = shop.deadLetters();
    assertThat(crashOnNextEvent()).isEqualTo(3L);

    await().until(() -> letters.size() == 1);
    assertThat(reason(letters.getFirst(), "attempt")).isEqualTo(3L);
  }

  /** Ends a session without the GOODBYE that would make it an orderly stop. */
  private void kill(WampClient worker) {
    shop.join().call("wamp.session.kill", worker.session().orElseThrow().id()).join();
  }

  /** Starts a worker that disconnects during its first call; returns that call's attempt. */
  private Object crashOnNextEvent() {
    CompletableFuture<Object> attempt = new CompletableFuture<>();
    try (WampClient worker = shop.join()) {
      worker
          .register(
              PROCEDURE,
              invocation -> {
                attempt.complete(attempt(invocation));
                return new CompletableFuture<>();
              })
          .join();
      attempt.join();
      kill(worker);
      return attempt.join();
    }
  }

  @Test
  void aWorkerThatReturnsNetworkFailureUsesUpAttempts() {
    shop.create("attempts", 3, "dead_letter", DEAD_LETTERS, "details_arg", "event");
    List<Map<String, ?>> letters = shop.deadLetters();
    List<Object> attempts = new CopyOnWriteArrayList<>();
    shop.register(
        invocation -> {
          attempts.add(attempt(invocation));
          throw new WampException("wamp.error.network_failure", List.of("no route"), Map.of());
        });

    shop.history.publish(1L, Map.of());

    await().until(() -> letters.size() == 1);
    assertThat(attempts).containsExactly(1L, 2L, 3L);
  }

  @Test
  void eventsInFlightDuringACrashAreNotDeadLetteredWithItsCause() {
    shop.create("attempts", 1, "dead_letter", DEAD_LETTERS, "window", 3);
    List<Map<String, ?>> letters = shop.deadLetters();
    Set<Object> inFlight = ConcurrentHashMap.newKeySet();
    try (WampClient worker = shop.join()) {
      worker
          .register(
              PROCEDURE,
              invocation -> {
                inFlight.add(invocation.args().getFirst());
                return new CompletableFuture<>();
              })
          .join();
      // If one call came before the registration, its retry would wait for the other two.
      for (long number = 1; number <= 3; number++) {
        shop.history.publish(number, Map.of("number", number));
      }
      await().until(() -> inFlight.size() == 3);
      kill(worker);
    }
    await().until(() -> shop.history.readers() == 0);

    List<Object> processed = new CopyOnWriteArrayList<>();
    shop.register(
        invocation -> {
          if (invocation.args().getFirst().equals(2L)) {
            throw new WampException("com.billing.error.bad", List.of(), Map.of());
          }
          return processed.add(invocation.args().getFirst());
        });

    await().until(() -> letters.size() + processed.size() == 3);
    assertThat(processed).containsExactlyInAnyOrder(1L, 3L);
    assertThat(letters.getFirst().get("number")).isEqualTo(2L);
  }

  @Test
  void anOversizedWorkerErrorDoesNotStopProgressFromBeingSaved() {
    // A retry that the restart cuts off would replace the oversized error.
    shop.create("name", "noisy", "procedure", "com.billing.fail", "backoff", "24h");
    shop.create();
    shop.join()
        .register(
            "com.billing.fail",
            _ -> {
              throw new WampException("com.error", List.of("x".repeat(1_100_000)), Map.of());
            })
        .join();
    shop.history.publish(1L, Map.of());
    await().until(() -> shop.get("noisy").get("last_error") != null);
    List<Object> before = shop.work();
    await().until(() -> before.size() == 1 && shop.hasAllAnswers());

    shop.restart();
    List<Object> after = shop.work();
    shop.history.publish(2L, Map.of());

    await().until(() -> after.contains(2L));
    assertThat(after).containsExactly(2L);
    assertThat((String) shop.get("noisy").get("last_error"))
        .startsWith("com.error: xxx")
        .hasSizeLessThan(2_000);
  }
}
