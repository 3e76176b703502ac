package io.starling.contracts.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.testing.QuickTier;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contracts on a running node. */
@FullTier
class ContractsTest {

  private static final String REALM = "com.shop";
  private static final String CONTRACT =
      """
      name: shop
      types:
        Reading:
          type: object
          properties: {n: {type: integer}, all: {items: {type: integer}}, raw: {type: string, contentEncoding: base64}}
          additionalProperties: {type: integer}
          required: [n]
      procedures:
        shop.echo:
          arguments: {properties: {value: {}, count: {type: integer}}}
          positional: [value]
          result: {type: integer}
        shop.price:
          arguments: {properties: {item: {type: string}}}
          positional: [item]
          progress: {type: string}
          errors: {shop.sold_out: {details: {required: [left]}}}
          examples:
            - {arguments: {item: cake}, error: shop.sold_out, details: {left: 0}}
            - {arguments: {item: tea}, progress: [searching], result: 250}
        shop.stock: {result: {type: integer, minimum: 7, maximum: 7}}
      topics:
        shop.readings.{room}:
          parameters: {room: {pattern: '^[a-z]+$'}}
          payload: {$ref: '#/types/Reading'}
          examples: [{parameters: {room: mocked}, payload: {n: 1}}]
        shop.rows: {payload: {properties: {rows: {items: {$ref: '#/types/Reading'}}}}}
        shop.loose: {payload: {$ref: '#/types/Reading'}}
      """;

  @TempDir private static Path directory;
  private static TestNode node;
  private static WampClient client;
  private static WampClient other;

  @BeforeAll
  static void start() throws IOException {
    node =
        TestNode.start(
            directory,
            "realms: [{uri: com.shop, security_enabled: false}]\n",
            "listeners.mqtt.type=mqtt",
            "listeners.mqtt.bind=127.0.0.1:0",
            "listeners.mqtt.realm=" + REALM,
            "contracts.check-size=4MiB");
    assertThat(run("contract", "load", REALM, file(CONTRACT))).startsWith("0 ");
    assertThat(run("validation", "set", REALM, "enforce")).startsWith("0 ");
    assertThat(run("validation", "set", REALM, "warn", "shop.loose")).startsWith("0 ");
    client = node.join(REALM, Authentication.anonymous());
    other = node.join(REALM, Authentication.anonymous());
    other.register("shop.echo", call -> call.args().getFirst()).join();
  }

  @AfterAll
  static void stop() {
    client.close();
    other.close();
    node.close();
  }

  private static String run(String... line) {
    return Commands.on(node, directory, line);
  }

  private static String address(String listener) {
    return node.node().listeners().get(listener).getFirst();
  }

  private static String file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "contract", ".yaml"), text).toString();
  }

  private static String outcome(CompletableFuture<?> request) {
    return request
        .handle(
            (_, failure) -> {
              Throwable cause =
                  failure == null || failure.getCause() == null ? failure : failure.getCause();
              return cause instanceof WampException e
                  ? e.uri() + " " + e.args() + e.kwargs()
                  : String.valueOf(cause == null ? "ok" : cause);
            })
        .join();
  }

  private static CompletableFuture<?> publish(String topic, Map<String, ?> value) {
    return client.publish(PublishRequest.to(topic).withArgs(value).withAcknowledge());
  }

  private static List<Object> subscribe(String topic) {
    List<Object> received = new CopyOnWriteArrayList<>();
    other
        .subscribe(topic, event -> received.add(((Map<?, ?>) event.args().getFirst()).get("n")))
        .join();
    return received;
  }

  private static Map<String, ?> reading(long n, int size) {
    return Map.of("n", n, "all", Collections.nCopies(size, 1));
  }

  @Test
  @QuickTier
  void aRefusalNamesTheFieldAndWhatWasExpected() {
    CallRequest call = CallRequest.to("shop.echo").withArgs(1);

    assertThat(client.call(call).join().args()).containsExactly(1L);
    assertThat(outcome(client.call(call.withKwargs(Map.of("count", "two")))))
        .contains("invalid_argument", "/count: expected integer, found string");
    assertThat(outcome(client.call("shop.echo", 1, 2)))
        .contains("only the positional arguments value");
    assertThat(outcome(client.call("shop.echo", "text")))
        .contains("runtime_error", "the callee's result violates the contract shop");
    assertThat(outcome(publish("shop.readings.hall", Map.of()))).contains("/n: is required");
    assertThat(outcome(publish("shop.readings.4", Map.of("n", 1)))).contains("{room}: expected");
    assertThat(outcome(publish("shop.other", Map.of()))).isEqualTo("ok");
  }

  @Test
  void binaryValuesAndStringsAreDifferentTypes() {
    String topic = "shop.readings.raw";

    assertThat(outcome(publish(topic, Map.of("n", 1, "raw", new byte[] {1})))).isEqualTo("ok");
    assertThat(outcome(publish(topic, Map.of("n", 1, "raw", "AQ==")))).contains("expected binary");
    assertThat(outcome(client.call("shop.price", new byte[] {1}))).contains("found binary");
  }

  @Test
  void messagesKeepTheirOrderWhileLargeOnesAreValidatedElsewhere() {
    List<Object> received = subscribe("shop.readings.order");

    List<CompletableFuture<?>> sent = new ArrayList<>();
    for (int n = 0; n < 60; n++) {
      sent.add(publish("shop.readings.order", reading(n, n % 3 == 0 ? 20_000 : 1)));
    }

    assertThat(sent).allSatisfy(each -> assertThat(outcome(each)).isEqualTo("ok"));
    await().until(() -> received.size() == 60);
    assertThat(received).isEqualTo(LongStream.range(0, 60).boxed().toList());
    assertThat(outcome(publish("shop.readings.order", reading(0, 1_200_000))))
        .contains("too large to validate");
  }

  @Test
  void aMessageNeedsLessMemoryThanItsParsedValues() {
    List<Object> rows = new ArrayList<>(Collections.nCopies(100_000, reading(1, 3)));
    assertThat(outcome(publish("shop.rows", Map.of("rows", rows)))).isEqualTo("ok");

    rows.add(Map.of("n", "last"));
    assertThat(outcome(publish("shop.rows", Map.of("rows", rows))))
        .contains("/rows/100000/n: expected integer");
  }

  @Test
  void goodbyeWaitsForTheEventsThatAreBeingValidated() {
    List<Object> received = subscribe("shop.readings.last");
    try (WampClient leaving = node.join(REALM, Authentication.anonymous())) {
      for (int n = 0; n < 4; n++) {
        var _ =
            leaving.publish(
                PublishRequest.to("shop.readings.last").withArgs(reading(n, n < 2 ? 20_000 : 1)));
      }
      leaving.leave("wamp.close.normal").join();
    }

    await().untilAsserted(() -> assertThat(received).containsExactly(0L, 1L, 2L, 3L));
  }

  @Test
  void warnDeliversAndCountsWithoutShowingThePayload() {
    List<Object> received = subscribe("shop.loose");
    Map<String, ?> invalid = Map.of("n", 1, "secret-key", "secret-value");

    assertThat(outcome(publish("shop.loose", invalid))).isEqualTo("ok");
    assertThat(outcome(publish("shop.readings.hall", invalid))).contains("/secret-key: expected");

    await().until(() -> received.size() == 1);
    String session = String.valueOf(client.session().orElseThrow().id());
    await()
        .untilAsserted(
            () ->
                assertThat(
                        run(
                            "why",
                            "event",
                            "shop.loose",
                            "--realm",
                            REALM,
                            "--from",
                            session,
                            "--to",
                            session,
                            "--json"))
                    .contains("delivered: 1", "/*: expected integer, found string"));
    assertThat(run("contract", "violations", REALM, "--json"))
        .contains("shop.loose")
        .doesNotContain("secret");
    assertThat(run("why", "dropped", "--json"))
        .contains("contract_violation")
        .doesNotContain("secret");
  }

  @Test
  void anMqttClientGetsPayloadFormatInvalidAndStaysConnected() throws IOException {
    try (Socket socket =
        new Socket(
            InetAddress.getLoopbackAddress(),
            Integer.parseInt(address("mqtt").split(":", -1)[1]))) {
      assertThat(exchange(socket, 0x10, "\0\4MQTT\5\2\0\0\0\0\1m")[1]).isZero();
      String start = "\0\22shop/readings/mqtt\0\1\0";

      assertThat(exchange(socket, 0x32, start + "{\"n\": 1.5}")[2]).isEqualTo((byte) 0x99);
      assertThat(exchange(socket, 0x32, start + "{\"n\": \"bad\", \"n\": 1}")[2])
          .isEqualTo((byte) 0x99);
      byte[] accepted = exchange(socket, 0x32, start + "{\"n\": 1}");
      assertThat(accepted.length == 2 || accepted[2] >= 0).as("success").isTrue();
      byte[] deleted = exchange(socket, 0x33, start);
      assertThat(deleted.length == 2 || deleted[2] >= 0)
          .as("deletion of a retained message")
          .isTrue();
    }
  }

  @Test
  void aWampClientCannotPassAnEmptyEventAsAnMqttDeletion() {
    PublishRequest empty =
        PublishRequest.to("shop.readings.empty")
            .withRetain()
            .withAttributes(Map.of("x_mqtt", Map.of()));

    assertThat(outcome(client.publish(empty.withAcknowledge())))
        .contains("expected object, found null");
  }

  /** Sends a short MQTT packet, and returns the body of the response. */
  private static byte[] exchange(Socket socket, int type, String body) throws IOException {
    ByteArrayOutputStream packet = new ByteArrayOutputStream();
    packet.write(type);
    packet.write(body.length());
    packet.writeBytes(body.getBytes(UTF_8));
    packet.writeTo(socket.getOutputStream());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    in.readByte();
    int length = in.readUnsignedByte();
    return in.readNBytes(length < 128 ? length : length - 128 + 128 * in.readUnsignedByte());
  }

  @Test
  void aTestamentIsValidatedToo() {
    List<Object> received = subscribe("shop.readings.will");
    try (WampClient leaving = node.join(REALM, Authentication.anonymous())) {
      for (Object n : List.of("invalid", 1, "invalid", 2)) {
        leaving
            .call(
                "wamp.session.add_testament",
                "shop.readings.will",
                List.of(Map.of("n", n)),
                Map.of())
            .join();
      }
    }

    await().until(() -> received.contains(2L));
    assertThat(received).containsExactly(1L, 2L);
  }

  @Test
  void aBreakingChangeNeedsForceAndNamesTheClients() throws IOException {
    subscribe("shop.readings.cellar");
    String renamed = file(CONTRACT.replace("count:", "number:").replace("raw:", "bytes:"));
    String session = "(session " + other.session().orElseThrow().id() + ")";

    assertThat(Commands.offline("contract", "diff", file(CONTRACT), renamed))
        .startsWith("1 breaking: shop.echo arguments /count: was removed");
    assertThat(run("contract", "load", REALM, renamed))
        .startsWith("1 ")
        .contains(
            "/count: was removed; callees: ",
            "/raw: was removed",
            "; subscribers: ",
            session,
            "--force");
  }

  @Test
  void aTopicThatHidesAnotherContractsTemplateMustAcceptItsEvents() throws IOException {
    String contract =
        file("{name: attic, topics: {shop.readings.attic: {payload: {type: array}}}}");

    assertThat(run("contract", "load", REALM, contract))
        .startsWith("1 ")
        .contains("shop.readings.attic [compared with the contract shop: payload", "--force");
    assertThat(run("contract", "load", REALM, contract, "--force")).startsWith("0 ");
    assertThat(run("contract", "load", REALM, contract)).startsWith("0 ");
    assertThat(run("contract", "delete", REALM, "attic", "--force")).startsWith("0 ");
  }

  @Test
  void aParameterIsValidatedAsTypedClientsSeeIt() throws IOException {
    String contract = "{name: mail, topics: {'mail.{to}': {parameters: {to: {enum: [a b@c.d]}}}}}";
    assertThat(run("contract", "load", REALM, file(contract))).startsWith("0 ");

    assertThat(outcome(publish("mail.a%20b@c%2Ed", Map.of()))).isEqualTo("ok");
    assertThat(outcome(publish("mail.%61%20b@c%2Ed", Map.of()))).contains("{to}: expected");
    assertThat(run("contract", "delete", REALM, "mail", "--force")).startsWith("0 ");
  }

  @Test
  void loadingARuleReturnsTheNameThatOtherProceduresAccept() {
    Map<String, String> rule = Map.of("uri", "shop.loose", "mode", "warn");

    assertThat(TestNode.outcome(node.administrator(), "starling.validation.load", REALM, rule))
        .contains("uri=shop.loose");
  }

  @Test
  void aRuleThatAppliesToNothingIsReported() {
    assertThat(run("validation", "set", REALM, "off", "shop.readings.hall"))
        .contains("has no effect", "use shop.readings.{room}");
    assertThat(run("validation", "set", REALM, "warn", "shop.ecko"))
        .contains("has no effect", "did you mean 'shop.echo'?");

    assertThat(run("validation", "status", REALM))
        .containsPattern("shop.ecko +exact +warn +0")
        .containsPattern("shop.loose +exact +warn +1");
    assertThat(run("contract", "status", REALM)).containsPattern("shop +0 +1 +5");
    assertThat(run("validation", "delete", REALM, "shop.readings.hall")).startsWith("0 ");
    assertThat(run("validation", "delete", REALM, "shop.ecko")).startsWith("0 ");
  }

  @Test
  void commandsThatReadAContractPrintItsWarnings() throws IOException {
    String contract = file("{name: a, topics: {a.b: {payload: {type: array, minLength: 1}}}}");
    String warning = "/minLength (line 1): has no effect on the type array; use minItems";

    assertThat(Commands.offline("contract", "check", contract))
        .contains(contract + ":1: ", warning.replace(" (line 1)", ""));
    assertThat(Commands.offline("contract", "diff", contract, contract)).contains(warning);
    assertThat(Commands.offline("generate", "python", contract)).contains(warning);
  }

  @Test
  void aRefusalNamesRecentCallersAndEverySubscriberOfATemplate() throws IOException {
    String contract = "{name: crowd, procedures: {crowd.count: {}}, topics: {'crowd.{n}': {}}}";
    assertThat(run("contract", "load", REALM, file(contract))).startsWith("0 ");
    try (WampClient many = node.join(REALM, Authentication.anonymous())) {
      many.register("crowd.count", _ -> 1).join();
      for (int i = 0; i < 1_200; i++) {
        many.subscribe("unrelated.t" + i, _ -> {}).join();
      }
      other.subscribe("crowd.last", _ -> {}).join();
      client.call("crowd.count").join();

      assertThat(run("contract", "delete", REALM, "crowd"))
          .contains("recent callers: anonymous", "crowd.{n} [subscribers: ");
    }
    assertThat(run("contract", "delete", REALM, "crowd", "--force")).startsWith("0 ");
  }

  @Test
  void aRefusalSaysHowManyMoreUrisThereAre() throws IOException {
    String topics =
        IntStream.range(0, 13)
            .mapToObj(i -> "many.t" + i + ": {}")
            .collect(Collectors.joining(", "));
    assertThat(run("contract", "load", REALM, file("{name: many, topics: {" + topics + "}}")))
        .startsWith("0 ");

    assertThat(run("contract", "load", REALM, file("{name: copy, topics: {many.t0: {}}}")))
        .contains("both describe many.t0");
    assertThat(run("contract", "load", REALM, file("name: many"))).contains("and 3 more URIs");
    assertThat(run("contract", "delete", REALM, "many")).contains("many.t9, and 3 more URIs");
    assertThat(run("contract", "load", REALM, file("name: many"), "--force")).startsWith("0 ");
    assertThat(run("contract", "delete", REALM, "many")).startsWith("0 ");
  }

  @Test
  void anExportIncludesCalleesDescriptionsAndIsAValidContract() throws IOException {
    other.register("own.greet", _ -> "hello").join();
    other.call("starling.procedure.set_description", "own.greet", Map.of("title", "Greets")).join();

    String export = run("contract", "export", REALM);

    assertThat(export).startsWith("0 ").contains("own.greet", "Greets", "shop.readings.{room}");
    assertThat(Commands.offline("contract", "check", file(export.substring(2)))).startsWith("0 ");
    assertThat(run("contract", "export", REALM, "--format", "asyncapi"))
        .contains("asyncapi: 3.0.0");
  }

  @Test
  void aMockServesTheExamples() throws Exception {
    List<Object> events = subscribe("shop.readings.mocked");
    String contract = file(CONTRACT.replace("shop.echo", "shop.unused"));
    CompletableFuture<String> mock =
        CompletableFuture.supplyAsync(
            () ->
                Commands.offline(
                    "contract",
                    "mock",
                    contract,
                    "--url",
                    "ws://" + address("http") + "/ws",
                    "--realm",
                    REALM),
            Thread::startVirtualThread);
    await().until(() -> mock.isDone() || events.contains(1L));
    assertThat(mock).isNotDone();

    List<Object> progress = new CopyOnWriteArrayList<>();
    CallRequest coffee = CallRequest.to("shop.price").withArgs("coffee");
    assertThat(client.call(coffee.withProgress(it -> progress.addAll(it.args()))).join().args())
        .containsExactly(250L);
    await().until(() -> progress.equals(List.of("searching")));
    assertThat(outcome(client.call("shop.price", "cake"))).isEqualTo("shop.sold_out []{left=0}");
    assertThat(client.call("shop.stock").join().args()).containsExactly(7L);

    Object registration =
        client.call("wamp.registration.match", "shop.stock").join().args().getFirst();
    List<?> callees =
        (List<?>)
            client.call("wamp.registration.list_callees", registration).join().args().getFirst();
    run("session", "kill", REALM, String.valueOf(callees.getFirst()));
    await().until(mock::isDone);
  }
}
