package io.starling.graphql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.documents.json.Json;
import io.starling.testing.FullTier;
import java.util.Collections;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Small schemas, queries and events that would take a node's processors or its heap. */
@FullTier
class AmplificationTest {

  private static final String PRICE = "type Query {a: Int @call(procedure: \"com.shop.a\")}";

  private static String lines(int count, IntFunction<String> line) {
    return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a: %1$s! b: %1$s!", "a: %1$s = {} b: %1$s = {}", "a: [%s] = [{}, {}]"})
  void inputTypesThatDoubleAtEachLevelAreRefused(String fields) {
    int levels = 16;
    String schema =
        lines(levels, i -> "input I" + i + " {" + fields.formatted("I" + (i + 1)) + "}")
            + ("input I" + levels + " {a: Int}")
            + "type Query {a(i: I0): Int @call(procedure: \"a\")}";

    assertThatThrownBy(() -> new SchemaKind().check(schema)).hasMessageContaining("expands to");
  }

  @Test
  void inputTypesThatRequireEachOtherAreRefusedWithOneError() {
    String fields = lines(7, i -> "f" + i + ": I" + i + "!");
    String schema =
        lines(7, i -> "input I" + i + " {" + fields + "}")
            + "type Query {a(i: I0): Int @call(procedure: \"a\")}";

    assertThatThrownBy(() -> new SchemaKind().check(schema))
        .hasMessageEndingWith("requires itself; make one field in the cycle nullable");
  }

  @Test
  void recursiveInputTypesThatCanEndAreAccepted() {
    String schema =
        """
        input Filter {and: [Filter!]! = [], not: Filter = {not: null}, or: Filter}
        type Query {a(i: Filter): Int @call(procedure: "a")}
        """;

    assertThat(new SchemaKind().check(schema)).isEmpty();
  }

  @Test
  void theFieldsOfAllOperationsOfAQueryAreLimitedTogether() {
    try (Shop shop = new Shop()) {
      shop.admin("graphql.load", "open", PRICE);
      String fragment = "fragment F on Query {" + "__typename ".repeat(900) + "}";

      String few = lines(5, i -> "query q" + i + " {...F}") + fragment;
      String many = lines(200, i -> "query q" + i + " {...F}") + fragment;

      assertThat(post(shop, Map.of("query", few, "operationName", "q0"))).contains("Query");
      assertThat(post(shop, Map.of("query", many, "operationName", "q0")))
          .contains("graphql.fields");
    }
  }

  @Test
  void defaultValuesAreChargedBeforeTheyAreFilledIn() {
    try (Shop shop = new Shop()) {
      shop.admin(
          "graphql.load",
          "open",
          "input I {"
              + lines(500, i -> "f" + i + ": Int = 1")
              + "} type Query {a(i: [I]): Int @call(procedure: \"com.shop.a\")}");
      Map<String, ?> variables = Map.of("i", Collections.nCopies(2_000, Map.of()));
      String query = "query ($i: [I]) {a(i: $i) @skip(if: true)}";

      assertThat(post(shop, Map.of("query", query, "variables", variables)))
          .contains("limits.values-per-request");
    }
  }

  private static String post(Shop shop, Map<String, ?> request) {
    return shop.post("/graphql/open", Json.write(request)).body();
  }

  @Test
  void aLargeEventIsHeldOnceForAllSubscriptionsOfASocket() throws InterruptedException {
    try (Shop shop = new Shop()) {
      shop.admin("graphql.load", "open", "type Subscription {a: String @events(topic: \"big\")}");
      Shop.Socket socket = shop.join("open", "");
      for (int i = 0; i < 3; i++) {
        socket.subscribe("s" + i, "subscription {a}");
      }
      await()
          .ignoreExceptions()
          .until(
              () -> {
                Object id = shop.service.call("wamp.subscription.lookup", "big").join().value();
                return shop.service.call("wamp.subscription.count_subscribers", id).join().value();
              },
              Long.valueOf(3)::equals);
      String text = "x".repeat(150_000); // Two copies exceed limits.outbound-hard.

      shop.publish("big", text);

      for (int i = 0; i < 3; i++) {
        assertThat(socket.next().replace(text, "TEXT")).contains("{'a':'TEXT'}");
      }
    }
  }
}
