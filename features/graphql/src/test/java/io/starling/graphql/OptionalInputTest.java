package io.starling.graphql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.graphql.Shop.Socket;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that leave out an argument, a member of an input object, or a subscription's field. */
@FullTier
class OptionalInputTest {

  private static final String SCHEMA =
      """
      input Order { item: ID!, note: String, next: Order, extra: JSON }
      type Query {
        keyword(in: Order): JSON
          @call(procedure: "echo", kwargs: {item: "{{args.in.item}}", note: "{{args.in.note}}"})
        deep(in: Order): JSON
          @call(procedure: "echo", args: ["{{args.in.next.note}}"], kwargs: {n: "{{args.in.next.note}}"})
        whole(in: Order): JSON
          @call(procedure: "echo", args: ["{{args.in}}", "{{args.in |> get(note, none)}}"])
        typo(in: Order): JSON @call(procedure: "echo", kwargs: {note: "{{args.in.nte}}"})
        untyped(in: Order): JSON @call(procedure: "echo", kwargs: {a: "{{args.in.extra.a}}"})
        child: Child @call(procedure: "echo", kwargs: {})
      }
      type Child { absent: JSON @call(procedure: "echo", kwargs: {id: "{{parent.id}}"}) }
      type Mutation {
        announce(in: Order): Boolean @publish(topic: "news.{{args.in.note}}")
        shout(topic: String): Boolean @publish(topic: "{{args.topic}}")
      }
      type Subscription {
        sold(shop: ID): JSON @events(topic: "sold.{{args.shop}}")
        noted(in: Order): JSON @events(topic: "news.{{args.in.note}}")
        any(topic: String): JSON @events(topic: "{{args.topic}}")
      }
      """;

  private static Shop shop;

  @BeforeAll
  static void start() {
    shop = new Shop();
    shop.admin("graphql.load", "open", SCHEMA);
    shop.service
        .register("echo", call -> Map.of("got", List.of(call.args(), call.kwargs())))
        .join();
  }

  @AfterAll
  static void stop() {
    shop.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          keyword(in: {item: 1, note: "a"})               | [],{'item':'1','note':'a'}
          keyword(in: {item: 1})                          | [],{'item':'1'}
          keyword(in: {item: 1, note: null})              | [],{'item':'1','note':null}
          keyword(in: null)                               | [],{}
          keyword                                         | [],{}
          deep(in: {item: 1, next: {item: 2, note: "a"}}) | ['a'],{'n':'a'}
          deep(in: {item: 1, next: {item: 2}})            | [null],{}
          deep(in: {item: 1})                             | [null],{}
          whole(in: {item: 1})                            | [{'item':'1'},'none'],{}
          """)
  void aDeclaredMemberCanBeMissingAtAnyDepth(String field, String arguments) {
    assertThat(shop.query("{a: " + field + "}"))
        .isEqualTo("{'data':{'a':{'got':[" + arguments + "]}}}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {typo(in: {item: 1, note: "a"})}    | args.in.nte is missing
          {typo}                              | args.in.nte is missing
          {untyped(in: {item: 1, extra: {}})} | args.in.extra.a is missing
          {untyped(in: {item: 1})}            | args.in.extra is missing
          {child {absent}}                    | parent.id is missing
          mutation {announce(in: {item: 1})}  | the topic needs a value for args.in.note
          mutation {shout}                    | the topic needs a value for args.topic
          """)
  void otherMissingValuesAreErrors(String query, String message) {
    assertThat(shop.query(query)).contains(message, "wamp.error.invalid_argument");
  }

  @Test
  void aConditionThatKeepsTheFieldIsAccepted() throws InterruptedException {
    try (Socket socket = shop.join("open", "")) {
      socket.subscribe("s", "subscription {any @skip(if: true) sold(shop: 1) @include(if: true)}");
      await().until(() -> shop.status("open", "subscriptions") == 1);

      shop.publish("sold.1", 7);

      assertThat(socket.next()).contains("{'sold':7}");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {sold}                                            | the topic needs a value for args.shop
          {sold(shop: null)}                                | the topic needs a value for args.shop
          {noted(in: {item: 1})}                            | the topic needs a value for args.in.note
          {any}                                             | the topic needs a value for args.topic
          {sold(shop: 1) @skip(if: true)}                   | @skip or @include
          {sold(shop: 1) @include(if: false)}               | @skip or @include
          {... @skip(if: true) {sold(shop: 1)}}             | @skip or @include
          ($s: Boolean = true) {sold(shop: 1) @skip(if: $s)} | @skip or @include
          ($s: Boolean!) {sold(shop: 1) @skip(if: $s)}      | @skip or @include
          """)
  void aSubscriptionWithoutATopicSaysWhy(String query, String message) throws InterruptedException {
    try (Socket socket = shop.join("open", "")) {
      socket.subscribe("s", "subscription " + query);

      assertThat(socket.next()).contains("'type':'error'", message, "wamp.error.invalid_argument");
    }
  }
}
