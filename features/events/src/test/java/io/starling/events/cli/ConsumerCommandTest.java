package io.starling.events.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.testing.CommandRun;
import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.documents.json.Json;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import io.starling.wamp.message.TraceContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
@FullTier
class ConsumerCommandTest extends NodeCommands {

  private static final Duration PATIENCE = Duration.ofSeconds(40);

  private Map<?, ?> billing() {
    return (Map<?, ?>) Json.read(done("consumer", "get", "realm1", "billing", "--json").strip());
  }

  private List<?> deadLetters(String consumer) {
    return (List<?>)
        Json.read(done("consumer", "dead-letters", "list", "realm1", consumer, "--json").strip());
  }

  private void publish(WampClient client, long order) {
    PublishRequest request =
        PublishRequest.to("com.shop.sold").withArgs(order).withKwargs(Map.of("customer", "ann"));
    client.publish(request.withAcknowledge()).join();
  }

  private void create(String name, String... options) {
    done(
        Stream.concat(
                Stream.of(
                    "consumer",
                    "create",
                    "realm1",
                    name,
                    "com.shop.sold",
                    "com." + name + ".on_sold"),
                Stream.of(options))
            .toArray(String[]::new));
  }

  /** Registers a worker that fails for negative orders until it is repaired. */
  private List<Object> work(WampClient client, String consumer, AtomicBoolean isRepaired) {
    List<Object> processed = new CopyOnWriteArrayList<>();
    client
        .register(
            "com." + consumer + ".on_sold",
            call -> {
              if ((Long) call.args().getFirst() < 0 && !isRepaired.get()) {
                throw new WampException("com.billing.error.negative", "negative order");
              }
              assertThat(call.kwargs()).isEqualTo(Map.of("customer", "ann"));
              return processed.add(call.args().getFirst());
            })
        .join();
    return processed;
  }

  private WampClient connect() {
    return WampClient.connect(ClientConfig.builder(url(), "realm1").build()).join();
  }

  @Test
  void checkAsksTheNodeOnlyIfARealmIsGiven() throws IOException {
    String file = file("c.yaml", "{name: c, topic: com.shop.sold, procedure: com.c}").toString();

    assertThat(done("consumer", "check", file)).isEqualTo(file + ": ok\n");
    failed("history", "consumer", "check", "realm1", file);
    done("history", "set", "realm1", "com.shop.sold", "--durable");
    assertThat(done("consumer", "check", "realm1", file, "--json")).startsWith("{\"warnings\":[");
  }

  @Test
  void deadLettersRaiseAnAlarmUntilTheyAreReplayedToTheirConsumerOrDiscarded() {
    done("history", "set", "realm1", "com.shop.", "--match", "prefix", "--durable");
    create("billing", "--dead-letter", "com.shop.failed", "--attempts", "1");
    create("audit", "--dead-letter", "com.shop.failed", "--attempts", "1");
    try (WampClient client = connect()) {
      AtomicBoolean isRepaired = new AtomicBoolean();
      List<Object> billed = work(client, "billing", isRepaired);
      List<Object> audited = work(client, "audit", isRepaired);
      List.of(1L, -2L, -3L, -4L, 5L).forEach(order -> publish(client, order));
      await().atMost(PATIENCE).until(() -> billed.size() == 2 && audited.size() == 2);
      await()
          .atMost(PATIENCE)
          .until(() -> done("alarm", "list", "--json").contains("list realm1 billing"));
      assertThat(billing().get("dead_letters")).isEqualTo(3L);
      Map<?, ?> first = (Map<?, ?>) deadLetters("billing").getFirst();
      assertThat(first.get("args")).isEqualTo(List.of(-2L));
      assertThat(first.get("message")).isEqualTo("com.billing.error.negative: negative order");
      assertThat(run("consumer", "dead-letters", "replay", "realm1", "billing").err())
          .contains("use only 'all'");
      assertThat(run("history", "delete", "realm1", "com.shop.", "--match", "prefix").err())
          .contains("3 dead letters of consumer billing");

      done(
          "consumer",
          "dead-letters",
          "discard",
          "realm1",
          "billing",
          "%.10s".formatted(first.get("publication")));
      done("consumer", "dead-letters", "replay", "realm1", "billing", "--all");
      await()
          .atMost(PATIENCE)
          .until(() -> deadLetters("billing").size() == 2); // They failed again.
      isRepaired.set(true);
      done(
          "consumer",
          "dead-letters",
          "replay",
          "realm1",
          "billing",
          "--since",
          "2020-01-01T00:00:00Z");

      await()
          .atMost(PATIENCE)
          .until(() -> billed.size() == 4 && billing().get("pending").equals(0L));
      assertThat(billed).containsExactly(1L, 5L, -3L, -4L);
      assertThat(audited).containsExactly(1L, 5L);
      assertThat(deadLetters("audit")).hasSize(3);
      await()
          .atMost(PATIENCE)
          .until(() -> !done("alarm", "list", "--json").contains("list realm1 billing"));
    }
  }

  @Test
  void skipReleasesOneStuckEventAndCountsIt() {
    done("history", "set", "realm1", "com.shop.sold", "--durable");
    create("billing", "--backoff", "1h");
    assertThat(run("consumer", "skip", "realm1", "billing").err())
        .contains("has failed; to skip another event, give its publication id");
    try (WampClient client = connect()) {
      List<Object> billed = work(client, "billing", new AtomicBoolean());
      List.of(-1L, 2L).forEach(order -> publish(client, order));
      await().atMost(PATIENCE).until(() -> billing().get("retrying").equals(1L));
      assertThat(billing().get("pending")).isEqualTo(2L);

      done("consumer", "skip", "realm1", "billing");

      await().atMost(PATIENCE).until(() -> billed.equals(List.of(2L)));
      assertThat(billing().get("missed_by_cause")).isEqualTo(Map.of("skipped", 1L));
    }
  }

  @Test
  void aCallContinuesThePublishersTrace() {
    done("history", "set", "realm1", "com.shop.sold", "--durable");
    create("billing");
    TraceContext trace =
        TraceContext.of("0af7651916cd43dd8448eb211c80319c", "b7ad6b7169203331", true, null);
    try (WampClient client = connect()) {
      client
          .publish(
              PublishRequest.to("com.shop.sold")
                  .withAttributes(trace.addedTo(Map.of()))
                  .withAcknowledge())
          .join();
      CompletableFuture<Map<String, ?>> attributes = new CompletableFuture<>();

      client
          .register("com.billing.on_sold", call -> attributes.complete(call.details().attributes()))
          .join();

      assertThat(TraceContext.of(attributes.join())).isEqualTo(trace);
    }
  }

  @Test
  void aStartForAnExistingConsumerIsNeverIgnoredSilently() {
    done("history", "set", "realm1", "com.shop.sold", "--durable");
    create("billing", "--start", "earliest");

    CommandRun again = run("consumer", "create", "realm1", "billing", "--start", "earliest");

    assertThat(again.err()).contains("start: ignored", "consumer seek");
  }

  @Test
  void repeatingCreateWithOneOptionChangesOnlyThatSetting() {
    done("history", "set", "realm1", "com.shop.", "--match", "prefix", "--durable");
    done(
        "consumer",
        "create",
        "realm1",
        "billing",
        "com.shop.sold",
        "com.billing.on_sold",
        "--dead-letter",
        "com.shop.failed",
        "--attempts",
        "3");

    done("consumer", "create", "realm1", "billing", "--timeout", "5m");

    assertThat(billing().get("timeout")).isEqualTo("5m");
    assertThat(billing().get("dead_letter")).isEqualTo("com.shop.failed");
    assertThat(billing().get("attempts")).isEqualTo(3L);

    done("consumer", "create", "realm1", "billing", "--dead-letter", "", "--take-over");

    assertThat(billing().get("dead_letter")).isNull();
  }
}
