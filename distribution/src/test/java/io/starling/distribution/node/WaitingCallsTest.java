package io.starling.distribution.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Calls that wait under a policy, while their HTTP client leaves or their policy is deleted. */
@Timeout(120)
@FullTier
class WaitingCallsTest {

  private static final String REALM = "shop";

  private static final String CONFIGURATION =
      """
      realms:
        - uri: shop
          authmethods: [wampcra, password]
          groups: [{name: staff}]
          users: [{username: ann, password: hush hush, groups: [staff]}]
          sources: [{usernames: all, authmethod: wampcra}, {usernames: all, authmethod: password}]
          grants: [{roles: [staff], permissions: [wamp.call, wamp.register], uri: "", match: prefix}]
      agents: {undescribed: [busy.]}
      http-bridge:
        endpoints: [{type: caller, path: /call, realm: shop, role: staff, public: true}]
      """;

  private static final String API =
      """
      id: shop
      realm_uri: shop
      defaults: {security: {type: basic}, timeout: 600000}
      versions:
        "1":
          base_path: /shop
          paths:
            /once: {post: {action: {type: wamp_call, procedure: busy.work}}}
            /retried: {post: {action: {type: wamp_call, procedure: busy.work, retries: 3}}}
      """;

  private enum Entrance {
    BRIDGE("http", "/call", "", "{'procedure': 'busy.work'}"),
    GATEWAY("http", "/shop/once", "", "{}"),
    GATEWAY_WITH_RETRIES("http", "/shop/retried", "", "{}"),
    ADMINISTRATION(
        "admin-http", "/services/call", "Starling-Realm: shop\r\n", "{'procedure': 'busy.work'}"),
    MCP(
        "http",
        "/mcp/shop",
        "Mcp-Protocol-Version: 2026-07-28\r\nMcp-Method: tools/call\r\nMcp-Name: busy_work\r\n",
        """
        {'jsonrpc': '2.0', 'id': 1, 'method': 'tools/call', 'params': {'name': 'busy_work',
         'arguments': {}, '_meta': {'io.modelcontextprotocol/protocolVersion': '2026-07-28',
         'io.modelcontextprotocol/clientCapabilities': {}}}}\
        """);

    private final String listener;
    private final String path;
    private final String headers;
    private final String body;

    Entrance(String listener, String path, String headers, String body) {
      this.listener = listener;
      this.path = path;
      this.headers = headers;
      this.body = body.replace('\'', '"');
    }

    Socket post() throws IOException {
      URI address = URI.create("http://" + node.node().listeners().get(listener).getFirst());
      String request =
          String.join(
              "\r\n",
              "POST " + path + " HTTP/1.1",
              "Host: " + address.getAuthority(),
              "Authorization: Basic "
                  + Base64.getEncoder().encodeToString("ann:hush hush".getBytes(UTF_8)),
              "Content-Type: application/json",
              "Content-Length: " + body.length(),
              headers,
              body);
      Socket socket = new Socket(address.getHost(), address.getPort());
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return socket;
    }
  }

  private static final CompletableFuture<Object> RESULT = new CompletableFuture<>();

  private static TestNode node;
  private static WampClient administrator;
  private static WampClient ann;

  /** The only slot of {@code busy.work} stays in use. */
  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, CONFIGURATION);
    administrator = node.administrator();
    ann = node.join(REALM, Authentication.wampCra("ann", "hush hush"));
    administrator.call("starling.api.load", API).join();
    loadPolicy("busy");
    CompletableFuture<Object> invoked = new CompletableFuture<>();
    ann.register(
            RegisterRequest.of("busy.work").withConcurrency(1),
            _ -> {
              invoked.complete(true);
              return RESULT;
            })
        .join();
    CompletableFuture<?> _ = ann.call("busy.work");
    invoked.join();
  }

  @AfterAll
  static void stop() {
    RESULT.complete(1);
    node.close();
  }

  private static void loadPolicy(String name) {
    Map<String, Object> policy =
        Map.of("name", name, "uri", name + ".", "match", "prefix", "wait", "10m");
    administrator.call("starling.policy.load", REALM, policy).join();
  }

  private static Map<?, ?> status(String name) {
    Object rows = administrator.call("starling.policy.status", REALM).join().args().getFirst();
    return ((List<?>) rows)
        .stream()
            .<Map<?, ?>>map(row -> (Map<?, ?>) row)
            .filter(row -> name.equals(row.get("name")))
            .findAny()
            .orElse(Map.of());
  }

  private static void awaitWaiting(String policy, long calls) {
    await().untilAsserted(() -> assertThat(status(policy).get("waiting")).isEqualTo(calls));
  }

  @ParameterizedTest
  @EnumSource
  void aCallLeavesTheQueueWithItsClient(Entrance entrance) throws IOException {
    Map<?, ?> before = status("busy");
    long others = (Long) before.get("waiting");
    try (Socket _ = entrance.post()) {
      awaitWaiting("busy", others + 1);
    }
    awaitWaiting("busy", others);
    assertThat(status("busy").get("expired")).isEqualTo(before.get("expired"));
  }

  @Test
  void aDeletedPolicyIsListedWhileCallsWaitUnderIt() {
    loadPolicy("absent");
    CompletableFuture<?> call = ann.call("absent.work");
    awaitWaiting("absent", 1);
    administrator.call("starling.policy.delete", REALM, "absent").join();
    assertThat(status("absent").toString()).contains("state=deleted", "waiting=1");

    loadPolicy("absent");
    await()
        .untilAsserted(
            () -> assertThat(status("absent").toString()).contains("state=blocked", "waiting=1"));

    administrator.call("starling.policy.delete", REALM, "absent").join();
    ann.register("absent.work", _ -> 1).join();
    call.join();
    await().until(() -> status("absent").isEmpty());
  }
}
