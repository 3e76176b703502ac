package io.starling.connectors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.connectors.node.RecordingService.Response;
import io.starling.documents.json.Json;
import io.starling.kit.work.RealmWorkers;
import io.starling.node.testing.Commands;
import io.starling.testing.FullTier;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator sees when a service fails, and what a failure affects. */
@Timeout(120)
@Isolated("a stuck worker raises an alarm on all nodes of the process")
@FullTier
class ConnectorFailuresTest {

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

  private static ConditionFactory patiently() {
    return await().atMost(Duration.ofMinutes(1));
  }

  private static String run(String... line) {
    String output = Commands.on(site.node, directory, line);
    assertThat(output).startsWith("0 ");
    return output.substring(2);
  }

  private static void addWebhook(String name, String backoff) {
    run("webhook", "add", "shop", name, "com." + name, site.service.url() + "/" + name);
    run("consumer", "create", "shop", "webhook-" + name, "--backoff", backoff);
  }

  private static Map<?, ?> consumer(String webhook) {
    return (Map<?, ?>) site.administer("consumer.get", "shop", "webhook-" + webhook);
  }

  private static long requestsWith(String name, String text) {
    return site.service.requests(name).stream().filter(it -> it.body().contains(text)).count();
  }

  @Test
  void aConnectorWhoseLoginIsRefusedIsBlockedUntilACallSucceeds() {
    site.service.on("expired", _ -> Response.of(401, "{}"));
    site.load("expired", "", "method: GET");

    for (int i = 0; i < 5; i++) {
      site.error("expired", Map.of());
    }

    assertThat(site.status("expired")).contains("state=blocked", "status 401");
    patiently().until(() -> site.administer("alarm.list").toString().contains("shop/expired"));
    site.service.on("expired", _ -> Response.of(200, "{}"));
    site.call("expired", Map.of());
    assertThat(site.status("expired")).contains("state=idle");
    patiently().until(() -> !site.administer("alarm.list").toString().contains("shop/expired"));
  }

  @Test
  void oneFailingOperationOpensOnlyItsOwnBreaker() {
    site.service.on(
        "mixed",
        request -> {
          if (request.target().endsWith("/bad")) {
            throw new IllegalStateException("closes the connection");
          }
          return Response.of(200, "1");
        });
    site.load("mixed", "retries: 0", "method: POST, path: /bad}, {uri: com.good, path: /good");

    patiently()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> site.error("mixed", Map.of()).args().toString().contains("breaker is open"));

    assertThat(site.call("good", Map.of())).isEqualTo(1L);
    assertThat(site.status("mixed")).contains("state=blocked", "com.mixed");
  }

  @Test
  void aStuckWorkerRaisesAnAlarmThatNamesItsRealmAndSession() {
    CompletableFuture<Object> released = new CompletableFuture<>();
    RealmWorkers.Client client = new RealmWorkers.Client(Uri.of("stuck"), 4711);
    RealmWorkers.shared().execute(client, "the test", released::join, () -> {});
    try {
      patiently()
          .untilAsserted(
              () ->
                  assertThat(site.administer("alarm.list").toString())
                      .contains("thread_stalled", "session 4711 in realm stuck"));
    } finally {
      released.complete(null);
    }
  }

  @Test
  void aProcedureCanHaveItsOwnTimeout() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      site.load(
          "impatient", "http://127.0.0.1:" + silent.getLocalPort(), "timeout: 1h", "timeout: 50ms");

      assertThat(site.error("impatient", Map.of()).args().toString()).contains("within 50 ms");
    }
  }

  @Test
  void deletingAConnectorNamesTheDocumentsThatCallIt() {
    site.load("needed", "", "method: GET");
    site.administer("history.set", "shop", Map.of("uri", "com.jobs", "durable", true));
    site.administer(
        "consumer.create",
        "shop",
        Map.of("name", "jobs", "topic", "com.jobs", "procedure", "com.needed"));

    assertThat(
            site.admin
                .call("starling.connector.delete", "shop", "needed")
                .join()
                .kwargs()
                .get("warnings"))
        .asString()
        .contains("the consumer jobs");
    assertThat(site.administer("connector.list", "shop")).asString().doesNotContain("needed");
  }

  @Test
  void aWebhookWhoseConnectorIsPausedIsListedAsPaused() {
    addWebhook("resting", "1s");

    site.administer("connector.pause", "shop", "webhook-resting");

    assertThat((List<?>) Json.read(run("webhook", "list", "shop", "--json")))
        .anyMatch(
            row ->
                row instanceof Map<?, ?> it
                    && "resting".equals(it.get("name"))
                    && it.get("paused").equals(true));
  }

  @Test
  void aWebhookObeysEveryRetryAfter() {
    List<Long> arrivals = new CopyOnWriteArrayList<>();
    site.service.on(
        "throttled",
        _ -> {
          arrivals.add(System.nanoTime());
          return Response.of(arrivals.size() < 3 ? 429 : 204, "", "Retry-After", "1");
        });
    addWebhook("throttled", "10ms");

    site.client.publish("com.throttled", 1).join();

    patiently().until(() -> arrivals.size() == 3);
    assertThat(Duration.ofNanos(arrivals.get(2) - arrivals.get(0)))
        .isGreaterThan(Duration.ofMillis(1_990));
  }

  @Test
  void anEventThatTheNodeCannotSendIsADeadLetterAtOnce() {
    addWebhook("poisoned", "1h");

    site.client.publish("com.poisoned", Collections.nCopies(200_000, Map.of())).join();
    site.client.publish("com.poisoned", Double.NaN).join();
    String url = "ws://" + site.node.node().listeners().get("http").getFirst() + "/ws";
    ClientConfig json =
        ClientConfig.builder(url, "shop").serializers(SerializerFormat.JSON).build();
    try (WampClient publisher = WampClient.connect(json).join()) {
      publisher
          .publish(PublishRequest.to("com.poisoned").withArgs("\0 is not Base64").withAcknowledge())
          .join();
    }
    site.client.publish("com.poisoned", "good").join();

    patiently().until(() -> requestsWith("poisoned", "good") == 1);
    patiently().until(() -> consumer("poisoned").get("dead_letters").equals(3L));
  }

  @Test
  void aConsumerObeysTheRetryAfterOfAConnector() {
    site.service.on("quota", _ -> Response.of(429, "", "Retry-After", "3600"));
    Map<String, Object> procedure =
        Map.of("uri", "com.quota.send", "method", "POST", "body", "{{call.args}}");
    site.administer(
        "connector.load",
        "shop",
        Map.of(
            "name",
            "quota",
            "base_url",
            site.service.url() + "/quota",
            "procedures",
            List.of(procedure)));
    site.administer("history.set", "shop", Map.of("uri", "com.quota", "durable", true));
    site.administer(
        "consumer.create",
        "shop",
        Map.of("name", "quota", "topic", "com.quota", "procedure", "com.quota.send"));

    site.client.publish("com.quota", 1).join();

    Object next =
        patiently()
            .until(
                () ->
                    ((Map<?, ?>) site.administer("consumer.get", "shop", "quota"))
                        .get("next_attempt"),
                Objects::nonNull);
    assertThat(Instant.parse(next.toString())).isAfter(Instant.now().plus(Duration.ofMinutes(50)));
    assertThat(site.service.requests("quota")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 413, 422})
  void anEventThatTheReceiverRefusesThreeTimesIsSetAside(int status) {
    String name = "picky" + status;
    site.service.on(
        name, request -> Response.of(request.body().contains("spoilt") ? status : 204, ""));
    addWebhook(name, "10ms,10ms,1h");

    site.client.publish("com." + name, "spoilt").join();
    site.client.publish("com." + name, "good").join();

    patiently().until(() -> requestsWith(name, "good") == 1);
    assertThat(requestsWith(name, "spoilt")).isEqualTo(3);
  }

  @Test
  void aReceiverThatRefusesEverythingDoesNotTurnTheBacklogIntoDeadLetters() {
    site.service.on("broken", _ -> Response.of(400, ""));
    addWebhook("broken", "10ms,10ms,10ms,1h");

    for (int i = 0; i < 10; i++) {
      site.client.publish("com.broken", "event " + i).join();
    }

    patiently().until(() -> requestsWith("broken", "event 3") == 4);
    assertThat(requestsWith("broken", "event 4")).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 402, 403, 408, 415})
  void aWebhookThatItsReceiverRefusesIsBlocked(int status) {
    assertThat(webhookStatusAfterFive(status)).contains("state=blocked", "status " + status);
  }

  @ParameterizedTest
  @ValueSource(ints = {410, 422, 429})
  void aReceiverThatUnsubscribesRefusesAnEventOrThrottlesStillWorks(int status) {
    assertThat(webhookStatusAfterFive(status)).contains("state=idle");
  }

  @Test
  void aFailingWebhookIsNotBlockedWhileItIsPaused() {
    assertThat(webhookStatusAfterFive(502)).contains("state=blocked");

    site.administer("consumer.pause", "shop", "webhook-answered502");
    assertThat(statusAtRest("answered502")).contains("state=idle", "status 502");

    site.administer("consumer.resume", "shop", "webhook-answered502");
    assertThat(statusAtRest("answered502")).contains("state=blocked");
  }

  @Test
  void throttlingDoesNotCountAsARepair() {
    assertThat(webhookStatusAfterFive(500)).contains("state=blocked");
    site.service.on("answered500", _ -> Response.of(429, ""));

    deliverUntil("answered500", "status 429");

    assertThat(statusAtRest("answered500")).contains("state=blocked", "status 429");
  }

  private static String webhookStatusAfterFive(int status) {
    String name = "answered" + status;
    site.service.on(name, _ -> Response.of(status, ""));
    addWebhook(name, "1h");

    deliverUntil(name, "errors=([5-9]|\\d\\d)");

    return statusAtRest(name);
  }

  private static String statusAtRest(String webhook) {
    return patiently()
        .until(() -> site.status("webhook-" + webhook), it -> !it.contains("state=flowing"));
  }

  /** Each round causes an attempt: of the event that waits, or else of a new one. */
  private static void deliverUntil(String webhook, String statusPattern) {
    patiently()
        .untilAsserted(
            () -> {
              site.client.publish("com." + webhook, "event").join();
              run("webhook", "resume", "shop", webhook);
              assertThat(site.status("webhook-" + webhook)).containsPattern(statusPattern);
            });
  }

  @ParameterizedTest
  @ValueSource(ints = {2 << 10, 1 << 20})
  void anErrorPageAboveTheSizeLimitKeepsItsStatusAndDelay(int size) {
    String name = "verbose" + size;
    site.service.on(name, _ -> Response.of(503, "x".repeat(size), "Retry-After", "20"));
    site.load(name, "response_size: 1KiB", "method: GET");

    assertThat(site.error(name, Map.of()).kwargs())
        .containsEntry("status", 503L)
        .containsEntry("retry_after_ms", 20_000L)
        .containsEntry("body", "");
  }

  @Test
  void aResponseThatCannotBeParsedIsInTheErrorUnlessTheResultSelectsAPart() {
    site.service.on("garbled", _ -> Response.of(201, "created for " + ConnectorSite.KEY));
    site.load("garbled", "login: {type: bearer, token: {secret: key}}", "method: POST");

    assertThat(site.error("garbled", Map.of()).kwargs())
        .containsEntry("status", 201L)
        .containsEntry("body", "created for (hidden)");
    site.load("garbled", "", "method: POST, result: '{{response.body.id}}'");
    assertThat(site.error("garbled", Map.of()).kwargs()).doesNotContainKey("body");
  }

  @Test
  void theErrorOfARedirectNamesItsTargetWithoutSecrets() {
    site.service.on("private", request -> Response.of(308, "", "Location", request.target() + "/"));
    site.load("moved", "{secret: url}", "", "method: GET");

    assertThat(site.error("moved", Map.of()).kwargs())
        .containsEntry("location", "/private/(hidden)/");
  }
}
