package io.starling.distribution.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.SubscribeRequest;
import io.starling.client.Subscription;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.events.testing.RealmPerTest;
import io.starling.router.history.api.Place;
import io.starling.testing.FullTier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Readers that keep their own position learn of the events that were deleted with a history. */
@Timeout(120)
@FullTier
class DeletedEventsTest extends RealmPerTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Map<String, ?> WIDE =
      Map.of("uri", "com.shop.", "match", "prefix", "durable", true);
  private static final Map<String, ?> UNKNOWN = Map.of("x_deleted", 0L, "x_missed_unknown", true);

  @Test
  void theFirstEventAfterARecreationReportsTheGapOnce() {
    String position = readOneAndLeave(3);
    recreate();
    publish(2);

    Map<String, Object> first = detailsAfter(position);

    assertThat(gap(first))
        .isEqualTo(Map.of("x_missed", 3L, "x_deleted", 3L, "x_missed_unknown", true));
    assertThat(gap(detailsAfter((String) first.get("x_place")))).isEmpty();
  }

  @Test
  void aHistoryThatIsRemovedAndAddedAgainLeavesAGapAfterItsStoredEvents() {
    String position = readOneAndLeave(1);
    applyOnly(Map.of("uri", "com.other", "durable", true));
    publish(1);
    admin("history.set", realm, NARROW);
    publish(2);

    Map<String, Object> stored = detailsAfter(position);
    Map<String, Object> afterGap = detailsAfter((String) stored.get("x_place"));

    assertThat(gap(stored)).isEmpty();
    assertThat(gap(afterGap)).isEqualTo(UNKNOWN);
    assertThat(gap(detailsAfter((String) afterGap.get("x_place")))).isEmpty();
    assertThat(queryAfter(position).kwargs()).containsEntry("missed_unknown", true);
  }

  @Test
  void aPositionWithOnlyEventNumbersFindsTheGapOfSeveralDeletions() {
    Place position = Objects.requireNonNull(Place.of(readOneAndLeave(3)));
    String ofOlderRelease = new Place(position.since(), position.numbers()).text();
    recreate();
    publish(2);
    recreate();
    publish(1);

    assertThat(gap(detailsAfter(ofOlderRelease))).containsEntry("x_missed", 5L);
  }

  @Test
  void aReaderThatHadCaughtUpLearnsOfTheDeletion() {
    String position = readOneAndLeave(0);
    recreate();
    publish(1);

    assertThat(gap(detailsAfter(position))).isEqualTo(UNKNOWN);
  }

  @Test
  void aWiderHistoryThatHasAllUnreadEventsLeavesNoGap() {
    admin("history.set", realm, WIDE);
    String position = readOneAndLeave(3);
    deleteHistory();

    assertThat(gap(detailsAfter(position))).isEmpty();
  }

  @Test
  void aWiderHistoryThatBeginsLaterLeavesAGap() {
    String position = readOneAndLeave(3);
    deleteHistory();
    admin("history.set", realm, WIDE);
    publish(1);

    assertThat(gap(detailsAfter(position))).containsEntry("x_deleted", 3L);
  }

  @Test
  void aHistoryThatApplyReplacesLeavesAGap() {
    String position = readOneAndLeave(3);
    applyOnly(WIDE);
    publish(2);

    Map<String, Object> first = detailsAfter(position);

    assertThat(gap(first)).isEqualTo(Map.of("x_missed", 3L, "x_deleted", 3L));
    assertThat(gap(detailsAfter((String) first.get("x_place")))).isEmpty();
    assertThat(queryAfter(position).kwargs()).containsEntry("deleted", 3L);
  }

  @Test
  void aReplacedHistoryLeavesNoGapForAReaderThatHadCaughtUp() {
    String position = readOneAndLeave(0);
    applyOnly(WIDE);
    publish(1);

    assertThat(gap(detailsAfter(position))).isEmpty();
  }

  @Test
  void aRemovedHistoryLeavesNoGapIfAWiderOneHasItsEvents() {
    admin("history.set", realm, WIDE);
    String position = readOneAndLeave(3);
    applyOnly(WIDE);

    assertThat(gap(detailsAfter(position))).isEmpty();
  }

  @Test
  void aRemovedHistoryWithoutFilesLeavesAGapOfUnknownSize() {
    String position = readOneAndLeave(3);
    createRealm();
    applyOnly(WIDE);
    publish(1);

    assertThat(gap(detailsAfter(position))).isEqualTo(UNKNOWN);
  }

  @Test
  void aQueryReportsTheGapOnce() {
    String position = readOneAndLeave(3);
    recreate();

    Map<String, ?> first = queryAfter(position).kwargs();

    assertThat(first.get("missed")).isEqualTo(3L);
    assertThat(first.get("deleted")).isEqualTo(3L);
    publish(1);
    assertThat(queryAfter((String) first.get("place")).kwargs()).containsOnlyKeys("place");
  }

  @Test
  void aGraphqlSubscriptionReportsTheGap() {
    admin(
        "graphql.load",
        realm,
        """
        type Query { price: Float @call(procedure: "com.shop.price") }
        type Subscription { sold: JSON @events(topic: "com.shop.sold") }
        """);
    String position = readOneAndLeave(3);
    recreate();
    publish(1);

    StringBuffer received = new StringBuffer();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean isLast) {
            received.append(text);
            return WebSocket.Listener.super.onText(socket, text, isLast);
          }
        };
    URI url =
        URI.create("ws://" + node.node().listeners().get("http").getFirst() + "/graphql/" + realm);
    try (HttpClient http = HttpClient.newHttpClient()) {
      WebSocket socket =
          http.newWebSocketBuilder()
              .subprotocols("graphql-transport-ws")
              .buildAsync(url, listener)
              .join();
      try {
        socket.sendText("{\"type\":\"connection_init\"}", true).join();
        await().atMost(PATIENCE).until(() -> received.indexOf("connection_ack") >= 0);
        String subscribe =
            """
            {"type": "subscribe", "id": "1", "payload": {"query": "subscription {sold(after: \\"@\\")}"}}
            """;
        socket.sendText(subscribe.replace("@", position), true).join();

        await()
            .atMost(PATIENCE)
            .untilAsserted(() -> assertThat(received).contains("\"missed\":3,\"deleted\":3"));
      } finally {
        socket.abort();
      }
    }
  }

  /** A bridge has only a time until its first event arrives. */
  @Test
  void aReaderThatStartsAtATimeBeforeTheDeletionLearnsOfIt() {
    String anHourAgo = Instant.now().minus(Duration.ofHours(1)).toString();
    publish(1);
    recreate();
    publish(1);

    assertThat(gap(detailsAfter(anHourAgo))).isEqualTo(UNKNOWN);
    assertThat(gap(detailsAfter("earliest"))).isEmpty();
  }

  @Test
  void aBridgeCountsItsBacklogInADeletedRemoteHistory() {
    List<Object> arrived = new CopyOnWriteArrayList<>();
    admin("realm.create", Map.of("uri", "site", "security_enabled", false));
    node.join("site", Authentication.anonymous()).subscribe(TOPIC, arrived::add).join();
    admin(
        "bridge.load",
        "{name: centre, urls: ['ws://"
            + node.node().listeners().get("http").getFirst()
            + "/ws'], realms: [{uri: site, remote_uri: "
            + realm
            + ", topics: [{uri: com.shop.sold, direction: in, durable: true}]}]}");
    await().atMost(PATIENCE).until(() -> bridge().get("state").equals("open"));
    publish(1);
    await().atMost(PATIENCE).until(() -> arrived.size() == 1);
    await().atMost(PATIENCE).until(() -> bridge().toString().contains("in_flight=0"));
    admin("bridge.pause", "centre");
    await().atMost(PATIENCE).until(() -> sessions() == 1);

    publish(3);
    recreate();
    publish(1);
    admin("bridge.resume", "centre");

    await().atMost(PATIENCE).until(() -> arrived.size() == 2);
    assertThat(bridge().get("lost_by_cause")).isEqualTo(Map.of("remote_history_deleted", 3L));
  }

  private long sessions() {
    return (Long) client.call("wamp.session.count").join().value();
  }

  private Map<?, ?> bridge() {
    return (Map<?, ?>) ((List<?>) admin("bridge.status")).getFirst();
  }

  /** Returns the position after a first event, which some unread events follow. */
  private String readOneAndLeave(int unread) {
    publish(1 + unread);
    return (String) detailsAfter("earliest").get("x_place");
  }

  private Map<String, Object> detailsAfter(String position) {
    CompletableFuture<Map<String, Object>> first = new CompletableFuture<>();
    try (WampClient reader = node.join(realm, Authentication.anonymous())) {
      reader
          .subscribe(
              SubscribeRequest.to(TOPIC).withAfter(position),
              event -> first.complete(event.details().attributes()))
          .join();
      return first.join();
    }
  }

  private CallResult queryAfter(String position) {
    Subscription subscription = client.subscribe(TOPIC, _ -> {}).join();
    return client
        .call(
            CallRequest.to("wamp.subscription.get_events")
                .withArgs(subscription.id())
                .withKwargs(Map.of("after_place", position)))
        .join();
  }

  private static Map<String, Object> gap(Map<String, Object> details) {
    Map<String, Object> gap = new HashMap<>(details);
    gap.remove("x_place");
    return gap;
  }

  private void applyOnly(Map<String, ?> history) {
    Map<String, ?> file =
        Map.of("uri", realm, "security_enabled", false, "event_history", List.of(history));
    root.call(
            CallRequest.to("starling.realm.apply")
                .withArgs(file)
                .withKwargs(Map.of("prune", true, "force", true)))
        .join();
  }

  private void deleteHistory() {
    root.call(
            CallRequest.to("starling.history.delete")
                .withArgs(realm, TOPIC)
                .withKwargs(Map.of("force", true)))
        .join();
  }

  private void recreate() {
    deleteHistory();
    admin("history.set", realm, NARROW);
  }
}
