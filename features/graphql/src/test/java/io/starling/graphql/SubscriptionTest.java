package io.starling.graphql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.Invocation;
import io.starling.client.auth.Authentication;
import io.starling.graphql.Shop.Socket;
import io.starling.testing.FullTier;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The protocol {@code graphql-transport-ws}. {@code dev/e2e/graphql} covers durable topics. */
@FullTier
class SubscriptionTest {

  private static final String SCHEMA =
      """
      type Query { slow: Int @call(procedure: "com.shop.slow", args: [1]) }
      type Subscription {
        news: String @events(topic: "com.shop.news")
        sold(shop: ID!): Sale @events(topic: "com.shop.sold.{{args.shop}}")
      }
      type Sale {
        id: Int
        text: String
        slow: Int @call(procedure: "com.shop.slow", args: ["{{parent.id}}"])
      }
      """;

  private final Shop shop = new Shop();

  @BeforeEach
  void load() {
    shop.admin("graphql.load", "open", SCHEMA);
    shop.admin("graphql.load", "shop", SCHEMA);
  }

  @AfterEach
  void releasesEverything() {
    try (shop) {
      await().until(() -> shop.status("open", "connections") == 0);
      assertThat(shop.status("open", "subscriptions")).isZero();
      await().until(() -> shop.node.budget().used() == 0);
    }
  }

  /** Waits until a topic in the realm {@code open} has this many sessions. */
  private void awaitSubscribers(String topic, long count) {
    await()
        .ignoreExceptions()
        .until(
            () -> {
              Object id = shop.service.call("wamp.subscription.lookup", topic).join().value();
              return id == null
                  ? count == 0
                  : shop.service
                      .call("wamp.subscription.count_subscribers", id)
                      .join()
                      .value()
                      .equals(count);
            });
  }

  private static String next(String id, String data) {
    return "{'id':'" + id + "','type':'next','payload':{'data':" + data + "}}";
  }

  @Test
  void keepsTheOrderOfEventsWhoseFieldsMakeCalls() throws InterruptedException {
    CompletableFuture<Object> first = new CompletableFuture<>();
    shop.service
        .register("com.shop.slow", call -> call.args().getFirst().equals(0L) ? first : 1)
        .join();
    try (Socket socket = shop.join("open", "")) {
      socket.subscribe("s", "subscription {sold(shop: 7) {id slow}}");
      awaitSubscribers("com.shop.sold.7", 1);
      IntStream.range(0, 20).forEach(id -> shop.publish("com.shop.sold.7", Map.of("id", id)));
      socket.subscribe("q", "{slow}");
      assertThat(socket.next()).isEqualTo(next("q", "{'slow':1}"));
      assertThat(socket.next()).contains("'complete'");
      first.complete(1);
      for (int id = 0; id < 20; id++) {
        assertThat(socket.next()).isEqualTo(next("s", "{'sold':{'id':" + id + ",'slow':1}}"));
      }
    }
  }

  @Test
  void subscribesToOneTopicTwice() throws InterruptedException {
    try (Socket socket = shop.join("open", "")) {
      socket.subscribe("a", "subscription {news}");
      socket.subscribe("b", "subscription {news}");
      awaitSubscribers("com.shop.news", 2);
      shop.publish("com.shop.news", "one");
      assertThat(List.of(socket.next(), socket.next()))
          .containsExactlyInAnyOrder(next("a", "{'news':'one'}"), next("b", "{'news':'one'}"));
      socket.send("{'type':'complete','id':'a'}");
      awaitSubscribers("com.shop.news", 1);
      shop.publish("com.shop.news", "two");
      assertThat(socket.next()).isEqualTo(next("b", "{'news':'two'}"));
    }
    awaitSubscribers("com.shop.news", 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          false | {'type':'subscribe','id':'a','payload':{'query':'{slow}'}}  | closed 4401
          false | nonsense                                                    | closed 4400
          true  | {'type':'connection_init'}                                  | closed 4429
          true  | {'type':'subscribe','payload':{'query':'{slow}'}}           | closed 4400
          true  | {'type':'ping'}                                             | {'type':'pong'}
          true  | {'type':'subscribe','id':'a','payload':{'query':'{none}'}}  | {'id':'a','type':'error'
          """)
  void followsTheProtocol(boolean joins, String message, String reply) throws InterruptedException {
    try (Socket socket = joins ? shop.join("open", "") : shop.connect("open")) {
      socket.send(message);
      assertThat(socket.next()).startsWith(reply);
    }
  }

  @Test
  void refusesOperationsAloneButADuplicateIdWithTheSocket() throws InterruptedException {
    try (Socket socket = shop.join("open", "")) {
      socket.subscribe("after", "subscription {news(after: \"earliest\")}");
      assertThat(socket.next()).contains("'error'", "no_such_history");
      socket.subscribe("junk", "subscription {news(after: \"junk\")}");
      assertThat(socket.next()).contains("'message':'after: expected");
      socket.subscribe("variable", "subscription($s: ID!) {sold(shop: $s) {id}}");
      assertThat(socket.next()).contains("'error'", "Variable");
      List.of("a", "b", "c", "d").forEach(id -> socket.subscribe(id, "subscription {news}"));
      assertThat(socket.next()).contains("'id':'d'", "graphql.subscriptions");
      socket.subscribe("a", "{slow}");
      assertThat(socket.next()).startsWith("closed 4409");
    }
  }

  @Test
  void handlesFragmentsAndPingFrames() throws InterruptedException {
    try (Socket socket = shop.join("open", "")) {
      socket.peer.sendText("{\"type\":", false).join();
      socket.peer.sendPing(ByteBuffer.allocate(3)).join();
      socket.peer.sendText("\"ping\"}", true).join();
      assertThat(socket.next()).isEqualTo("pong frame of 3");
      assertThat(socket.next()).isEqualTo("{'type':'pong'}");
      socket.send("{'type':'" + "\u00e4".repeat(200) + "'}");
      assertThat(socket.next()).as("a truncated reason").matches("closed 4400 .*\u00e4");
    }
  }

  @Test
  void needsALoginAndAGrant() throws InterruptedException {
    try (Socket anonymous = shop.connect("shop");
        Socket ann = shop.join("shop", Shop.ANN)) {
      anonymous.send("{'type':'connection_init'}");
      assertThat(anonymous.next()).startsWith("closed 4403");
      ann.subscribe("s", "subscription {sold(shop: 1) {id}}");
      assertThat(ann.next()).contains("'error'", "wamp.error.not_authorized");
    }
  }

  @Test
  void aRevokedGrantEndsTheSubscription() throws InterruptedException {
    try (Socket socket = shop.join("shop", Shop.ANN)) {
      socket.subscribe("s", "subscription {news}");
      socket.subscribe("later", "subscription {sold(shop: 1) {id}}");
      assertThat(socket.next()).contains("'later'");
      shop.admin(
          "grant.revoke",
          "shop",
          Map.of(
              "permissions",
              List.of("wamp.subscribe"),
              "roles",
              List.of("ann"),
              "uri",
              "com.shop.news"));
      assertThat(socket.next()).contains("'id':'s','type':'error'", "wamp.error.not_authorized");
    }
  }

  @Test
  void anExpiredTicketClosesTheSocket() throws InterruptedException {
    Object issued =
        shop.node
            .join("shop", Authentication.wampCra("ann", "secret"))
            .call(CallRequest.to("starling.ticket.issue").withKwargs(Map.of("expiry_time_secs", 2)))
            .join()
            .value();
    try (Socket socket = shop.connect("shop")) {
      Object ticket = ((Map<?, ?>) issued).get("ticket");
      socket.send(
          "{'type':'connection_init','payload':{'headers':{'authorization':'Bearer "
              + ticket
              + "'}}}");
      String reply = socket.next(); // On a slow machine, the login itself is too late.
      assertThat(reply.contains("connection_ack") ? socket.next() : reply)
          .startsWith("closed 4403");
    }
  }

  @Test
  void aDeletedUserLosesTheSocket() throws InterruptedException {
    try (Socket socket = shop.join("shop", Shop.ANN)) {
      shop.admin("user.delete", "shop", "ann");
      assertThat(socket.next()).startsWith("closed 4403");
    }
  }

  @Test
  void aNewSchemaClosesTheSocket() throws InterruptedException {
    try (Socket socket = shop.join("open", "")) {
      shop.admin("graphql.load", "open", SCHEMA);
      socket.send("{'type':'ping'}");
      assertThat(socket.next()).as("after loading the same schema").contains("pong");
      shop.admin("graphql.load", "open", SCHEMA.replace("text", "note"));
      assertThat(socket.next()).isEqualTo("closed 1012 the schema has changed");
    }
  }

  @Test
  void aHugeEventFailsAloneAndIsCounted() throws InterruptedException {
    String repeats =
        IntStream.range(0, 200).mapToObj(i -> "a" + i + ": text").collect(Collectors.joining(" "));
    try (Socket socket = shop.join("open", "")) {
      socket.subscribe("s", "subscription {sold(shop: 1) {" + repeats + "}}");
      awaitSubscribers("com.shop.sold.1", 1);
      shop.publish("com.shop.sold.1", Map.of("text", "x".repeat(50_000)));
      shop.publish("com.shop.sold.1", Map.of("text", "small"));
      assertThat(socket.next()).contains("'next'", "limits.values-per-request");
      assertThat(socket.next()).contains("'a199':'small'");
      assertThat(shop.status("open", "dropped")).isEqualTo(1);
    }
  }

  @Test
  void aSlowSubscriberIsDisconnectedWithoutASilentGap() throws InterruptedException {
    try (Socket socket = shop.join("open", "")) {
      socket.subscribe("s", "subscription {sold(shop: 1) {id text}}");
      awaitSubscribers("com.shop.sold.1", 1);
      for (int id = 0; shop.status("open", "connections") == 1; id++) {
        assertThat(id).as("events until the socket is closed").isLessThan(2000);
        shop.publish("com.shop.sold.1", Map.of("id", id, "text", "x".repeat(30_000)));
      }
      assertThat(shop.status("open", "dropped")).isPositive();
      int id = 0;
      for (String message = socket.next(); !message.startsWith("closed"); message = socket.next()) {
        assertThat(message).contains("{'id':" + id++ + ",");
      }
    }
  }

  @Test
  void aLoginOnTheUpgradeRequestCountsUnlessABrowserMayHaveAddedIt() throws InterruptedException {
    String ownOrigin = shop.request("").build().uri().toString();
    try (Shop.Socket program = shop.connect("shop", "Authorization", Shop.ANN);
        Shop.Socket page = shop.connect("shop", "Authorization", Shop.ANN, "Origin", ownOrigin)) {
      program.send("{'type':'connection_init'}");
      page.send("{'type':'connection_init'}");

      assertThat(program.next()).isEqualTo("{'type':'connection_ack'}");
      assertThat(page.next()).startsWith("closed 4403");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aClientThatCompletesOrDisconnectsInterruptsTheCallee(boolean completes)
      throws InterruptedException {
    CompletableFuture<Invocation> invoked = new CompletableFuture<>();
    shop.service
        .register(
            "com.shop.slow",
            invocation -> {
              invoked.complete(invocation);
              return new CompletableFuture<>();
            })
        .join();

    try (Shop.Socket socket = shop.join("open", "")) {
      socket.subscribe("1", "{slow}");
      Invocation invocation = invoked.join();

      if (completes) {
        socket.send("{'type':'complete','id':'1'}");
      } else {
        socket.peer.abort();
      }

      await()
          .atMost(Duration.ofSeconds(25))
          .until(invocation::isInterrupted); // The call times out after 30 s.
    }
  }
}
