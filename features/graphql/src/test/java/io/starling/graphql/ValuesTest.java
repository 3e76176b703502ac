package io.starling.graphql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Values of procedures and events as GraphQL scalars. */
@FullTier
class ValuesTest {

  @Test
  void aScalarIsConvertedOrRefusedButNeverPrintedAsAJavaObject() {
    try (Shop shop = new Shop()) {
      shop.admin(
          "graphql.load",
          "open",
          """
          type Query { it: It @call(procedure: "com.shop.it") }
          type It { id: ID, sum: String, bytes: String, any: JSON, object: String, list: ID }
          """);
      byte[] bytes = {1, 2, 3};
      Map<String, Object> it =
          Map.of(
              "id",
              5e9,
              "sum",
              12345678.5,
              "bytes",
              bytes,
              "any",
              List.of(bytes, 5e9),
              "object",
              Map.of("a", 1),
              "list",
              List.of(1));
      shop.service.register("com.shop.it", _ -> it).join();

      assertThat(shop.query("{it {id sum bytes any}}"))
          .isEqualTo(
              "{'data':{'it':{'id':'5000000000','sum':'12345678.5','bytes':'AQID',"
                  + "'any':['AQID',5000000000]}}}");
      assertThat(shop.query("{it {object list}}"))
          .contains("found an object", "found a list", "{'object':null,'list':null}");
    }
  }

  @Test
  void aMemberThatDoesNotMatchItsTypeIsAnErrorAtItsPath() {
    try (Shop shop = new Shop()) {
      shop.admin(
          "graphql.load",
          "open",
          """
          type Query { all: [It] @call(procedure: "com.shop.all") }
          type It { count: Int!, price: Float, name: String @call(procedure: "com.shop.name") }
          """);
      List<Map<String, Object>> all =
          List.of(
              Map.of("count", 1, "price", 2, "name", "member"),
              Map.of("count", 2, "price", "free"),
              Map.of("count", 1L << 31),
              Map.of("price", 3));
      shop.service.register("com.shop.all", _ -> all).join();
      shop.service.register("com.shop.name", _ -> "called").join();

      assertThat(shop.query("{all {n: count price name __typename}}"))
          .contains("['all',1,'price']", "['all',2,'n']", "['all',3,'n']")
          .endsWith(
              "'data':{'all':[{'n':1,'price':2,'name':'called','__typename':'It'},"
                  + "{'n':2,'price':null,'name':'called','__typename':'It'},null,null]}}");
    }
  }

  @Test
  void idsListsAndHugeNumbersKeepTheirMeaningOrAreRefused() {
    try (Shop shop = new Shop()) {
      shop.admin(
          "graphql.load",
          "open",
          """
          type Query {
            list: [Int] @call(procedure: "com.shop.bytes")
            same(id: ID, any: JSON): JSON @call(procedure: "com.shop.same")
          }
          """);
      shop.service.register("com.shop.bytes", _ -> new byte[] {1, -1}).join();
      shop.service.register("com.shop.same", call -> call.kwargs()).join();
      String withId = "{\"query\": \"query($v: ID) {same(id: $v)}\", \"variables\": {\"v\": %s}}";

      assertSoftly(
          softly -> {
            softly.assertThat(shop.query("{list}")).contains("errors", "{'list':null}");
            softly.assertThat(shop.query("{same(any: [1e400])}")).contains("too large");
            softly
                .assertThat(shop.post("/graphql/open", withId.formatted("5.0E9")).body())
                .contains("\"id\":\"5000000000\"");
            softly
                .assertThat(shop.post("/graphql/open", withId.formatted("{\"a\": 1}")).body())
                .contains("found an object");
          });
    }
  }
}
