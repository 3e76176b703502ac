package io.starling.gateway.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.EncodedJson;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.json.Json;
import io.starling.gateway.endpoint.Arguments;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Passing;
import io.starling.gateway.http.Bodies;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.secret.SecretMask;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.PassedJson;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.settings.Secret;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.UnrepresentableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Passing JSON on gives the same messages, errors and charges as parsing it. */
@Timeout(120)
class PassedJsonTest {

  private static final int CASES = Integer.getInteger("cases", 2_000);
  private static final String BODY = "{{request.body}}";
  private static final String FIRST = "{{action.result.args |> head}}";

  private static final List<Endpoint.Arguments> PLACES =
      List.of(
          arguments(List.of(BODY), Map.of()),
          arguments(BODY, Map.of()),
          arguments(List.of(), BODY),
          arguments(List.of("\0AAEC", BODY), Map.of()),
          arguments(List.of(1.5, List.of(BODY)), Map.of("again", BODY)));

  private final long seed = Long.getLong("seed", 1);
  private final RandomJson json = new RandomJson(new SplittableRandom(seed));
  private final Serializers serializers = new Serializers(Serializers.NESTING_LIMIT);
  private int passed;

  private static Expression expression(@Nullable Object written) {
    return new Compiler(Map.of(), _ -> null, (_, fault) -> assertThat(fault).isNull(), _ -> {})
        .compile(written, "");
  }

  private static Endpoint.Arguments arguments(Object args, Object kwargs) {
    return new Endpoint.Arguments(expression(Map.of()), expression(args), expression(kwargs));
  }

  @Test
  void aBodyBecomesTheSameCall() {
    for (int i = 0; i < CASES; i++) {
      byte[] body = json.bytes();
      Endpoint.Arguments place = PLACES.get(i % PLACES.size());

      assertThat(call(body, place, true))
          .as(() -> "seed " + seed + ": " + new String(body, UTF_8))
          .isEqualTo(call(body, place, false));
    }
    assertThat(passed).isBetween(CASES / 3, CASES * 4 / 5);
  }

  /** Returns what callees of all formats get, or the error, and the charged memory. */
  private List<Object> call(byte[] octets, Endpoint.Arguments place, boolean passes) {
    AtomicLong charged = new AtomicLong();
    List<Object> seen = new ArrayList<>();
    try {
      Map<String, @Nullable Object> request = new HashMap<>();
      request.put(
          "body",
          passes
              ? Bodies.readPassed(octets, Bodies.JSON, charged::addAndGet)
              : Bodies.read(octets, Bodies.JSON, charged::addAndGet));
      Context context = new Context(Map.of("request", request), charged::addAndGet);
      Payload payload;
      if (request.get("body") instanceof EncodedJson body) {
        passed++;
        payload = Arguments.payload(place, body, context);
      } else {
        payload = ActingSession.encoded(Arguments.payload(place, context));
      }
      for (SerializerFormat format : SerializerFormat.values()) {
        seen.add(ByteBufUtil.hexDump(message(payload, format)));
      }
    } catch (ApiError | ExpressionException | UnrepresentableException error) {
      seen.add(error.toString());
    }
    seen.add(charged.get());
    return seen;
  }

  private ByteBuf message(Payload payload, SerializerFormat format) {
    ByteBuf frame = Unpooled.buffer();
    serializers.of(format).write(new Result(1, ResultDetails.DEFAULT, payload), frame);
    return frame;
  }

  @Test
  void aResultBecomesTheSameResponse() {
    for (int i = 0; i < CASES; i++) {
      ByteBuf frame =
          Unpooled.copiedBuffer("[50,1,{},[".getBytes(UTF_8), json.bytes(), "]]".getBytes(UTF_8));
      try {
        Payload sent = serializers.of(SerializerFormat.JSON).read(frame.duplicate()).payload();
        for (SerializerFormat format : SerializerFormat.values()) {
          compareResult(serializers.of(format).read(message(sent, format)).payload(), frame);
        }
      } catch (ProtocolViolation | UnrepresentableException _) {
        // No callee can send this. compareResult fails if only the general path refuses it.
      }
    }
    assertThat(passed).isBetween(CASES, CASES * 5 / 2);
    for (Object odd : List.of(Double.NaN, new byte[1], "\0AAEC")) {
      Payload result = ActingSession.encoded(Payload.of(List.of(odd)));
      assertThat(PassedJson.ofSoleArgument(result, _ -> {})).isNull();
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "9, 7", "32, 8", "33, 9", "20, 16", "500, 17", "40, 60", "5, 200"})
  void aKeyThatIsRepeatedAnywhereIsFound(int pairs, int keyLength) {
    for (int changed = 0; changed < keyLength; changed++) {
      List<String> members = new ArrayList<>();
      for (int i = 0; i < pairs; i++) {
        char[] key = "k".repeat(keyLength).toCharArray();
        key[changed] = (char) (i < 26 ? 'A' + i : 0x100 + i);
        members.add("\"" + new String(key) + "\":{\"inner\":" + i + "}");
      }
      assertThat(surveyed(members)).isNotNull();
      members.set(pairs - 1, members.get(changed % (pairs - 1)));
      assertThat(surveyed(members)).isNull();
    }
  }

  private static EncodedJson surveyed(List<String> members) {
    byte[] text = ("{" + String.join(",", members) + "}").getBytes(UTF_8);
    return PassedJson.ofDocument(text, SecretMask.NONE, _ -> {});
  }

  private void compareResult(Payload result, ByteBuf frame) {
    AtomicLong charged = new AtomicLong();
    EncodedJson fast = PassedJson.ofSoleArgument(result, charged::addAndGet);
    if (fast == null) {
      assertThat(charged).hasValue(0);
      return;
    }
    passed++;
    new Context(Map.of(), charged::addAndGet).written(fast);
    String name = "seed " + seed + ": " + frame.toString(UTF_8);
    AtomicLong expected = new AtomicLong();
    List<Object> args = new ArrayList<>();
    PayloadReader reader = new PayloadReader(Serializers.NESTING_LIMIT);
    assertThatCode(() -> args.addAll(reader.args(result, expected::addAndGet)))
        .as(name)
        .doesNotThrowAnyException();
    Object value = new Context(Map.of(), expected::addAndGet).written(args.getFirst());

    assertThat(args).as(name).hasSize(1);
    assertThat(reader.kwargs(result, _ -> {})).as(name).isEmpty();
    assertThat(new String(Bodies.json(fast), UTF_8)).as(name).isEqualTo(Json.write(value));
    List<Object> document = List.of(1, Map.of("a", fast), fast);
    String inDocument = Json.write(List.of(1, Map.of("a", value), value));
    assertThat(Json.write(document)).as(name).isEqualTo(inDocument);
    assertThat(new String(Json.write(document, _ -> {}), UTF_8)).as(name).isEqualTo(inDocument);
    assertThat(Bodies.messagePack(fast)).as(name).isEqualTo(Bodies.messagePack(value));
    assertThat(charged.get()).as(name).isEqualTo(expected.get());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Green tea", "2147483648", "日本語 and more", "],{\"x\":1}]"})
  void aDocumentWithASecretIsNotPassed(String secret) {
    SecretMask mask = SecretMask.forData(List.of(Secret.of(secret)));
    int masked = 0;
    for (int i = 0; i < CASES / 4; i++) {
      byte[] text = json.bytes();
      if (PassedJson.ofDocument(text, SecretMask.NONE, _ -> {}) != null) {
        Object value = Json.read(text, _ -> {});
        if (!Objects.equals(mask.hideIn(value), value)) {
          masked++;
          assertThat(PassedJson.ofDocument(text, mask, _ -> {})).as("seed " + seed).isNull();
        }
      }
    }
    assertThat(masked).isPositive();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          args;      {{request.body}};                true;  true
          args;      {{request.body_length}};         true;  true
          args;      {{request.body.id}};             false; true
          args;      {{request.body |> size}};        false; true
          args;      {{request}};                     false; true
          procedure; {{request.body}};                false; true
          on_error;  {{request.body}};                false; true
          headers;   {{request.body.id}};             false; true
          headers;   {{action.result.args |> head}};  true;  false
          body;      {{action.result.args |> last}};  true;  false
          body;      {{action.result.args |> head |> get(id)}}; true; false
          """)
  void onlyWhatNoExpressionReadsIsPassed(String place, String text, boolean body, boolean result) {
    Map<String, String> at = Map.of(place, text);
    Expression none = expression("");
    Passing passing =
        Passing.of(
            new Endpoint.Action.Call(
                expression(at.get("procedure")),
                arguments(List.of(BODY, at.getOrDefault("args", "")), Map.of()),
                none),
            new Endpoint.Reply(
                null,
                expression(at.get("headers")),
                expression(at.getOrDefault("body", FIRST)),
                null),
            new Endpoint.Reply(null, none, expression(at.get("on_error")), null),
            none);

    assertThat(passing).isEqualTo(new Passing(body, result));
  }

  /** The path {@code parsed} reads the body and the result, without any effect. */
  private static final String SPECIFICATION =
      """
      id: REALM
      realm_uri: REALM
      versions:
        v1:
          base_path: /REALM
          paths:
            /passed/:callee:
              post:
                action: {type: wamp_call, procedure: "{{request.bindings.callee}}", args: ["{{request.body}}"]}
                response: {on_result: {body: "{{action.result.args |> head}}"}}
            /parsed/:callee:
              post:
                action:
                  type: wamp_call
                  procedure: "{{request.bindings.callee}}"
                  args: ["{{request.body}}"]
                  retries: "{{request.body}}"
                response:
                  on_result: {body: "{{action.result.args |> head}}", headers: {x: "{{action.result.details}}"}}
      """;

  @Test
  @FullTier
  void aNodeRespondsAlikeOnBothPaths() {
    try (SmallNode node =
        GatewayNode.start(
            """
            realms:
              - {uri: free, security_enabled: false}
              - {uri: limited, security_enabled: false, limits: {payload_size: 20000}}
            """)) {
      HttpApi api = new HttpApi(node.listeners());
      WampClient root = node.joinAsRoot();
      Stream.of("free", "limited")
          .forEach(
              realm ->
                  root.call("starling.api.load", SPECIFICATION.replace("REALM", realm)).join());
      for (SerializerFormat format : SerializerFormat.values()) {
        try (WampClient _ = echo(node, "free", format)) {
          for (int i = 0; i < 20; i++) {
            String body =
                "[" + json.text() + ",\"" + "x".repeat(i % 2 == 0 ? 20_000 : 70_000) + "\"]";
            assertThat(post(api, "/free/passed/echo", body))
                .as("seed " + seed)
                .isEqualTo(post(api, "/free/parsed/echo", body));
          }
        }
      }
      try (WampClient _ = echo(node, "limited", SerializerFormat.CBOR)) {
        String shortInCbor = "[" + "true,".repeat(5_000) + "true]";
        assertThat(post(api, "/limited/passed/echo", shortInCbor)).isEqualTo("200 " + shortInCbor);
      }
    }
  }

  private static WampClient echo(SmallNode node, String realm, SerializerFormat format) {
    String url = "ws://" + node.listeners().get("http").getFirst() + "/ws";
    WampClient callee =
        WampClient.connect(ClientConfig.builder(url, realm).serializers(format).build()).join();
    callee.register("echo", call -> Payload.of(call.args(), Map.of())).join();
    return callee;
  }

  /** Parsing escapes an emoji, and passing does not. */
  private static String post(HttpApi api, String path, String body) {
    return api.told("POST", path, body, "Content-Type", Bodies.JSON)
        .replace("\\uD83D\\uDE00", "😀");
  }
}
