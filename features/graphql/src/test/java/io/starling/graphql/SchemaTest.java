package io.starling.graphql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.client.InvocationHandler;
import io.starling.documents.DocumentText;
import io.starling.kit.document.ParsedDocuments;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loading schemas, their paths, and {@code init}. */
@FullTier
class SchemaTest {

  private static final String PRICE =
      "type Query {price: Int @call(procedure: \"com.shop.price\")}";
  private static final String TYPENAME = "{\"query\": \"{__typename}\"}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          type Query {a: Int                                                   | Invalid syntax
          type Query {a: Int}                                                  | Query.a: needs @call
          type Query {a: Nope @call(procedure: "a")}                           | 'Nope' is not present
          type Query {a: Int @cal(procedure: "a")}                             | undeclared directive 'cal'
          type Query {a: Int @call(procedure: "a", arg: [])}                   | unknown argument 'arg'
          type Query {a: Int @call(procedure: "a.*")}                          | exact URI
          type Query {a: Int @call(procedure: "a", args: 1)}                   | args must be a list
          type Query {a(id: ID): Int @call(procedure: "a", args: ["args.id"])} | needs braces
          type Query {a(id: ID): Int @call(procedure: "a", args: ["{{args.ids}}"])} | did you mean 'id'
          type Query {a: Int @call(procedure: "a", args: ["{{parent.id}}"])}   | has no parent
          type Query {a: Int @call(procedure: "a", batch: true)}               | batch needs
          type Query {a: Boolean @publish(topic: "a")}                         | only for mutations
          type Query {a: Int @events(topic: "a")}                              | subscription type
          type Subscription {a: Int @events(topic: "a.")}                      | ends with a dot
          type Subscription {a(id: ID): Int @events(topic: "a")}               | id has no effect
          type Subscription {a: Int @events(topic: "a", match: "all")}         | match must be
          type Query {a: Int @watch(topic: "a")}                               | subscription type
          type Subscription {a: Int! @watch(topic: "a")}                       | remove the !
          type Subscription {a(after: String): Int @watch(topic: "a")}         | after has no effect
          directive @auth on FIELD_DEFINITION type Query {a: Int @auth @call(procedure: "a")} | @auth has no effect
          directive @auth on OBJECT type Query @auth {a: Int @call(procedure: "a")} | @auth has no effect
          type Query {a(id: ID, max: Int): Int @call(procedure: "a", args: ["{{args.id}}"])} | max has no effect
          type Query {a: A @call(procedure: "a")} type A {b(max: Int): Int}    | max has no effect
          """)
  void reportsAMistakeWithItsLine(String schema, String error) {
    assertThatThrownBy(() -> new SchemaKind().check("# The shop\n" + schema))
        .hasMessageContainingAll("line 2", error);
  }

  @Test
  void refusesHugeSchemas() {
    assertThatThrownBy(
            () -> new SchemaKind().check("type Query {" + "a: Int ".repeat(20_000) + "}"))
        .hasMessageContaining("tokens");
    assertThatThrownBy(() -> new SchemaKind().check("type Query {a: " + "[".repeat(9000)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void servesEachSchemaBelowItsRealm() {
    try (Shop shop = new Shop()) {
      String options = "extend schema @endpoint(name: \"shop\", introspection: false)\n";
      shop.admin("graphql.load", "open", options + PRICE);
      assertThat(shop.post("/graphql/open/shop", TYPENAME).statusCode()).isEqualTo(200);
      assertThat(
              shop.post("/graphql/open/shop", "{\"query\": \"{...{__schema {description}}}\"}")
                  .body())
          .contains("introspection is disabled");
      for (String path : List.of("/graphql/shop", "/graphql/open", "/graphql", "/api")) {
        assertThat(shop.post(path, TYPENAME).statusCode()).as(path).isEqualTo(404);
      }
      assertThatThrownBy(
              () -> shop.admin("graphql.load", "open", Map.of("name", "../shop", "schema", PRICE)))
          .hasMessageContaining("/name");
      shop.admin("realm.create", Map.of("uri", "open/shop"));
      assertThatThrownBy(() -> shop.admin("graphql.load", "open/shop", PRICE))
          .hasMessageContaining("contains /");
      shop.admin("graphql.pause", "open", "shop");
      assertThat(shop.post("/graphql/open/shop", TYPENAME).statusCode()).isEqualTo(503);
    }
  }

  @Test
  void aRecreatedRealmInheritsNothing() throws InterruptedException {
    try (Shop shop = new Shop()) {
      Map<String, ?> realm = Map.of("uri", "again", "security_enabled", false);
      shop.admin("realm.create", realm);
      shop.admin("graphql.load", "again", PRICE);
      assertThat(shop.post("/graphql/again", TYPENAME).statusCode()).isEqualTo(200);
      Shop.Socket socket = shop.join("again", "");

      shop.root
          .call(
              CallRequest.to("starling.realm.delete")
                  .withArgs("again")
                  .withKwargs(Map.of("force", true)))
          .join();
      shop.admin("realm.create", realm);

      assertThat(socket.next()).startsWith("closed");
      assertThat(shop.post("/graphql/again", TYPENAME).statusCode()).isEqualTo(404);
      shop.admin("graphql.load", "again", PRICE);
      assertThat(shop.status("again", "operations")).isZero();
    }
  }

  @Test
  void initWritesASchemaThatWorks() {
    String description =
        """
        description: Finds "orders".
        hints: {read_only: true}
        positional: [customer]
        arguments:
          required: [customer]
          properties:
            customer: {type: integer}
            state: {enum: [open, paid]}
            level: {enum: [1, 2]}
        result:
          type: array
          items: {type: object, properties: {id: {type: integer, minimum: 0, maximum: 9}, got: {}}}
        """;
    try (Shop shop = new Shop()) {
      InvocationHandler echo = call -> List.of(Map.of("got", List.of(call.args(), call.kwargs())));
      shop.service.register("com.shop.find_orders", echo).join();
      shop.service.register("com.shop.2-plain", echo).join();
      shop.service
          .call(
              "starling.procedure.set_description",
              "com.shop.find_orders",
              DocumentText.read(description))
          .join();

      Map<?, ?> draft = (Map<?, ?>) shop.admin("graphql.init", "open");
      shop.admin("graphql.load", "open", draft.get("schema"));

      assertThat((String) draft.get("schema"))
          .contains("customer: SafeInt!", "level: JSON", "id: Int");
      assertThat(draft.get("warnings").toString()).contains("comShopFindOrders.level", "2-plain");
      assertThat(shop.query("{comShopFindOrders(customer: 7, state: paid) {got}}"))
          .contains("[[7],{'state':'paid'}]");
      assertThat(shop.query("mutation {comShop2Plain(args: [1])}")).contains("[[1],{}]");
    }
  }

  @Test
  void theStatusNamesTheLastErrorWithoutItsArguments() {
    try (Shop shop = new Shop()) {
      shop.admin("graphql.load", "open", PRICE);

      shop.query("{price}");

      assertThat(shop.admin("graphql.status", "open").toString())
          .contains("last_error=com.shop.price: wamp.error.no_such_procedure");
    }
  }

  @Test
  void aSchemaCanBeAFolderAndItsErrorsNameTheirFile(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("a.graphql"), PRICE);
    Files.writeString(folder.resolve("notes.txt"), "not a schema");
    Path more = Files.createDirectory(folder.resolve("more")).resolve("b.gql");
    Files.writeString(more, "\nextend type Query {stock: Int}");
    SchemaKind kind = new SchemaKind();

    assertThatThrownBy(() -> kind.check(SchemaFiles.join(folder, Files::readString)))
        .hasMessageContaining("more/b.gql, line 2: Query.stock: needs @call");

    Files.writeString(more, "extend type Query {stock: Int @call(procedure: \"com.shop.stock\")}");
    assertThat(
            kind.calledProcedures(
                ParsedDocuments.offline(kind, SchemaFiles.join(folder, Files::readString))
                    .contents()
                    .getFirst()))
        .containsExactlyInAnyOrder(Uri.of("com.shop.price"), Uri.of("com.shop.stock"));
  }
}
