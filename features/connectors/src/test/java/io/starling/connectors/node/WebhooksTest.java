package io.starling.connectors.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.connectors.node.RecordingService.Request;
import io.starling.connectors.node.RecordingService.Response;
import io.starling.kit.http.WebhookSignature;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Outgoing and incoming webhooks on a whole node. A webhook's name is also its topic and path. */
@Timeout(120)
@FullTier
class WebhooksTest {

  /** The key of the example in the Standard Webhooks specification's libraries. */
  private static final String KEY = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

  @TempDir private static Path directory;
  private static RecordingService receiver;
  private static TestNode node;
  private static WampClient client;

  @BeforeAll
  static void start() throws IOException {
    receiver = new RecordingService();
    Path api =
        Files.writeString(
            directory.resolve("api.yaml"),
            """
            id: hooks
            realm_uri: inbox
            versions:
              "1":
                base_path: /in
                paths:
                  /standard:
                    security: {type: signature, secret: {secret: key}, user: sender, password: {secret: github}}
                    post: {action: {type: wamp_publish, topic: in.standard, args: ["{{request.body}}"]}}
                  /stripe:
                    security: {type: signature, scheme: stripe, secret: {secret: key}, user: sender, password: {secret: github}}
                    post: {action: {type: wamp_publish, topic: in.stripe, args: ["{{request.body.try}}"]}}
                  /slack:
                    security: {type: signature, scheme: slack, secret: {secret: key}, user: sender, password: {secret: github}}
                    post: {action: {type: wamp_publish, topic: in.slack, args: ["{{request.body.event}}"]}}
                  /push:
                    security: {type: signature, scheme: github, secret: {secret: key}, user: sender, password: {secret: github}}
                    post: {action: {type: wamp_publish, topic: in.push, args: ["{{request.body.title}}"]}}
                  /github:
                    security: {type: signature, scheme: github, secret: {secret: github}}
                    accepts: [application/json]
                    post: {action: {type: wamp_publish, topic: in.github}}
            """);
    node =
        TestNode.start(
            directory,
            """
            realms:
              - {uri: shop, security_enabled: false}
              - uri: inbox
                authmethods: [password, anonymous]
                users: [{username: sender, password: "It's a Secret to Everybody"}]
                sources:
                  - {usernames: [sender], authmethod: password, cidr: 0.0.0.0/0}
                  - {usernames: [anonymous], authmethod: anonymous, cidr: 0.0.0.0/0}
                grants:
                  - {permissions: [wamp.publish], roles: [sender], uri: in., match: prefix}
                  - {permissions: [wamp.subscribe], roles: [anonymous], uri: in., match: prefix}
            outbound: {allow: [127.0.0.1/32]}
            gateway: {specifications: ["%s"]}
            secrets:
              key: {file: "%s", realms: [inbox]}
              github: {file: "%s", realms: [inbox]}
            """
                .formatted(
                    api,
                    Files.writeString(directory.resolve("key"), KEY),
                    Files.writeString(directory.resolve("github"), "It's a Secret to Everybody")));
    client = node.join("shop", Authentication.anonymous());
  }

  @AfterAll
  static void stop() {
    node.close();
    receiver.close();
  }

  private static String run(String... line) {
    String output = Commands.on(node, directory, line);
    assertThat(output).startsWith("0 ");
    return output.substring(2);
  }

  private static List<String> keysIn(String output) {
    return output.lines().filter(line -> line.startsWith("whsec_")).toList();
  }

  private static String add(String name) {
    return keysIn(run("webhook", "add", "shop", name, "com." + name, receiver.url() + "/" + name))
        .getFirst();
  }

  private static List<Request> received(String name, int count) {
    return await().until(() -> receiver.requests(name), requests -> requests.size() >= count);
  }

  private static String signature(String key, Request request) {
    return WebhookSignature.standard(
        WebhookSignature.parseKey(key),
        request.header("webhook-id"),
        request.header("webhook-timestamp"),
        request.body().getBytes(UTF_8));
  }

  @Test
  void theSignatureIsThatOfTheSpecificationsExample() {
    assertThat(
            WebhookSignature.standard(
                WebhookSignature.parseKey(KEY),
                "msg_p5jXN8AQM9LWM0D4loKWxJek",
                "1614265330",
                "{\"test\": 2432232314}".getBytes(UTF_8)))
        .isEqualTo("v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
  }

  @Test
  void aRetryKeepsTheIdAndTheOrder() {
    receiver.on(
        "orders", _ -> Response.of(receiver.requests("orders").size() == 1 ? 500 : 204, ""));
    String key = add("orders");
    run("consumer", "create", "shop", "webhook-orders", "--backoff", "100ms");
    client.publish("com.orders", 1).join();
    client.publish("com.orders", 2).join();

    List<Request> requests = received("orders", 3);

    assertThat(requests)
        .allMatch(request -> signature(key, request).equals(request.header("webhook-signature")));
    assertThat(requests.get(1).header("webhook-id"))
        .isEqualTo(requests.get(0).header("webhook-id"))
        .isNotEqualTo(requests.get(2).header("webhook-id"));
    assertThat(requests.get(1).body())
        .startsWith("{\"type\":\"com.orders\",\"timestamp\":\"")
        .endsWith("\"data\":{\"args\":[1],\"kwargs\":{}}}");
  }

  @Test
  void bothKeysSignDuringARotation() {
    String old = add("rotated");
    String fresh = keysIn(run("webhook", "rotate", "shop", "rotated")).getFirst();
    client.publish("com.rotated", 1).join();
    Request during = received("rotated", 1).getFirst();

    assertThat(during.header("webhook-signature"))
        .isEqualTo(signature(fresh, during) + " " + signature(old, during));
    assertThat(keysIn(run("webhook", "rotate", "shop", "rotated", "--finish")))
        .containsExactly(fresh)
        .doesNotContain(old);
    assertThat(add("rotated")).isEqualTo(fresh);
    assertThat(run("connector", "get", "shop", "webhook-rotated"))
        .doesNotContain(fresh.substring(6));
  }

  @Test
  void goneReceiversPauseTheWebhookAndKeepItsEvents() {
    receiver.on("gone", _ -> Response.of(410, ""));
    add("gone");
    client.publish("com.gone", 1).join();
    await()
        .until(
            () ->
                run("consumer", "get", "shop", "webhook-gone", "--json")
                    .contains("\"paused\":true"));
    assertThat(Commands.on(node, directory, "webhook", "remove", "shop", "gone"))
        .contains("--force");

    receiver.on("gone", _ -> Response.of(200, ""));
    run("consumer", "resume", "shop", "webhook-gone");

    received("gone", 2);
    run("webhook", "remove", "shop", "gone", "--force");
    assertThat(run("webhook", "list", "shop")).doesNotContain("com.gone");
  }

  @Test
  void aLongRetryAfterOverridesTheScheduleAndDelaysNoOtherWebhook() {
    receiver.on("busy", _ -> Response.of(429, "", "Retry-After", "3600"));
    add("busy");
    add("quick");
    run("consumer", "create", "shop", "webhook-busy", "--backoff", "100ms");
    client.publish("com.busy", 1).join();
    await()
        .until(
            () ->
                run("consumer", "get", "shop", "webhook-busy", "--json")
                    .contains("starling.error.retry"));

    client.publish("com.quick", 1).join();

    received("quick", 1);
    assertThat(receiver.requests("busy")).hasSize(1);
  }

  @Test
  void clientsCanNeitherCallNorInterceptAWebhook() {
    add("sealed");
    assertThat(TestNode.outcome(client, "webhook.sealed")).contains("not_authorized");
    client.register("webhook.sealed", _ -> CompletableFuture.completedFuture("stolen")).join();

    client.publish("com.sealed", 1).join();

    received("sealed", 1);
  }

  private static String post(String id, Instant time, String signedBody, String body) {
    String seconds = String.valueOf(time.getEpochSecond());
    String signature =
        WebhookSignature.standard(
            WebhookSignature.parseKey(KEY), id, seconds, signedBody.getBytes(UTF_8));
    return new HttpApi(node.node().listeners())
        .told(
            "POST",
            "/in/standard",
            body,
            "webhook-id",
            id,
            "webhook-timestamp",
            seconds,
            "webhook-signature",
            "v1,b3RoZXI= " + signature);
  }

  @Test
  void anIncomingWebhookIsVerifiedAndPublishedOnce() {
    List<Object> events = new CopyOnWriteArrayList<>();
    node.join("inbox", Authentication.anonymous())
        .subscribe("in.standard", event -> events.add(event.args().getFirst()))
        .join();
    Instant now = Instant.now();

    assertThat(post("a", now, "1", "2")).startsWith("401 ");
    assertThat(post("a", now.minusSeconds(400), "2", "2")).startsWith("401 ");
    assertThat(
            List.of(post("a", now, "3", "3"), post("a", now, "3", "3"), post("b", now, "4", "4")))
        .allMatch(response -> response.startsWith("20"));

    await().until(() -> events.contains(4L));
    assertThat(events).containsExactly(3L, 4L);
  }

  private static String hex(String text) {
    return HexFormat.of()
        .formatHex(
            WebhookSignature.hmac(
                "HmacSHA256", KEY.getBytes(UTF_8), new byte[0], text.getBytes(UTF_8)));
  }

  private static String postAsStripe(String id, int attempt, long time) {
    String body = "{\"id\": \"%s\", \"try\": %d}".formatted(id, attempt);
    return new HttpApi(node.node().listeners())
        .told(
            "POST",
            "/in/stripe",
            body,
            "Accept",
            "*/*; q=0.5, application/xml",
            "Stripe-Signature",
            "t=" + time + ",v1=" + hex(time + "." + body));
  }

  @Test
  void stripesRetryIsPublishedOnceAndARefusalIsExplained() {
    List<Object> events = new CopyOnWriteArrayList<>();
    node.join("inbox", Authentication.anonymous())
        .subscribe("in.stripe", event -> events.add(event.args().getFirst()))
        .join();
    long now = Instant.now().getEpochSecond();

    assertThat(postAsStripe("evt_1", 1, now)).isEqualTo("204");
    assertThat(postAsStripe("evt_1", 2, now + 1)).isEqualTo("204");
    assertThat(postAsStripe("evt_2", 3, now - 400)).startsWith("401 ");
    assertThat(new HttpApi(node.node().listeners()).told("POST", "/in/stripe", "{}"))
        .startsWith("401 ");
    assertThat(postAsStripe("evt_2", 4, now)).isEqualTo("204");

    await().until(() -> events.contains(4L));
    assertThat(events).containsExactly(1L, 4L);
    assertThat(run("why", "dropped", "inbox", "--json"))
        .contains("api hooks", "bad_signature", "expired_signature");
  }

  @Test
  void slacksCheckOfANewUrlGetsItsChallenge() {
    String body = "{\"type\": \"url_verification\", \"challenge\": \"3eZb\"}";
    String now = String.valueOf(Instant.now().getEpochSecond());
    String[] headers = {
      "X-Slack-Request-Timestamp", now, "X-Slack-Signature", "v0=" + hex("v0:" + now + ":" + body)
    };

    assertThat(new HttpApi(node.node().listeners()).told("POST", "/in/slack", body, headers))
        .isEqualTo("200 {\"challenge\":\"3eZb\"}");
  }

  @Test
  void slackGetsAnEmpty200InsteadOf204() {
    String body = "{\"event_id\": \"Ev1\", \"event\": {}}";
    String now = String.valueOf(Instant.now().getEpochSecond());
    String[] headers = {
      "X-Slack-Request-Timestamp", now, "X-Slack-Signature", "v0=" + hex("v0:" + now + ":" + body)
    };

    assertThat(new HttpApi(node.node().listeners()).told("POST", "/in/slack", body, headers))
        .isEqualToIgnoringWhitespace("200");
  }

  @Test
  void githubsDocumentedSignatureIsAccepted() {
    HttpApi http = new HttpApi(node.node().listeners());
    String signature = "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17";
    String[] headers = {"X-GitHub-Delivery", "7", "X-Hub-Signature-256", signature};

    assertThat(http.told("POST", "/in/github", "Hello, World?", headers)).startsWith("401 ");
    assertThat(http.told("POST", "/in/github", "Hello, World!", headers))
        .as("verified, but not JSON")
        .startsWith("400 ");
  }

  private static String postAsGithub(String type, String body) {
    String[] headers = {
      "Content-Type",
      type,
      "X-GitHub-Delivery",
      hex(body),
      "X-Hub-Signature-256",
      "sha256=" + hex(body)
    };
    return new HttpApi(node.node().listeners()).told("POST", "/in/push", body, headers);
  }

  private static List<Object> pushedTitles() {
    List<Object> titles = new CopyOnWriteArrayList<>();
    node.join("inbox", Authentication.anonymous())
        .subscribe("in.push", event -> titles.add(event.args().getFirst()))
        .join();
    return titles;
  }

  @Test
  void githubsFormAndJsonGiveTheSameEvent() {
    List<Object> titles = pushedTitles();
    String json = "{\"title\": \"a+b; 5% & ü\"}";
    String form = "application/x-www-form-urlencoded";

    assertThat(postAsGithub("application/json", json)).isEqualTo("204");
    assertThat(postAsGithub(form, "payload=" + URLEncoder.encode(json, UTF_8))).isEqualTo("204");
    assertThat(postAsGithub(form, "other=1")).startsWith("400 ").contains("payload");

    await().until(() -> titles.size() == 2);
    assertThat(titles).containsOnly("a+b; 5% & ü");
  }

  @Test
  void aSignedStringThatStartsWithNulArrivesAsItsBytes() {
    List<Object> titles = pushedTitles();

    assertThat(postAsGithub("application/json", "{\"title\": \"\\u0000not Base64!\"}"))
        .isEqualTo("204");

    await().until(() -> !titles.isEmpty());
    assertThat((byte[]) titles.getFirst()).isEqualTo("\0not Base64!".getBytes(UTF_8));
  }
}
