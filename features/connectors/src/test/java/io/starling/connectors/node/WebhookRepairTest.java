package io.starling.connectors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.connectors.node.RecordingService.Request;
import io.starling.connectors.node.RecordingService.Response;
import io.starling.kit.http.WebhookSignature;
import io.starling.kit.unruly.Manner;
import io.starling.kit.unruly.Page;
import io.starling.kit.unruly.UnrulyService;
import io.starling.node.testing.Commands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator finds out why a webhook fails, and repairs it. */
@Timeout(120)
@FullTier
class WebhookRepairTest {

  @TempDir private static Path directory;
  private static ConnectorSite site;

  @BeforeAll
  static void start() throws IOException {
    site = new ConnectorSite(directory);
  }

  @AfterAll
  static void stop() {
    site.close();
  }

  /** Runs {@code starling webhook}, and returns its exit code and output. */
  private static String webhook(String line) {
    return Commands.on(site.node, directory, ("webhook " + line).split(" "));
  }

  private static Map<?, ?> add(String name, String path) {
    return (Map<?, ?>)
        site.administer(
            "webhook.add",
            "shop",
            Map.of("name", name, "topic", "com." + name, "url", site.service.url() + path));
  }

  private static List<Map<?, ?>> attempts(String name) {
    return ((List<?>) site.administer("webhook.attempts", "shop", name))
        .stream().<Map<?, ?>>map(row -> (Map<?, ?>) row).toList();
  }

  /** Leaves a webhook with one event, whose next attempt is a day away. */
  private static void failOnce(String name) {
    site.service.on(name, _ -> Response.of(503, "down for maintenance", "Retry-After", "86400"));
    add(name, "/" + name);
    site.client.publish("com." + name, 1).join();
    await()
        .until(
            () ->
                site.administer("consumer.get", "shop", "webhook-" + name) instanceof Map<?, ?> row
                    && row.get("next_attempt") != null);
  }

  private static void awaitDelivery(String name) {
    await().until(() -> Long.valueOf(200).equals(attempts(name).getFirst().get("status")));
  }

  @Test
  void theLogShowsTheResponseAndARetryEndsTheDelay() {
    failOnce("orders");
    assertThat(webhook("attempts shop orders --json"))
        .contains(
            site.sent("orders").header("webhook-id"),
            "\"attempt\":1,\"status\":503,\"duration_ms\":",
            "down for maintenance");
    site.service.on("orders", _ -> Response.of(200, ""));

    assertThat(webhook("retry shop orders")).startsWith("0 ");

    awaitDelivery("orders");
    assertThat(attempts("orders").stream().map(row -> row.get("attempt")).toList())
        .isEqualTo(List.of(2L, 1L));
  }

  @Test
  void anOpenCircuitBreakerUsesUpNoAttempt() throws IOException {
    try (UnrulyService receiver = UnrulyService.of(_ -> Page.text(""))) {
      site.administer(
          "webhook.add", "shop", Map.of("name", "cut", "topic", "com.cut", "url", receiver.url()));
      receiver.behave(Manner.CLOSED_BEFORE);
      for (int failure = 0; failure < 5; failure++) {
        site.administer("webhook.test", "shop", "cut");
      }
      receiver.behave(Manner.HONEST);

      site.client.publish("com.cut", 1).join();

      awaitDelivery("cut");
      assertThat(attempts("cut").getFirst().get("attempt")).isEqualTo(1L);
      assertThat(attempts("cut")).hasSize(6);
    }
  }

  @Test
  void aNewUrlIsTriedAtOnce() {
    failOnce("moved");

    site.administer(
        "webhook.add", "shop", Map.of("name", "moved", "url", site.service.url() + "/elsewhere"));

    awaitDelivery("moved");
    assertThat(site.service.requests("elsewhere")).hasSize(1);
  }

  @Test
  void resumeRetriesAtOnceWhicheverPartWasPaused() {
    failOnce("resting");
    site.administer("connector.pause", "shop", "webhook-resting");
    assertThat(webhook("test shop resting")).contains("webhook resting is paused");
    assertThat(webhook("pause shop resting")).startsWith("0 ");
    site.service.on("resting", _ -> Response.of(200, ""));

    assertThat(webhook("resume shop resting")).startsWith("0 ");

    awaitDelivery("resting");
  }

  @Test
  void aTestEventIsSignedAndPausesNothing() {
    String key = String.valueOf(((List<?>) add("probed", "/probed").get("keys")).getFirst());

    assertThat(webhook("test shop probed")).startsWith("0 ");

    Request sent = site.sent("probed");
    assertThat(sent.body()).startsWith("{\"type\":\"starling.webhook.test\"");
    assertThat(sent.header("webhook-signature"))
        .isEqualTo(
            WebhookSignature.standard(
                WebhookSignature.parseKey(key),
                sent.header("webhook-id"),
                sent.header("webhook-timestamp"),
                sent.body().getBytes(StandardCharsets.UTF_8)));
    site.service.on("probed", _ -> Response.of(410, "unsubscribed"));
    assertThat(webhook("test shop probed")).startsWith("1 ").contains("410", "unsubscribed");
    assertThat(
            ((Map<?, ?>) site.administer("consumer.get", "shop", "webhook-probed")).get("paused"))
        .isEqualTo(false);
  }

  @Test
  void failedTestsDoNotBlockAWebhook() throws IOException {
    site.service.on("tried", _ -> Response.of(503, "down"));
    add("tried", "/tried");
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String url = "http://127.0.0.1:" + silent.getLocalPort();
      site.administer(
          "webhook.add", "shop", Map.of("name", "absent", "topic", "com.absent", "url", url));
    }

    for (int i = 0; i < 6; i++) {
      assertThat(webhook("test shop tried")).startsWith("1 ").contains("503");
    }
    assertThat(webhook("test shop absent")).startsWith("1 ");

    assertThat((List<?>) site.administer("connector.status", "shop"))
        .map(Object::toString)
        .filteredOn(row -> row.matches(".*webhook-(tried|absent).*"))
        .hasSize(2)
        .noneMatch(row -> row.contains("blocked"));
  }

  @Test
  void theLogHidesATokenInTheUrlAndKeepsTheStartOfALongResponse() {
    site.service.on(
        "echo",
        request -> Response.of(404, "Cannot POST " + request.target() + "!".repeat(1 << 20)));
    add("echo", "/echo/" + ConnectorSite.URL_TOKEN);

    site.administer("webhook.test", "shop", "echo");

    assertThat(String.valueOf(attempts("echo").getFirst().get("response")))
        .startsWith("Cannot POST /echo/(hidden)!!!")
        .hasSizeLessThan(250);
  }

  @Test
  void anEditKeepsASecretUrlAndTheConnectorsHeaders() {
    site.administer(
        "webhook.add", "shop", Map.of("name", "kept", "topic", "com.kept", "url", "secret:url"));
    Map<Object, Object> connector =
        new HashMap<>((Map<?, ?>) site.administer("connector.get", "shop", "webhook-kept"));
    connector.put("headers", Map.of("X-Partner", "partner-4711"));
    site.administer("connector.load", "shop", connector);
    site.service.on("private", _ -> Response.of(200, "\0\0not JSON"));

    site.administer("webhook.add", "shop", Map.of("name", "kept", "key", "{{event.args}}"));

    Map<?, ?> attempt = (Map<?, ?>) site.administer("webhook.test", "shop", "kept");
    assertThat(attempt.get("error")).isNull();
    assertThat(attempt.get("response")).isEqualTo("not JSON");
    assertThat(site.sent("private").header("X-Partner")).isEqualTo("partner-4711");
  }

  @Test
  void aProcedureRotatesTheSigningKey() {
    Object old = ((List<?>) add("turned", "/turned").get("keys")).getFirst();

    List<?> both = (List<?>) site.administer("webhook.rotate", "shop", "turned");

    assertThat(both).hasSize(2).doesNotHaveDuplicates().last().isEqualTo(old);
    assertThat(site.administer("webhook.finish_rotation", "shop", "turned"))
        .isEqualTo(both.subList(0, 1));
  }

  @Test
  void aRecreatedWebhookInheritsNoAttempts() {
    add("again", "/again");
    site.administer("webhook.test", "shop", "again");

    site.administer("webhook.remove", "shop", "again");
    add("again", "/again");

    assertThat(attempts("again")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "add shop a com.a ftp://example.com | the URL: expected a URL",
        "add shop a com.a https://ann:pw@example.com | in the webhook's connector",
        "add shop a com.a secret:nothing | the URL: ",
        "add shop A.b com.a https://example.com | the name: expected",
        "add shop a com.a https://example.com --signing-secret key | the signing secret: ",
        "add shop a com.a ftp://example.com --json | the URL: expected a URL",
        "add shop a com.* https://example.com | the topic: 'com.*' matches only",
        "add shop a webhook.a.dead_letters https://example.com | the topic: includes",
        "add shop a com.a https://example.com --key event.args --json | the key: 'event.args'",
        "retry shop missing --json | there is no webhook missing",
        "keys shop missing | there is no webhook missing",
        "rotate shop missing | there is no webhook missing",
        "remove shop missing | there is no webhook missing",
        "retry shop missing | there is no webhook missing",
        "test shop missing | there is no webhook missing",
        "dead-letters list shop missing | there is no webhook missing"
      })
  void errorsNameWhatTheUserTyped(String line, String message) {
    assertThat(webhook(line))
        .startsWith("1 ")
        .contains(message)
        .doesNotContain("base_url", "webhook-", "/procedures");
  }

  @Test
  void aNameThatDiffersOnlyInADashIsRefused() {
    add("twin_a", "/twin");

    assertThat(webhook("add shop twin-a com.twin https://example.com --json"))
        .contains("webhook twin_a already serves")
        .doesNotContain("webhook-", "/procedures");
  }

  @Test
  void aNewTopicWithABacklogIsRefusedWithAdviceThatCanBeFollowed() {
    failOnce("stuck");

    assertThat(webhook("add shop stuck com.other https://example.com"))
        .contains("would discard 1 ", "or remove the webhook");
  }

  @Test
  void alarmsAndRefusalsNameTheWebhook() {
    failOnce("named");

    await()
        .untilAsserted(
            () -> {
              webhook("resume shop named");
              assertThat(site.status("webhook-named")).contains("state=blocked");
            });
    // Further attempts would turn the event into a dead letter.
    await()
        .untilAsserted(
            () ->
                assertThat(site.administer("alarm.list").toString())
                    .contains("webhook named in shop", "starling webhook attempts shop named")
                    .doesNotContain("webhook-named"));
    URI metrics =
        URI.create(
            "http://" + site.node.node().listeners().get("admin-http").getFirst() + "/metrics");
    await()
        .untilAsserted(
            () -> {
              try (InputStream scraped = metrics.toURL().openStream()) {
                assertThat(scraped)
                    .asString(StandardCharsets.UTF_8)
                    .contains("subject=\"webhook named in shop\"")
                    .doesNotContain("subject=\"shop/webhook-named\"");
              }
            });
    assertThatThrownBy(() -> site.administer("history.delete", "shop", "com.named"))
        .hasMessageContaining("of webhook named");
  }

  @Test
  void theLogNamesTheTargetOfARedirectWithoutSecrets() {
    site.service.on(
        "slash", request -> Response.of(308, "Moved", "Location", request.target() + "/"));
    add("slash", "/slash/" + ConnectorSite.URL_TOKEN);

    assertThat(webhook("test shop slash")).contains("Location: /slash/(hidden)/ Moved");
  }

  @Test
  void aWebhookWithoutItsConnectorIsListedWithTheReasonWhyItWaits() {
    add("orphan", "/orphan");
    site.admin
        .call(
            CallRequest.to("starling.connector.delete")
                .withArgs("shop", "webhook-orphan")
                .withKwargs(Map.of("force", true)))
        .join();

    site.client.publish("com.orphan", 1).join();

    await()
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(
            () -> assertThat(webhook("list shop")).containsPattern("orphan .* webhook.orphan"));
    assertThat(webhook("list shop --limit 1 --after orpha")).containsOnlyOnce("com.orphan");
    assertThat(webhook("list shop --after orphan")).doesNotContain("com.orphan");
  }
}
