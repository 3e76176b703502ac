package io.starling.events.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.Unpooled;
import io.starling.client.InvocationHandler;
import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.SerializerFormat;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Consumers of a history in memory, with clients that do the events. */
@Timeout(60)
@FullTier
class ConsumersTest {

  private final ConsumerNode shop = new ConsumerNode();
  private final FakeHistory history = shop.history;

  @AfterEach
  void stop() {
    shop.close();
  }

  private WampClient join() {
    return shop.join();
  }

  private WampClient joinAsAnn() {
    return shop.joinAs("ann");
  }

  private static void create(WampClient client, Object... more) {
    ConsumerNode.call(client, "create", ConsumerNode.billing(more));
  }

  private Map<?, ?> told() {
    return (Map<?, ?>)
        Objects.requireNonNull(joinAsAnn().call("starling.consumer.get", "billing").join().value());
  }

  private static void register(WampClient client, InvocationHandler handler) {
    client.register("com.billing.on_sold", handler).join();
  }

  private void publish(int first, int last) {
    IntStream.rangeClosed(first, last)
        .forEach(number -> history.publish((long) number, Map.of("customer", number % 5)));
  }

  private static List<Long> numbers(int first, int last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  @Test
  void eventsWaitUntilSomebodyRegistersAndComeInTheirOrder() {
    create(joinAsAnn());
    publish(1, 120);
    await().until(() -> "no worker has registered com.billing.on_sold".equals(told().get("waits")));
    assertThat(history.readers()).isZero();

    List<Object> done = new CopyOnWriteArrayList<>();
    register(join(), invocation -> done.add(invocation.args().getFirst()));

    await().until(() -> done.size() >= 120);
    assertThat(done).isEqualTo(numbers(1, 120));
  }

  @Test
  void anEventThatFailsComesAgainAndItsHandlerIsTold() {
    create(joinAsAnn(), "details_arg", "event");
    List<Object> attempts = new CopyOnWriteArrayList<>();
    register(
        join(),
        invocation -> {
          Map<?, ?> event = (Map<?, ?>) invocation.kwargs().get("event");
          attempts.add(event.get("attempt"));
          assertThat(event.get("topic")).isEqualTo("com.shop.sold");
          if (attempts.size() < 3) {
            throw new WampException("com.billing.error.no_paper", List.of("buy some"), Map.of());
          }
          return null;
        });

    publish(1, 1);

    await().until(() -> attempts.size() == 3);
    assertThat(attempts).containsExactly(1L, 2L, 3L);
    await().until(() -> "com.billing.error.no_paper: buy some".equals(told().get("last_error")));
    assertThat(Instant.parse((String) told().get("last_error_at")))
        .isBetween(Instant.now().minusSeconds(600), Instant.now());
  }

  @Test
  void anEventThatCannotBeReadFailsAndOthersGoOn() {
    create(joinAsAnn(), "details_arg", "event", "window", 2);
    List<Object> done = new CopyOnWriteArrayList<>();
    register(join(), invocation -> done.add(invocation.args().getFirst()));
    byte[] args = "[\"\\u0000 is no base64\"]".getBytes(UTF_8);

    history.publish(
        new EncodedPayload(
                SerializerFormat.JSON, Unpooled.wrappedBuffer(args), 0, args.length, 0, 0)
            .onHeap());
    publish(2, 2);

    await().until(() -> done.contains(2L));
  }

  @Test
  void aConsumerGoesOnAfterARestartOfItsNode() {
    create(joinAsAnn());
    List<Object> done = new CopyOnWriteArrayList<>();
    register(join(), invocation -> done.add(invocation.args().getFirst()));
    publish(1, 10);
    await().until(() -> done.size() == 10 && shop.hasAllAnswers());

    shop.restart();
    publish(11, 20);
    register(join(), invocation -> done.add(invocation.args().getFirst()));

    await().until(() -> done.size() >= 20);
    assertThat(done).isEqualTo(numbers(1, 20));
  }

  @Test
  void eventsOfOneKeyKeepTheirOrderAmongSeveralWorkers() {
    create(joinAsAnn(), "key", "{{event.kwargs.customer}}", "window", 16);
    Map<Object, List<Object>> done = new ConcurrentHashMap<>();
    for (int i = 0; i < 4; i++) {
      RegisterRequest shared =
          RegisterRequest.of("com.billing.on_sold").withInvoke(InvocationPolicy.ROUNDROBIN);
      join()
          .register(
              shared,
              invocation ->
                  done.computeIfAbsent(
                          invocation.kwargs().get("customer"), _ -> new CopyOnWriteArrayList<>())
                      .add(invocation.args().getFirst()))
          .join();
    }

    publish(1, 500);

    await().until(() -> done.values().stream().mapToInt(List::size).sum() >= 500);
    assertThat(done.values())
        .allSatisfy(
            numbers ->
                assertThat(numbers)
                    .hasSize(100)
                    .isSortedAccordingTo(Comparator.comparing(Long.class::cast)));
  }

  @Test
  void clientsCannotForgeEventsUnlessAGrantNamesTheProcedure() {
    register(join(), _ -> null);
    assertThat(SmallNode.outcome(join(), "com.billing.on_sold", 1)).startsWith("done");

    create(joinAsAnn());

    assertThat(SmallNode.outcome(join(), "com.billing.on_sold", 1))
        .startsWith("wamp.error.not_authorized");
    shop.root()
        .call(
            "starling.grant.create",
            "shop",
            Map.of(
                "roles", "all", "permissions", List.of("wamp.call"), "uri", "com.billing.on_sold"))
        .join();
    assertThat(SmallNode.outcome(join(), "com.billing.on_sold", 1)).startsWith("done");
  }

  @Test
  void aUserWhoWasMadeAnewHasNoConsumers() {
    create(joinAsAnn());
    WampClient root = shop.root();
    root.call("starling.user.delete", "shop", "ann").join();
    root.call("starling.user.add", "shop", Map.of("username", "ann", "password", "secret")).join();
    List<Object> done = new CopyOnWriteArrayList<>();
    register(join(), invocation -> done.add(invocation.args().getFirst()));

    publish(1, 1);

    await()
        .until(
            () ->
                ("its creator ann was removed; run 'starling consumer create' again as another"
                        + " user, who then owns the consumer")
                    .equals(
                        ((Map<?, ?>)
                                root.call("starling.consumer.get", "shop", "billing")
                                    .join()
                                    .value())
                            .get("waits")));
    assertThat(done).isEmpty();

    root.call(
            "starling.grant.create",
            "shop",
            Map.of(
                "roles",
                "ann",
                "permissions",
                List.of("wamp.call"),
                "uri",
                "starling.consumer.create"))
        .join();
    create(joinAsAnn());

    await().until(() -> done.size() == 1);
  }

  @Test
  void aConsumerIsPausedMovedAndDeleted() {
    WampClient ann = joinAsAnn();
    create(ann);
    List<Object> done = new CopyOnWriteArrayList<>();
    register(join(), invocation -> done.add(invocation.args().getFirst()));
    ann.call("starling.consumer.pause", "billing").join();
    publish(1, 3);
    await().until(() -> history.readers() == 0);

    ann.call("starling.consumer.resume", "billing").join();
    await().until(() -> done.size() == 3 && shop.hasAllAnswers());
    ann.call("starling.consumer.seek", "billing", "earliest").join();
    await().until(() -> done.size() == 6);
    // The deletion is refused until the worker's last answer has reached the node.
    await()
        .untilAsserted(
            () ->
                assertThat(SmallNode.outcome(ann, "starling.consumer.delete", "billing"))
                    .startsWith("done"));

    await().until(() -> history.readers() == 0);
    assertThat(SmallNode.outcome(ann, "starling.consumer.get", "billing"))
        .startsWith("starling.error.no_such_consumer");
  }
}
