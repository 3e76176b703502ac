package io.starling.graphql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.graphql.Shop.Socket;
import io.starling.router.port.MemoryHolder;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.RetainedState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code @watch}. {@code dev/e2e/graphql} covers stock clients, durable topics and clusters. */
@FullTier
class WatchTest {

  private static final String SCHEMA =
      """
      type Subscription {
        cards: Card @watch(topic: "board.cards.", match: "prefix")
        card(id: ID!): Card @watch(topic: "board.cards.{{args.id}}")
        column: Card @watch(topic: "board..7", match: "wildcard")
        written: Card @events(topic: "board.cards.", match: "prefix")
      }
      type Card {
        n: Int!
        text: String
        slow: Int @call(procedure: "com.shop.slow", args: ["{{parent.n}}"])
      }
      """;

  private static final Set<MemoryHolder> OWN_MEMORY =
      Set.of(MemoryHolder.REQUESTS, MemoryHolder.DELIVERIES);

  private static final String CARDS = "subscription {cards {n}}";

  private final Shop shop = new Shop();
  private final Map<String, Long> retained = new TreeMap<>();
  private WampClient writer = shop.service;

  @BeforeEach
  void load() {
    shop.admin("graphql.load", "open", SCHEMA);
  }

  @AfterEach
  void releasesEverything() {
    try (shop) {
      await().until(() -> shop.status("open", "connections") == 0);
      assertThat(shop.status("open", "subscriptions")).isZero();
      await()
          .until(
              () ->
                  shop.node.budget().usage().stream()
                      .noneMatch(it -> it.bytes() > 0 && OWN_MEMORY.contains(it.holder())));
    }
  }

  private void write(PublishRequest request) {
    writer.publish(request.withStored(false)).join();
  }

  private static PublishRequest card(int id, long n, String text) {
    return PublishRequest.to("board.cards." + id).withArgs(Map.of("n", n, "text", text));
  }

  private void set(int id, long n, String text) {
    retained.put("board.cards." + id, n);
    write(card(id, n, text));
  }

  private void remove(int id) {
    retained.remove("board.cards." + id);
    write(
        PublishRequest.to("board.cards." + id).withAttributes(Map.of(RetainedState.REMOVE, true)));
  }

  private static String next(String data, String extensions) {
    return "{'id':'s','type':'next','payload':{'data':%s,'extensions':{%s}}}"
        .formatted(data, extensions);
  }

  /** A client that keeps its list as the manual says. */
  private static final class Board implements AutoCloseable {

    final Socket socket;
    Map<String, Object> rows = new HashMap<>();
    Map<String, Object> loading = rows;
    Object status = "stale";
    int values;

    Board(Socket socket, String query) {
      this.socket = socket;
      socket.subscribe("s", query);
    }

    void read() throws InterruptedException {
      String text = socket.next();
      assertThat(text).startsWith("{'id':'s','type':'next'");
      Map<?, ?> payload =
          (Map<?, ?>)
              ((Map<?, ?>)
                      Json.read(
                          text.replaceAll("'errors':\\[.*],(?='(data|extensions)')", "")
                              .replace('\'', '"')))
                  .get("payload");
      Map<?, ?> extensions = (Map<?, ?>) payload.get("extensions");
      if (extensions.containsKey("reset")) {
        loading = new HashMap<>();
      }
      if (extensions.get("topic") instanceof String topic) {
        values++;
        if (payload.get("data") instanceof Map<?, ?> data
            && data.get("cards") instanceof Map<?, ?> card) {
          loading.put(topic, card.get("n"));
        } else {
          loading.remove(topic);
        }
      }
      status = extensions.get("status");
      rows = status.equals("stale") ? rows : loading;
    }

    void readUntil(String wanted, Map<String, ?> values) throws InterruptedException {
      while (!status.equals(wanted) || !rows.equals(values)) {
        read();
      }
    }

    @Override
    public void close() {
      socket.close();
    }
  }

  @Test
  void sendsTheSnapshotAndThenChangesAndRemovals() throws InterruptedException {
    set(2, 20, "");
    set(1, 10, "");
    try (Socket socket = shop.join("open", "")) {
      socket.subscribe("s", "subscription {c: cards {n}}");
      assertThat(socket.next()).isEqualTo(next("{'c':null}", "'reset':true,'status':'stale'"));
      assertThat(socket.next())
          .isEqualTo(next("{'c':{'n':10}}", "'topic':'board.cards.1','status':'stale'"));
      assertThat(socket.next())
          .isEqualTo(next("{'c':{'n':20}}", "'topic':'board.cards.2','status':'stale'"));
      assertThat(socket.next()).isEqualTo(next("{'c':null}", "'status':'live'"));

      shop.publish("board.cards.1", Map.of("n", -1));
      write(PublishRequest.to("board.cards.1").withKwargs(Map.of("n", 11, "state", "removed")));
      assertThat(socket.next())
          .isEqualTo(next("{'c':{'n':11}}", "'topic':'board.cards.1','status':'live'"));
      remove(2);
      assertThat(socket.next())
          .isEqualTo(next("{'c':null}", "'topic':'board.cards.2','removed':true,'status':'live'"));
    }
  }

  @Test
  void watchesOneTopicOrAWildcardButTakesNoPosition() throws InterruptedException {
    set(7, 70, "");
    set(8, 80, "");
    for (String field : List.of("card(id: 7)", "column")) {
      try (Board board =
          new Board(shop.join("open", ""), "subscription {cards: " + field + " {n}}")) {
        board.readUntil("live", Map.of("board.cards.7", 70L));
        board.socket.subscribe("after", "subscription {cards(after: \"earliest\") {n}}");
        assertThat(board.socket.next()).contains("'error'", "'after'");
      }
    }
  }

  @Test
  void isIncompleteWhileAValueDoesNotFit() throws InterruptedException {
    set(1, 1, "");
    write(PublishRequest.to("board.cards.2").withArgs("no card"));
    try (Board board = new Board(shop.join("open", ""), CARDS)) {
      board.readUntil("incomplete", retained);
      set(2, 2, "");
      board.readUntil("live", retained);

      write(PublishRequest.to("board.cards.1").withArgs(Map.of("n", "one")));
      board.readUntil("incomplete", Map.of("board.cards.2", 2L));
      remove(1);
      board.readUntil("live", retained);
    }
  }

  @Test
  void isIncompleteWhileAValueExceedsALimit() throws InterruptedException {
    StringBuilder repeats = new StringBuilder();
    for (int i = 0; i < 200; i++) {
      repeats.append(" a").append(i).append(": text");
    }
    set(1, 1, "");
    try (Board board =
        new Board(shop.join("open", ""), "subscription {cards {n" + repeats + "}}")) {
      board.readUntil("live", retained);
      set(1, 2, "x".repeat(50_000));
      board.readUntil("incomplete", Map.of());
      set(1, 3, "");
      board.readUntil("live", retained);
    }
  }

  @Test
  void aSlowReaderSkipsValuesAndStaysConnected() throws InterruptedException {
    int writes = 2000;
    try (Board board = new Board(shop.join("open", ""), "subscription {cards {n text}}")) {
      board.readUntil("live", Map.of());
      for (int n = 0; n < writes; n++) {
        set(n % 20, n, "x".repeat(n % 2 == 0 ? 10_000 : 30_000));
      }
      remove(3);
      board.readUntil("live", retained);
      assertThat(board.values).isLessThan(writes);
    }
    await().until(() -> shop.status("open", "connections") == 0);
    assertThat(shop.status("open", "dropped")).isZero();
  }

  @Test
  void aWatchThatWaitsForCallsQueuesLittleAndHoldsUpNoOtherField() throws InterruptedException {
    CompletableFuture<Object> called = new CompletableFuture<>();
    shop.service
        .register(
            "com.shop.slow",
            _ -> {
              called.complete(true);
              return new CompletableFuture<>();
            })
        .join();
    for (int id = 0; id < 5000; id++) {
      set(id, id, "");
    }
    Socket socket = shop.join("open", "");
    socket.subscribe("stuck", "subscription {cards {slow}}");
    assertThat(socket.next()).contains("'reset'");
    called.join();
    try (Board board = new Board(socket, CARDS)) {
      board.readUntil("live", retained);
      assertThat(board.values).isEqualTo(5000);
    }
    await().until(() -> shop.status("open", "connections") == 0);
    assertThat(shop.status("open", "dropped")).isZero();
  }

  @Test
  void watchersWithTheSameQueryEachTrackTheirStatus() throws InterruptedException {
    set(1, 1, "");
    try (Board ann = new Board(shop.join("open", ""), CARDS);
        Board bob = new Board(shop.join("open", ""), CARDS)) {
      ann.readUntil("live", retained);
      bob.readUntil("live", retained);
      write(PublishRequest.to("board.cards.2").withArgs("no card"));
      for (int n = 0; n < 300; n++) {
        set(10 + n % 100, n, "");
      }
      ann.readUntil("incomplete", retained);
      bob.readUntil("incomplete", retained);
      remove(2);
      ann.readUntil("live", retained);
      bob.readUntil("live", retained);
    }
  }

  @Test
  void sharesASocketWithEventsOfTheSameTopics() throws InterruptedException {
    try (Socket socket = shop.join("open", "")) {
      socket.subscribe("e", "subscription {written {n}}");
      for (int round = 0; round < 5; round++) {
        socket.subscribe("s", CARDS);
        while (!socket.next().contains("'live'")) {}
        await().until(() -> shop.status("open", "subscriptions") == 2);
        set(1, round, "");
        assertThat(List.of(socket.next(), socket.next()))
            .containsExactlyInAnyOrder(
                "{'id':'e','type':'next','payload':{'data':{'written':{'n':" + round + "}}}}",
                next("{'cards':{'n':" + round + "}}", "'topic':'board.cards.1','status':'live'"));
        socket.send("{'type':'complete','id':'s'}");
      }
    }
  }

  /**
   * The rule of {@code LiveStateSimulationTest}: after each round, every map equals the realm's.
   */
  @Test
  void everyWatcherShowsWhatTheRealmRetainsForItsUser() throws InterruptedException {
    Random random = new Random(Seeds.first());
    String query = "subscription {cards {n text}}";
    Receivers bob = new Receivers(null, null, null, null, Set.of("bob"), null);
    shop.admin("graphql.load", "shop", SCHEMA);
    shop.admin("grant.create", "shop", grant("wamp.publish"));
    shop.admin("grant.create", "shop", grant("wamp.subscribe"));
    writer = shop.node.join("shop", Authentication.wampCra("ann", "secret"));
    Board board = new Board(shop.join("shop", Shop.ANN), query);
    for (long round = 0; round < 9; round++) {
      if (round % 3 == 1) {
        board.close();
        board = new Board(shop.join("shop", Shop.ANN), query);
      } else if (round % 3 == 2) {
        shop.admin("grant.revoke", "shop", grant("wamp.subscribe"));
        assertThat(board.socket.next()).contains("'type':'error'", "wamp.error.not_authorized");
        board.socket.subscribe("s", query);
        assertThat(board.socket.next()).contains("'type':'error'", "wamp.error.not_authorized");
        shop.admin("grant.create", "shop", grant("wamp.subscribe"));
        board.socket.subscribe("s", query);
      }
      for (int i = random.nextInt(600); i > 0; i--) {
        int id = random.nextInt(300);
        switch (random.nextInt(6)) {
          case 0 -> remove(id);
          case 1 -> write(card(1000 + id, i, "").withReceivers(bob));
          default -> set(id, random.nextInt(), "x".repeat(random.nextInt(8000)));
        }
      }
      set(999, round, "the last write of the round");
      board.readUntil("live", retained);
    }
    board.close();
  }

  private static Map<String, ?> grant(String permission) {
    return Map.of(
        "permissions",
        List.of(permission),
        "roles",
        List.of("ann"),
        "uri",
        "board.",
        "match",
        "prefix");
  }
}
