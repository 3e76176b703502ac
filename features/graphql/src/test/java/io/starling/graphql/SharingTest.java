package io.starling.graphql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.graphql.Shop.Socket;
import io.starling.kit.FeatureContext;
import io.starling.kit.Messaging;
import io.starling.router.port.Span;
import io.starling.router.port.Tracer;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.message.Receivers;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscribers with equal requests share responses, and cannot tell that they do. */
@FullTier
class SharingTest {

  private static final String CONFIGURATION =
      """
      graphql: {subscriptions: 50}
      realms:
        - uri: shop
          authmethods: [password, wampcra]
          users:
            - {username: ann, password: secret}
            - {username: bob, password: secret}
            - {username: eve, password: secret}
            - {username: service, password: secret}
          sources:
            - {usernames: all, authmethod: password}
            - {usernames: all, authmethod: wampcra}
          grants:
            - {permissions: [wamp.register, wamp.publish], roles: [service], uri: com., match: prefix}
            - {permissions: [wamp.subscribe], roles: [ann, bob, eve], uri: com.sold.1}
            - {permissions: [wamp.subscribe], roles: [ann, bob], uri: com.sold.2}
            - {permissions: [wamp.call], roles: [ann, eve], uri: com.margin}
        - {uri: open, security_enabled: false}
      """;

  /** A query for {@code Item} does not show that {@code margin} makes a call. */
  private static final String SCHEMA =
      """
      type Subscription { sold(shop: Int!): Sale @events(topic: "com.sold.{{args.shop}}") }
      type Sale { id: Int, text: String, items: [Item] }
      interface Item { count: Int, margin: Int }
      type Tea implements Item {
        count: Int
        margin: Int @call(procedure: "com.margin", args: ["{{parent.count}}"])
      }
      """;

  private static final String QUERY =
      """
      subscription Text($shop: Int!, $all: Boolean!) {sold(shop: $shop) {id text @include(if: $all)}}
      subscription Items($shop: Int!, $all: Boolean!) {
        sold(shop: $shop) {id items {count margin @include(if: $all)}}
      }
      """;

  private static final List<String> USERS = List.of("ann", "bob", "eve");
  private static final int LAST = -1;

  private record Choice(String operation, int shop, boolean all) {

    void subscribe(Socket socket, String id, String query) {
      Map<String, ?> variables = Map.of("shop", shop, "all", all);
      Object payload = Map.of("query", query, "operationName", operation, "variables", variables);
      socket.send(Json.write(Map.of("type", "subscribe", "id", id, "payload", payload)));
    }
  }

  private final AtomicInteger executions = new AtomicInteger();

  /** Each execution begins one span. */
  private FeatureContext countingExecutions(FeatureContext node) {
    Tracer tracer =
        (_, name, _) -> {
          executions.addAndGet(name.equals("subscription") ? 1 : 0);
          return Span.NONE;
        };
    Object messaging =
        Proxy.newProxyInstance(
            Messaging.class.getClassLoader(),
            new Class<?>[] {Messaging.class},
            (_, method, args) ->
                method.getName().equals("tracer") ? tracer : method.invoke(node.messaging(), args));
    return new FeatureContext(
        node.cluster(),
        node.reports(),
        node.realms(),
        node.credentials(),
        node.folders(),
        (Messaging) messaging,
        node.endpoints(),
        node.features(),
        node.version());
  }

  private Shop start(String realm) {
    Shop shop = new Shop(CONFIGURATION, this::countingExecutions);
    shop.admin("graphql.load", realm, SCHEMA);
    return shop;
  }

  private static List<Socket> audience(Shop shop, int size, Choice choice)
      throws InterruptedException {
    List<Socket> sockets = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      sockets.add(shop.join("open", ""));
    }
    // At the same moment, so that the query is not cached yet.
    sockets.forEach(socket -> choice.subscribe(socket, "s" + sockets.indexOf(socket), QUERY));
    await().until(() -> shop.status("open", "subscriptions") == size);
    return sockets;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1_000, 50_000})
  void anEventIsExecutedAtMostOncePerEventLoop(int length) throws InterruptedException {
    try (Shop shop = start("open")) {
      List<Socket> sockets = audience(shop, 30, new Choice("Text", 1, true));
      String text = "x".repeat(length);

      shop.publish("com.sold.1", Map.of("id", 7, "text", text));

      for (int i = 0; i < sockets.size(); i++) {
        assertThat(sockets.get(i).next().replace("'" + text + "'", "TEXT"))
            .isEqualTo(
                "{'id':'s%d','type':'next','payload':{'data':{'sold':{'id':7,'text':TEXT}}}}", i);
      }
      assertThat(executions.get()).isBetween(1, Runtime.getRuntime().availableProcessors());
      await().until(() -> shop.status("open", "events") == sockets.size());
      sockets.forEach(Socket::close);
      await().until(() -> shop.node.budget().used() == 0);
    }
  }

  @Test
  void noSubscriberWaitsForTheCallOfAnother() throws InterruptedException {
    try (Shop shop = start("open")) {
      AtomicInteger calls = new AtomicInteger();
      CompletableFuture<Object> allHaveCalled = new CompletableFuture<>();
      shop.service
          .register(
              "com.margin",
              _ -> {
                if (calls.incrementAndGet() == 5) {
                  allHaveCalled.complete(3);
                }
                return allHaveCalled;
              })
          .join();
      List<Socket> sockets = audience(shop, 5, new Choice("Items", 1, true));

      shop.publish("com.sold.1", Map.of("items", List.of(tea(1))));

      for (Socket socket : sockets) {
        assertThat(socket.next()).contains("'margin':3");
      }
    }
  }

  @Test
  void eachSubscriberGetsItsOwnErrors() throws InterruptedException {
    try (Shop shop = start("open")) {
      List<Socket> sockets = audience(shop, 10, new Choice("Text", 1, true));

      shop.publish("com.sold.1", Map.of("id", "not a number"));

      for (Socket socket : sockets) {
        assertThat(socket.next()).contains("'errors'");
      }
      assertThat(shop.status("open", "errors")).isEqualTo(10);
    }
  }

  private static Map<String, ?> tea(Object count) {
    return Map.of("__typename", "Tea", "count", count);
  }

  @Test
  @Sweep
  void sharedResponsesEqualUnsharedOnesForUsersWithDifferentPermissions() {
    Seeds.sweep(3, seed -> compare(new SplittableRandom(seed)));
  }

  private void compare(RandomGenerator random) throws InterruptedException {
    executions.set(0);
    try (Shop shop = start("shop")) {
      WampClient service = shop.node.join("shop", Authentication.wampCra("service", "secret"));
      service.register("com.margin", call -> 42).join();
      List<Choice> choices = new ArrayList<>();
      for (String operation : List.of("Text", "Items")) {
        choices.add(new Choice(operation, 1, true));
        choices.add(new Choice(operation, 1, false));
        choices.add(new Choice(operation, 2, random.nextBoolean()));
      }
      List<Reader> readers = new ArrayList<>();
      for (String user : USERS) {
        readers.add(new Reader(shop, user, choices));
      }
      int subscriptions = readers.stream().mapToInt(reader -> 2 * reader.permitted.size()).sum();
      await().until(() -> shop.status("shop", "subscriptions") == subscriptions);

      for (String change : List.of("grant.revoke", "grant.create", "grant.revoke")) {
        for (int id = 0; id < 20; id++) {
          service.publish(sale(id, random)).join();
        }
        for (String topic : List.of("com.sold.1", "com.sold.2")) {
          service.publish(PublishRequest.to(topic).withArgs(Map.of("id", LAST))).join();
        }
        for (Reader reader : readers) {
          reader.compareUntilLast();
        }
        shop.admin(
            change,
            "shop",
            Map.of(
                "permissions", List.of("wamp.call"), "roles", List.of("eve"), "uri", "com.margin"));
      }

      assertThat(readers.get(0).everything).contains("'margin':42").doesNotContain("authorized");
      assertThat(readers.get(1).everything)
          .contains("not_authorized")
          .doesNotContain("'margin':42");
      readers.forEach(reader -> reader.socket.close());
      await().until(() -> shop.status("shop", "connections") == 0);
      assertThat(shop.status("shop", "events")).isGreaterThan(executions.get());
    }
  }

  /** Some sales are large, some do not match the schema, and some exclude a user. */
  private static PublishRequest sale(int id, RandomGenerator random) {
    List<Object> items = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      items.add(tea(random.nextInt(8) == 0 ? "many" : random.nextInt(100)));
    }
    String text = "x".repeat(List.of(1, 1_000, 20_000).get(random.nextInt(3)));
    PublishRequest request =
        PublishRequest.to("com.sold." + random.nextInt(1, 3))
            .withArgs(Map.of("id", id, "text", text, "items", items));
    Set<String> excluded = Set.of(USERS.get(random.nextInt(USERS.size())));
    return random.nextInt(3) == 0
        ? request.withReceivers(new Receivers(null, excluded, null, null, null, null))
        : request;
  }

  /** A user who subscribes to each choice twice: like the others, and with a unique comment. */
  private static final class Reader {

    final Socket socket;
    final List<Choice> permitted = new ArrayList<>();
    final StringBuilder everything = new StringBuilder();

    Reader(Shop shop, String user, List<Choice> choices) throws InterruptedException {
      byte[] login = (user + ":secret").getBytes(UTF_8);
      socket = shop.join("shop", "Basic " + Base64.getEncoder().encodeToString(login));
      for (Choice choice : choices) {
        choice.subscribe(socket, "shared " + choice, QUERY);
        if (user.equals("eve") && choice.shop() == 2) {
          assertThat(socket.next()).contains("'error'", "not_authorized");
        } else {
          choice.subscribe(socket, "alone " + choice, QUERY + "# " + user);
          permitted.add(choice);
        }
      }
    }

    void compareUntilLast() throws InterruptedException {
      Map<String, List<String>> received = new HashMap<>();
      int open = 2 * permitted.size();
      while (open > 0) {
        String[] message = socket.next().replace("{'id':'", "").split("','type':", 2);
        // The errors of concurrent calls have no order, so their list indexes are removed.
        String payload = message[1].replaceAll("x{1000}", "X").replaceAll("'items',\\d", "");
        received.computeIfAbsent(message[0], _ -> new ArrayList<>()).add(payload);
        everything.append(payload);
        open -= payload.contains("'id':" + LAST) ? 1 : 0;
      }
      for (Choice choice : permitted) {
        assertThat(received.get("shared " + choice))
            .as("%s", choice)
            .isEqualTo(received.get("alone " + choice));
      }
    }
  }
}
