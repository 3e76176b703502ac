package io.starling.events.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A consumer of a whole node with real histories. */
@Timeout(120)
@FullTier
class ConsumerHistoriesTest {

  private static final String TOPIC = "com.shop.sold";
  private static final String PROCEDURE = "com.billing.on_sold";
  private static final Duration PATIENCE = Duration.ofSeconds(40);

  private static final String REALMS =
      """
      realms:
        - uri: shop
          authmethods: [wampcra]
          users: [{username: ann, password: secret}]
          grants:
            - {permissions: [wamp.publish, wamp.subscribe, wamp.call, wamp.register], uri: com., match: prefix, roles: all}
            - {permissions: [wamp.call], uri: starling., match: prefix, roles: [ann]}
          sources: [{usernames: all, authmethod: wampcra, cidr: 0.0.0.0/0}]
      """;

  private final List<Object> processed = new CopyOnWriteArrayList<>();
  private TestNode node;
  private WampClient ann;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, REALMS);
    ann = node.join("shop", Authentication.wampCra("ann", "secret"));
    admin(
        "history.set",
        Map.of(
            "uri", "com.shop.", "match", "prefix", "durable", true, "full", "refuse", "events", 5));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Object admin(String procedure, Object... args) {
    return ann.call("starling." + procedure, args).join().value();
  }

  private void deleteHistory() {
    ann.call(
            CallRequest.to("starling.history.delete")
                .withArgs(TOPIC)
                .withKwargs(Map.of("force", true)))
        .join();
  }

  private void createConsumer() {
    admin("consumer.create", Map.of("name", "billing", "topic", TOPIC, "procedure", PROCEDURE));
  }

  private void addNarrowerHistory() {
    admin("history.set", Map.of("uri", TOPIC, "durable", true));
  }

  private boolean tryPublish(long number) {
    return ann.publish(PublishRequest.to(TOPIC).withArgs(number).withAcknowledge())
        .handle((_, refusal) -> refusal == null)
        .join();
  }

  private void publish(long first, long last) {
    for (long number = first; number <= last; number++) {
      long next = number;
      await().pollDelay(Duration.ZERO).atMost(PATIENCE).until(() -> tryPublish(next));
    }
  }

  private void work() {
    ann.register(PROCEDURE, invocation -> processed.add(invocation.args().getFirst())).join();
  }

  private void awaitEachOnce(long last) {
    awaitEachOnce(last, 0);
  }

  private void awaitEachOnce(long last, long missed) {
    await().atMost(PATIENCE).until(() -> processed.contains(last));
    assertThat(processed).isEqualTo(LongStream.rangeClosed(1, last).boxed().toList());
    assertThat(((Map<?, ?>) admin("consumer.get", "billing")).get("missed")).isEqualTo(missed);
  }

  @Test
  void aNarrowerHistoryNeitherHidesWaitingEventsNorRepeatsProcessedOnes() {
    createConsumer();
    publish(1, 5);

    addNarrowerHistory();

    assertThat(tryPublish(6)).as("the full history still protects its five events").isFalse();
    work();
    awaitEachOnce(5);
    publish(6, 7);
    awaitEachOnce(7);

    deleteHistory();

    publish(8, 8);
    awaitEachOnce(8);
  }

  @Test
  void deletingARealmNamesTheWaitingEventsAndNeedsForce() {
    WampClient root = node.administrator();
    root.call(
            "starling.realm.create",
            Map.of(
                "uri",
                "tenant",
                "security_enabled",
                false,
                "event_history",
                List.of(Map.of("uri", TOPIC, "durable", true))))
        .join();
    root.call(
            "starling.consumer.create",
            "tenant",
            Map.of("name", "billing", "topic", TOPIC, "procedure", PROCEDURE))
        .join();
    node.join("tenant", Authentication.anonymous())
        .publish(PublishRequest.to(TOPIC).withAcknowledge())
        .join();

    assertThatThrownBy(() -> root.call("starling.realm.delete", "tenant").join())
        .hasMessageContainingAll("would discard 1 ", "consumer billing", "force");
    root.call("starling.user.add", "tenant", Map.of("username", "bob")).join();
    assertThatThrownBy(() -> root.call("starling.realm.delete", "tenant").join())
        .hasMessageContainingAll("active_users", "would discard 1 ", "consumer billing");

    root.call(
            CallRequest.to("starling.realm.delete")
                .withArgs("tenant")
                .withKwargs(Map.of("force", true)))
        .join();
  }

  @Test
  void aSeekToAnUnknownPublicationIsRefusedAndChangesNothing() {
    createConsumer();
    admin("consumer.pause", "billing");
    publish(0, 0);
    ann.call(
            CallRequest.to("starling.consumer.seek")
                .withArgs("billing", "now")
                .withKwargs(Map.of("force", true)))
        .join();
    publish(1, 3);

    assertThat(TestNode.outcome(ann, "starling.consumer.seek", "billing", "12345"))
        .startsWith("wamp.error.invalid_argument");

    work();
    admin("consumer.resume", "billing");
    awaitEachOnce(3, 1); // The forced seek has discarded one event.
  }

  @Test
  void whyCallAgreesWithTheProtectionOfTheProcedure() {
    work();
    createConsumer();

    assertThat(TestNode.outcome(ann, PROCEDURE, 1)).startsWith("wamp.error.not_authorized");
    assertThat(admin("why.call", PROCEDURE, "ann").toString())
        .contains("arrives=false", "consumer billing protects");
    assertThat(admin("rbac.authorize", "ann", "wamp.call", PROCEDURE)).isEqualTo(false);

    admin(
        "grant.create",
        Map.of("roles", "ann", "permissions", List.of("wamp.call"), "uri", PROCEDURE));

    assertThat(TestNode.outcome(ann, PROCEDURE, 1)).startsWith("done");
    assertThat(admin("why.call", PROCEDURE, "ann").toString()).contains("arrives=true");
  }

  @Test
  void aTopicChangeThatWouldDiscardEventsNeedsForce() {
    createConsumer();
    publish(1, 3);
    Map<String, ?> change = Map.of("name", "billing", "topic", "com.shop.returned");

    assertThat(TestNode.outcome(ann, "starling.consumer.create", change))
        .contains("would discard 3 unprocessed events");

    work();
    awaitEachOnce(3);
    await()
        .until(() -> TestNode.outcome(ann, "starling.consumer.create", change).startsWith("done"));
  }

  @Test
  void workersGetThePublishersIdHoweverManyHistoriesStoreTheEvent() {
    admin(
        "consumer.create",
        Map.of("name", "billing", "topic", TOPIC, "procedure", PROCEDURE, "details_arg", "event"));
    ann.register(
            PROCEDURE,
            invocation -> processed.add(((Map<?, ?>) invocation.kwargs().get("event")).get("x_id")))
        .join();

    publishWithId("order-1");
    addNarrowerHistory();
    publishWithId("order-2");

    await().atMost(PATIENCE).until(() -> processed.size() == 2);
    assertThat(processed).containsExactly("order-1", "order-2");
  }

  private void publishWithId(String id) {
    ann.publish(PublishRequest.to(TOPIC).withAttributes(Map.of("x_id", id)).withAcknowledge())
        .join();
  }

  @Test
  void eventsInFlightWhenTheirHistoryIsDeletedAreProcessedOnce() {
    addNarrowerHistory();
    createConsumer();
    CompletableFuture<Object> release = new CompletableFuture<>();
    ann.register(
            PROCEDURE,
            invocation -> {
              processed.add(invocation.args().getFirst());
              return invocation.args().getFirst().equals(2L) ? release : null;
            })
        .join();
    publish(1, 3);
    await().until(() -> processed.size() == 2);

    deleteHistory();
    publish(4, 4);
    release.complete(null);

    awaitEachOnce(4);
  }

  @Test
  void aDelayMustNotOutlastAnExplicitTime() {
    Map<String, String> late =
        Map.of("name", "late", "topic", "com.due", "procedure", PROCEDURE, "delay", "30d");
    Map<String, ?> week = Map.of("uri", "com.due", "durable", true, "time", "7d");
    admin("history.set", week);
    assertThatThrownBy(() -> admin("consumer.create", late))
        .hasMessageContainingAll("delay", "7d", "com.due");

    admin("history.delete", "com.due");
    assertThat(admin("history.set", Map.of("uri", "com.due", "durable", true)))
        .asInstanceOf(MAP)
        .doesNotContainKey("time");
    admin("consumer.create", late);
    assertThatThrownBy(() -> admin("history.set", week))
        .hasMessageContainingAll("consumer late", "7d");
    Map<String, ?> realm = Map.of("uri", "shop", "event_history", List.of(week));
    assertThatThrownBy(
            () -> node.administrator().call("starling.realm.update", "shop", realm).join())
        .hasMessageContainingAll("consumer late", "7d");
    for (boolean isPreview : List.of(true, false)) {
      assertThatThrownBy(() -> apply(realm, isPreview))
          .hasMessageContainingAll("consumer late", "7d");
    }
    Map<String, String> sooner = new HashMap<>(late);
    sooner.put("delay", "1d");
    apply(
        Map.of("uri", "shop", "event_history", List.of(week), "consumers", List.of(sooner)), false);

    admin("history.set", Map.of("uri", "com.due", "time", "7d", "full", "refuse"));
    admin("consumer.create", late);
  }

  private void apply(Map<String, ?> realm, boolean isPreview) {
    node.administrator()
        .call(
            CallRequest.to("starling.realm.apply")
                .withArgs(realm)
                .withKwargs(Map.of("dry_run", isPreview)))
        .join();
  }
}
