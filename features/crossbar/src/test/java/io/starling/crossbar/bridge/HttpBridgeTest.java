package io.starling.crossbar.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.Event;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.kit.FeatureContext;
import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.Section;
import io.starling.kit.testing.SmallNode;
import io.starling.kit.work.RealmWorkers;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpBridgeTest {

  private static final String CONFIGURATION =
      """
      realms:
        - uri: shop
          groups: [{name: backend}, {name: temporary}]
          sources: [{usernames: anonymous, authmethod: anonymous}]
          grants:
            - {roles: [anonymous], permissions: [wamp.register, wamp.subscribe], uri: "", match: prefix}
            - {roles: [anonymous], permissions: [wamp.call], uri: public.echo}
            - {roles: [backend], permissions: [wamp.call, wamp.publish], uri: shop., match: prefix}
            - {roles: [temporary], permissions: [wamp.call], uri: shop.echo}
        - {uri: busy, groups: [{name: backend}]}
      http-bridge:
        endpoints:
          - {type: caller, path: /busy, realm: busy, role: backend, public: true}
          - {type: caller, path: /call, realm: shop, role: backend, public: true}
          - {type: caller, path: /public, realm: shop, role: anonymous}
          - {type: caller, path: /temporary, realm: shop, role: temporary, public: true}
          - {type: caller, path: /call/signed, realm: shop, role: backend, key: app, secret: hush}
          - {type: caller, path: /small, realm: shop, role: backend, public: true, body-size: 20}
          - {type: caller, path: /far, realm: shop, role: backend, require-ip: [10.0.0.0/8]}
          - {type: caller, path: /tls, realm: shop, role: backend, public: true, require-tls: true}
          - {type: caller, path: /no-role, realm: shop, role: missing, public: true}
          - {type: caller, path: /no-realm, realm: missing, role: backend, public: true}
          - {type: caller, path: /elsewhere, realm: shop, role: backend, listeners: [other]}
          - {type: publisher, path: /publish, realm: shop, role: backend, public: true}
          - {type: webhook, path: /hook, realm: shop, role: backend, topic: shop.hook, secret: hush}
          - {type: webhook, path: /closed, realm: shop, role: backend, public: true, topic: other.hook, error-response: sorry}
      """;
  private static final String ECHO = "{\"procedure\": \"shop.echo\", \"args\": [1]}";
  private static final String ECHOED = "200 {\"args\":[1]}";

  private static SmallNode node;
  private static HttpApi http;

  @BeforeAll
  static void start() {
    node = SmallNode.start(CONFIGURATION, HttpBridgeTest::bridge);
    http = new HttpApi(node.listeners());
    WampClient callee = node.join("shop", Authentication.anonymous());
    for (String procedure : List.of("shop.echo", "public.echo")) {
      callee.register(procedure, call -> Payload.of(call.args(), call.kwargs())).join();
    }
    callee
        .register(
            "shop.fail",
            _ -> {
              throw new WampException("shop.sold_out", List.of("tea"), Map.of("left", 0));
            })
        .join();
    callee.register("shop.trace", call -> call.details().attributes().get("_traceparent")).join();
  }

  private static HttpBridge bridge(Section written, FeatureContext context) {
    return new HttpBridge(written.section("http-bridge").as(HttpBridgeSettings.class), context);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "args": [1, 2.0]                       | {"args":[1,2.0]}
          "args": [[1]], "kwargs": {"a": null}   | {"args":[[1]],"kwargs":{"a":null}}
          "kwargs": {"é": 9007199254740992}      | {"kwargs":{"é":9007199254740992}}
          "args": null, "kwargs": []             | {"args":[null]}
          """)
  void aResultHasCrossbarsForm(String arguments, String result) {
    assertThat(post("/call", "{\"procedure\": \"shop.echo\", " + arguments + "}"))
        .isEqualTo("200 " + result);
  }

  @Test
  void customOptionsAndThoseThatCannotRestrictAreAccepted() {
    String options = "\"options\": {\"disclose_me\": true, \"x_note\": 1, \"_note\": 1";

    assertThat(post("/call", "{\"procedure\": \"shop.echo\", \"args\": [1], " + options + "}}"))
        .isEqualTo(ECHOED);
    assertThat(post("/publish", "{\"topic\": \"shop.a\", " + options + ", \"acknowledge\": true}}"))
        .startsWith("200 {\"id\":");
  }

  @Test
  void anEndpointThatLendsAGroupToAnyoneMustBePublic() {
    String file = "http-bridge: {endpoints: [{type: caller, path: /call, realm: a, role: staff}]}";

    assertThatThrownBy(() -> SmallNode.start(file, HttpBridgeTest::bridge).close())
        .hasMessageContainingAll("staff", "public: true");
  }

  @Test
  void aWampErrorHasStatus200AndIsCounted() {
    assertThat(post("/call", "{\"procedure\": \"shop.fail\"}"))
        .isEqualTo("200 {\"error\":\"shop.sold_out\",\"args\":[\"tea\"],\"kwargs\":{\"left\":0}}");
    assertThat(
            node.measured(
                "starling.http.bridge.requests", Map.of("path", "/call", "outcome", "error")))
        .isPositive();
  }

  @Test
  void anEndpointHasOnlyThePermissionsOfItsRole() {
    String open = "{\"procedure\": \"public.echo\", \"args\": [1]}";

    assertThat(post("/public", open)).isEqualTo(ECHOED);
    assertThat(post("/public", ECHO)).contains("wamp.error.not_authorized");
    assertThat(post("/call", open)).contains("wamp.error.not_authorized");
    assertThat(post("/call", "{\"procedure\": \"starling.realm.list\"}"))
        .contains("wamp.error.not_authorized");
  }

  @Test
  void onlyASmallBodyIsParsedOnTheEventLoop() {
    String large = ECHO + " ".repeat(16 << 10);
    CompletableFuture<Object> released = new CompletableFuture<>();
    AtomicBoolean isFull = new AtomicBoolean();
    try {
      while (!isFull.get()) {
        RealmWorkers.shared()
            .execute(Uri.of("busy"), "the test", released::join, () -> isFull.set(true));
      }

      assertThat(post("/busy", ECHO)).startsWith("200");
      assertThat(post("/busy", large)).startsWith("503");
      assertThat(post("/call", large)).isEqualTo(ECHOED);
    } finally {
      released.complete(null);
    }
  }

  @Test
  void deletingTheRoleAffectsTheNextRequest() {
    assertThat(post("/temporary", ECHO)).isEqualTo(ECHOED);

    node.joinAsRoot().call("starling.group.delete", "shop", "temporary").join();

    assertThat(post("/temporary", ECHO)).contains("\"error\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /call     | {"procedure"                                | 400 | the body is not JSON
          /call     | [1]                                         | 400 | a JSON object
          /call     | {"topic": "shop.echo"}                      | 400 | the key procedure
          /call     | {"procedure": "shop.echo", "args": "abc"}   | 400 | args must be an array
          /publish  | {"topic": "shop.a", "options": {"eligible": ["x"]}} | 400 | session ids
          /publish  | {"topic": "shop.a", "options": {"eligible_authid": null}} | 400 | null
          /publish  | {"topic": "shop.a", "options": {"eligibleAuthid": []}} | 400 | eligibleAuthid
          /publish  | {"topic": "shop.a", "eligible_authid": []}  | 400 | unknown key
          /call     | {"procedure": "shop.echo", "options": {"timeout": 1}} | 400 | unknown option
          /small    | {"procedure": "shop.echo"}                  | 413 | larger than 20
          /far      | {"procedure": "shop.echo"}                  | 400 | from 127.0.0.1
          /tls      | {"procedure": "shop.echo"}                  | 400 | HTTPS
          /no-role  | {"procedure": "shop.echo"}                  | 503 | role missing
          /no-realm | {"procedure": "shop.echo"}                  | 503 | realm missing
          /call/signed/below | {"procedure": "shop.echo"}         | 400 | must be signed
          """)
  void aRefusalHasCrossbarsStatusAndForm(String path, String body, int status, String cause) {
    assertThat(post(path, body))
        .startsWith(status + " {\"error\":")
        .contains(cause)
        .contains(",\"args\":[],\"kwargs\":{},\"code\":\"", "\"message\":\"");
  }

  @Test
  void methodsAndContentTypesAreChecked() {
    assertThat(http.told("PUT", "/call", ECHO)).isEqualTo(ECHOED);
    assertThat(http.told("GET", "/call", "")).startsWith("405 {\"error\":");
    assertThat(post("/call", ECHO, "Content-Type", "Application/JSON; charset=\"UTF-8\""))
        .isEqualTo(ECHOED);
    assertThat(post("/call", ECHO, "Content-Type", "text/plain")).startsWith("400 ");
    assertThat(post("/call", ECHO, "Content-Type", "application/json; charset=latin1"))
        .startsWith("400 ");
  }

  @Test
  void anEndpointIsServedOnlyAtItsPathOnItsListeners() {
    assertThat(post("/elsewhere", ECHO)).startsWith("404 ");
    assertThat(post("/caller", ECHO)).startsWith("404 ");
  }

  @Test
  void theTraceContextReachesTheCallee() {
    String parent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    assertThat(post("/call", "{\"procedure\": \"shop.trace\"}", "traceparent", parent))
        .contains("0af7651916cd43dd8448eb211c80319c");
  }

  @Test
  void aLocalPageGetsCorsHeaders() {
    String page = "http://localhost:3000";

    HttpResponse<String> preflight =
        http.send("OPTIONS", "/call", "", "Origin", page, "Access-Control-Request-Method", "POST");

    assertThat(preflight.statusCode()).isEqualTo(200);
    assertThat(preflight.headers().firstValue("Access-Control-Allow-Origin")).contains(page);
    assertThat(
            http.send("POST", "/call", ECHO, "Origin", page)
                .headers()
                .firstValue("Access-Control-Allow-Origin"))
        .contains(page);
  }

  @Test
  void aSignedRequestNeedsTheKeyTheSecretAndARecentTimestamp() throws GeneralSecurityException {
    Instant now = Instant.now();
    String signed = signedPath("app", "hush", now);

    assertThat(post(signed, ECHO)).isEqualTo(ECHOED);
    assertThat(post(signed.replace("%3D", ""), ECHO)).as("without padding").isEqualTo(ECHOED);
    assertThat(post(signed, ECHO + " ")).startsWith("401 ");
    assertThat(post(signed.replace("seq=1", "seq=2"), ECHO)).startsWith("401 ");
    assertThat(post(signed.replace("seq=1", "seq=x"), ECHO)).startsWith("400 ");
    assertThat(post(signedPath("other", "hush", now), ECHO)).startsWith("401 ");
    assertThat(post(signedPath("app", "wrong", now), ECHO))
        .startsWith("401 ")
        .doesNotContain("hush");
    for (Duration offset : List.of(Duration.ofHours(1), Duration.ofHours(-1))) {
      assertThat(post(signedPath("app", "hush", now.plus(offset)), ECHO))
          .startsWith("400 ")
          .contains("expired");
    }
  }

  @Test
  void aPublicationReturnsItsIdAndObeysReceiverLists() throws InterruptedException {
    BlockingQueue<Event> events = subscribe("shop.news");

    post("/publish", "{\"topic\": \"shop.news\", \"options\": {\"eligible_authid\": \"other\"}}");
    String response = post("/publish", "{\"topic\": \"shop.news\", \"kwargs\": {\"n\": 2}}");

    Event event = events.take();
    assertThat(event.kwargs()).isEqualTo(Map.of("n", 2L));
    assertThat(response).isEqualTo("200 {\"id\":" + event.publication() + "}");
  }

  @Test
  void aWebhookPublishesSignedRequestsAsTheyAre() throws Exception {
    BlockingQueue<Event> events = subscribe("shop.hook");
    String sha1 = "sha1=" + HexFormat.of().formatHex(hmac("HmacSHA1", "hush", "a=1"));
    String sha256 = "sha256=" + HexFormat.of().formatHex(hmac("HmacSHA256", "hush", "a=1"));

    assertThat(post("/hook", "a=2")).startsWith("400 ");
    assertThat(post("/hook", "a=2", "X-Hub-Signature", sha1)).startsWith("400 ");
    assertThat(post("/hook", "a=1", "X-Hub-Signature", sha1, "x-gitHub-event", "push"))
        .isEqualTo("202 OK");
    assertThat(post("/hook", "a=1", "X-Hub-Signature-256", sha256)).isEqualTo("202 OK");

    Map<?, ?> event = (Map<?, ?>) events.take().value();
    assertThat(event.get("body")).isEqualTo("a=1");
    assertThat(((Map<?, ?>) event.get("headers")).get("X-Github-Event")).isEqualTo(List.of("push"));
  }

  @Test
  void aWebhookThatCannotPublishFails() {
    assertThat(post("/closed", "a=1")).isEqualTo("500 sorry");
  }

  private static BlockingQueue<Event> subscribe(String topic) {
    BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    node.join("shop", Authentication.anonymous()).subscribe(topic, events::add).join();
    return events;
  }

  private static String post(String path, String body, String... headers) {
    return http.told("POST", path, body, headers);
  }

  private static String signedPath(String key, String secret, Instant time)
      throws GeneralSecurityException {
    byte[] signature = hmac("HmacSHA256", secret, key + time + "1" + "77" + ECHO);
    return "/call/signed?key=%s&timestamp=%s&seq=1&nonce=77&signature=%s"
        .formatted(
            key, time, URLEncoder.encode(Base64.getUrlEncoder().encodeToString(signature), UTF_8));
  }

  private static byte[] hmac(String algorithm, String secret, String text)
      throws GeneralSecurityException {
    Mac mac = Mac.getInstance(algorithm);
    mac.init(new SecretKeySpec(secret.getBytes(UTF_8), algorithm));
    return mac.doFinal(text.getBytes(UTF_8));
  }
}
