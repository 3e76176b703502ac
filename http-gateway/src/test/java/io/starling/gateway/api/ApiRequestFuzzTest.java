package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

/**
 * Whatever a client sends, it gets an answer, and none that blames the gateway. {@code dev/run
 * fuzz-gateway} does this for longer.
 */
@FullTier
class ApiRequestFuzzTest {

  private static final String REALMS =
      """
      realms:
        - uri: com.market
          authmethods: [anonymous, password, wampcra]
          groups: [{name: sellers}]
          users: [{username: seller, password: open sesame, groups: [sellers]}]
          sources:
            - {usernames: all, authmethod: password}
            - {usernames: all, authmethod: wampcra}
            - {usernames: [anonymous], authmethod: anonymous}
          grants:
            - {permissions: [wamp.call, wamp.register, wamp.publish], roles: [sellers], uri: com.,
               match: prefix}
            - {permissions: [wamp.call, wamp.publish], roles: [anonymous], uri: com.,
               match: prefix}
            - {permissions: [wamp.call], roles: [sellers], uri: starling.api., match: prefix}
      """;

  private static final String SPECIFICATION =
      """
      {"id": "fuzzed", "realm_uri": "com.market", "versions": {"1": {"base_path": "/", "paths": {
        "/echo/:name": {
          "get": {"action": {"type": "wamp_call", "procedure": "com.echo",
                             "args": ["{{request.bindings.name}}", "{{request.query_params}}",
                                      "{{request.headers}}", "{{request.language}}"]},
                  "response": {"on_result": {"body": "{{action.result.args}}"}}},
          "post": {"action": {"type": "wamp_call", "procedure": "com.echo",
                              "args": ["{{request.body}}"], "kwargs": "{{request.body}}",
                              "options": "{{request.query_params}}"},
                   "response": {"on_result": {"body": "{{action.result.args |> head}}",
                     "uri": "\\"{{request.path}}/{{request.bindings.name}}\\"",
                     "headers": {"x-name": "{{request.bindings.name}}"}}}},
          "put": {"action": {"type": "wamp_call", "procedure": "{{request.body.procedure}}",
                             "args": "{{request.body.args}}"},
                  "response": {"on_result": {"body": "{{request.body.answer}}"}}},
          "patch": {"action": {"type": "wamp_publish", "topic": "{{request.bindings.name}}",
                               "args": ["{{request.body |> get(a, 1) |> integer |> abs}}",
                                        "{{request.body |> merge({{request.query_params}})}}"]},
                    "response": {"on_result": {"body": "{{action.result.kwargs}}"}}},
          "delete": {"action": {"type": "static",
                                "body": "{{request.body |> get(b) |> base64:decode}}"},
                     "response": {"on_result": {"body": "{{action.result.body}}",
                                                "headers": {"content-type": "text/plain"}}}}},
        "/mine/[...]": {
          "security": {"type": "basic"},
          "get": {"action": {"type": "wamp_call", "procedure": "com.echo",
                             "args": ["{{request.path_info}}", "{{security.groups}}"]},
                  "response": {"on_result": {"body": "{{action.result.args}}"}}}},
        "/token": {
          "security": {"type": "oauth2"},
          "get": {"action": {"type": "wamp_call", "procedure": "com.echo"}}}
      }}}}
      """;

  private static final String[] METHODS = {
    "GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS", "TRACE", "get", "BREW"
  };

  private static final String[] PATHS = {
    "/echo/a",
    "/echo/%7B%7Brequest.body%7D%7D",
    "/echo/%2F",
    "/echo/%zz",
    "/echo/%",
    "/echo/..",
    "/echo/%00%0D%0AX:%20y",
    "/echo/\u00e9",
    "/echo/%C3%28",
    "/echo//",
    "/echo",
    "/echo/com.topic",
    "/echo/a/b",
    "//echo/a",
    "/mine/a/../b",
    "/mine",
    "/token",
    "/oauth/token",
    "/oauth/revoke",
    "/oauth/jwks",
    "*",
    "/",
    "http://other/echo/a",
    "/echo/" + "x".repeat(3_000)
  };

  private static final String[] QUERIES = {
    "",
    "?",
    "?a=1&a=2&b",
    "?%",
    "?%zz=1",
    "?=",
    "?timeout=x",
    "?timeout=1",
    "?_x=1",
    "?a=%00",
    "?disclose_me=1",
    "?grant_type=password",
    "?;&&=&"
  };

  private static final String[] TYPES = {
    "application/json",
    "application/json; charset=latin1",
    "application/msgpack",
    "application/x-www-form-urlencoded",
    "text/plain",
    "",
    "/",
    "application/problem+json",
    "\u00e9"
  };

  private static final String[] BODIES = {
    "{}",
    "[]",
    "",
    "null",
    "1",
    "\"\"",
    "{",
    "{\"a\": 1e999}",
    "{\"a\": -1.5e300}",
    "{\"b\": \"%\"}",
    "{\"a\": " + "9".repeat(90) + "}",
    "{\"a\": \"x\", \"b\": \"aGk=\"}",
    "{\"b\": \"\\u0000%\"}",
    "{\"\\ud800\": \"\\udfff\"}",
    "[".repeat(511) + "]".repeat(511),
    "[".repeat(5_000),
    "{\"procedure\": \"com.echo\", \"args\": [1], \"answer\": {}}",
    "{\"procedure\": \"com.echo\"}",
    "{\"procedure\": \"..\", \"args\": {}}",
    "{\"procedure\": 5}",
    "{\"procedure\": \"com.none\"}",
    "{\"procedure\": \"com.echo\", \"args\": [" + "1,".repeat(50_000) + "1]}",
    "{\"a\": 1, \"a\": 2}",
    "a=1&b=%zz",
    "a=1&b=aGk%3D&=",
    "grant_type=password&username=a&password=b",
    "grant_type=refresh_token&refresh_token=%00",
    "token=x",
    "\u0081\u00a1a\u0001",
    "\u0081\u00a1a\u00cb\u007f\u00f0\0\0\0\0\0\0",
    "\u0081\u00c4\u0001a\u0001",
    "\u00df\u00ff\u00ff\u00ff\u00ff",
    "\u00ff\u00fe",
    "\u0093\u0001\u0002"
  };

  private static final String[] HEADERS = {
    "Accept: application/msgpack",
    "Accept: ;q=x, */*;q=0",
    "Accept: text/html",
    "Accept-Language: ;;q",
    "Accept-Language: " + "a,".repeat(1_000),
    "Authorization: Basic",
    "Authorization: Basic %%%",
    "Authorization: Basic c2VsbGVyOm9wZW4gc2VzYW1l",
    "Authorization: Basic c2VsbGVyOgA=",
    "Authorization: Bearer a.b.c",
    "Authorization: Bearer eyJhbGciOiJub25lIn0.e30.",
    "Authorization: Digest x",
    "Origin: null",
    "Origin: http://a b",
    "X-Forwarded-For: x",
    "Cookie: \u00ff",
    "X-Key: " + "k".repeat(2_000),
    "Access-Control-Request-Method: \u00ff",
    "If-None-Match: \"",
    "Expect: 100-continue",
    "Connection: upgrade",
    "Upgrade: websocket"
  };

  private final long seed = Long.getLong("seed", 1);
  private final RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);

  /** The first ones, which are sound, come more often. */
  private String any(String... choices) {
    double place = random.nextDouble();
    return choices[(int) (place * place * choices.length)];
  }

  private byte[] request() {
    byte[] body = any(BODIES).getBytes(StandardCharsets.ISO_8859_1);
    if (body.length > 0 && random.nextInt(5) == 0) {
      body[random.nextInt(body.length)] = (byte) random.nextInt(256);
    }
    StringBuilder head = new StringBuilder();
    head.append(any(METHODS)).append(' ').append(any(PATHS)).append(any(QUERIES));
    head.append(" HTTP/1.1\r\nHost: ").append(any("localhost", "x:99999999", "[::1]:1", ""));
    head.append("\r\nConnection: close\r\nContent-Type: ").append(any(TYPES)).append("\r\n");
    for (int i = random.nextInt(4); i > 0; i--) {
      head.append(any(HEADERS)).append("\r\n");
    }
    boolean isChunked = random.nextInt(5) == 0;
    head.append(isChunked ? "Transfer-Encoding: chunked" : "Content-Length: " + body.length);
    head.append("\r\n\r\n");
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes(head.toString().getBytes(StandardCharsets.ISO_8859_1));
    if (isChunked && body.length > 0) {
      request.writeBytes(
          (Integer.toHexString(body.length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }
    request.writeBytes(body);
    if (isChunked) {
      request.writeBytes(
          ((body.length > 0 ? "\r\n" : "") + "0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }
    return request.toByteArray();
  }

  @Test
  void eachRequestIsAnsweredAndNoneIsTheGatewaysFault() throws IOException {
    try (SmallNode node = GatewayNode.start(REALMS)) {
      WampClient seller = node.join("com.market", Authentication.wampCra("seller", "open sesame"));
      seller.register("com.echo", call -> Payload.of(call.args(), Map.of())).join();
      seller.call("starling.api.load", SPECIFICATION).join();
      String[] address = node.listeners().get("http").getFirst().toString().split(":", -1);
      InetSocketAddress gateway =
          new InetSocketAddress("127.0.0.1", Integer.parseInt(address[address.length - 1]));
      long seconds = Long.getLong("seconds", 0);
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
      Map<Integer, Integer> answers = new TreeMap<>();
      for (int i = 0; i < 600 || System.nanoTime() < end; i++) {
        byte[] request = request();
        int status = status(gateway, request);
        assertThat(status).as(() -> "seed " + seed + ": " + shown(request)).isNotEqualTo(500);
        answers.merge(status, 1, Integer::sum);
      }
      assertThat(answers.keySet()).as("seed " + seed).containsAll(Set.of(200, 400, 401, 404));
      if (seconds > 0) {
        System.out.println("requests by the status of their answer: " + answers);
      }
    }
  }

  private static String shown(byte[] request) {
    return new String(request, 0, Math.min(2_000, request.length), StandardCharsets.ISO_8859_1);
  }

  /** The status of the answer, with which the connection ends; 0 when it ends without one. */
  private static int status(InetSocketAddress gateway, byte[] request) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(gateway);
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(request);
      String answer =
          new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1)
              .replaceFirst("^HTTP/1.1 100 Continue\r\n\r\n", "");
      return answer.startsWith("HTTP/1.1 ") ? Integer.parseInt(answer.substring(9, 12)) : 0;
    }
  }
}
