package io.starling.connectors.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.connectors.node.RecordingService.Response;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that wait for one realm's service hold only that realm's share of the node's memory. */
@Timeout(120)
@FullTier
class WaitingRequestsTest {

  private static final String CONFIGURATION =
      """
      realms: [{uri: shop, security_enabled: false}, {uri: bank, security_enabled: false}]
      outbound: {allow: [127.0.0.1/32]}
      limits: {values-size: 1MiB}
      """;

  private static final String REALM_WITH_USER =
      """
      - uri: %s
        authmethods: [wampcra, password]
        users: [{username: ann, password: hush hush}]
        sources: [{usernames: [ann], authmethod: wampcra}, {usernames: [ann], authmethod: password}]
        grants: [{permissions: [wamp.call, wamp.register], roles: [ann], resources: [{uri: com.order}]}]
      """;

  @Test
  void aStalledConnectorLeavesMemoryForOtherRealmsAndAdministrators(@TempDir Path directory)
      throws IOException, InterruptedException {
    CompletableFuture<Response> release = new CompletableFuture<>();
    Semaphore arrivedOrRefused = new Semaphore(0);
    try (RecordingService service = new RecordingService();
        TestNode node = TestNode.start(directory, CONFIGURATION)) {
      service.on(
          "shop",
          _ -> {
            arrivedOrRefused.release();
            return release.join();
          });
      WampClient admin = node.administrator();
      load(admin, "shop", service);
      load(admin, "bank", service);
      WampClient shop = node.join("shop", Authentication.anonymous());
      WampClient bank = node.join("bank", Authentication.anonymous());
      CallRequest order = CallRequest.to("com.order").withKwargs(Map.of("a", "x".repeat(20_000)));

      List<CompletableFuture<?>> calls = new ArrayList<>();
      try {
        do {
          calls.add(shop.call(order));
          var _ = calls.getLast().whenComplete((_, _) -> arrivedOrRefused.release());
          arrivedOrRefused.acquire();
        } while (!calls.getLast().isDone());

        assertThat(calls.getLast().handle((_, refusal) -> refusal).join())
            .hasMessageContaining("limits.values-size");
        assertThat(bank.call(order).join().value()).isEqualTo(Map.of());
        load(admin, "bank", service);
      } finally {
        release.complete(Response.of(200, "{}"));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {40_000, 70_000})
  void callsThroughTheAdministrationApiLeaveMemoryForOtherRealms(int size, @TempDir Path directory)
      throws IOException, InterruptedException {
    String realms =
        "realms:\n" + REALM_WITH_USER.formatted("shop") + REALM_WITH_USER.formatted("bank");
    Authentication ann = Authentication.wampCra("ann", "hush hush");
    CompletableFuture<Object> release = new CompletableFuture<>();
    Semaphore arrivedOrRefused = new Semaphore(0);
    try (HttpClient http = HttpClient.newHttpClient();
        TestNode node = TestNode.start(directory, realms, "limits.values-size=1MiB")) {
      node.join("bank", ann).register("com.order", _ -> "done").join();
      node.join("shop", ann)
          .register(
              "com.order",
              _ -> {
                arrivedOrRefused.release();
                return release;
              })
          .join();

      try {
        CompletableFuture<HttpResponse<String>> last;
        do {
          last = http.sendAsync(order(node, "shop", size), BodyHandlers.ofString());
          var _ = last.whenComplete((_, _) -> arrivedOrRefused.release());
          arrivedOrRefused.acquire();
        } while (!last.isDone());

        assertThat(last.join().body()).contains("limits.values-size");
        assertThat(http.send(order(node, "bank", size), BodyHandlers.ofString()).body())
            .contains("done");
      } finally {
        release.complete("done");
      }
    }
  }

  private static HttpRequest order(TestNode node, String realm, int size) {
    String address = node.node().listeners().get("admin-http").getFirst();
    String login = Base64.getEncoder().encodeToString("ann:hush hush".getBytes(UTF_8));
    String body = "{\"procedure\": \"com.order\", \"args\": [\"" + "x".repeat(size) + "\"]}";
    return HttpRequest.newBuilder(URI.create("http://" + address + "/services/call"))
        .version(HttpClient.Version.HTTP_1_1)
        .header("Authorization", "Basic " + login)
        .header("Starling-Realm", realm)
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(body))
        .build();
  }

  private static void load(WampClient admin, String realm, RecordingService service) {
    String document =
        """
        name: orders
        base_url: %s/%s
        timeout: 2m
        procedures: [{uri: com.order, method: POST, body: "{{call.kwargs}}"}]
        """
            .formatted(service.url(), realm);
    admin.call("starling.connector.load", realm, document).join();
  }
}
