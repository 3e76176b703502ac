package io.starling.node.logins;

import static io.starling.node.testing.TestNode.outcome;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.node.testing.TestNode;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.RealmDefinition;
import io.starling.security.model.Role;
import io.starling.security.model.Source;
import io.starling.security.model.User;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The method {@code trust} admits only clients that are known to be in a named network. */
@Timeout(60)
@FullTier
class TrustSourcesTest {

  private static final String WELCOME = "[2,";
  private static final String NO_METHOD = "no_matching_auth_method";
  private static final String ALARM = "trust_without_cidr";
  private static final Map<String, String> EVERYWHERE =
      Map.of("usernames", "all", "authmethod", "trust");
  private static final String REALM =
      """
      realms:
        - uri: shop
          authmethods: [trust]
          users: [{username: ann}]
          sources: [{usernames: all, authmethod: trust%s}]
      """;
  private static final String LOCAL = REALM.formatted(", cidr: 127.0.0.0/8");

  @TempDir private Path folder;

  @Test
  void aNewSourceNeedsANetwork() throws IOException {
    try (TestNode node = TestNode.start(folder, LOCAL)) {
      WampClient root = node.administrator();
      Map<String, ?> realm = Map.of("uri", "shop", "sources", List.of(EVERYWHERE));

      assertThat(outcome(root, "starling.source.add", "shop", EVERYWHERE)).contains("cidr: ");
      assertThat(outcome(root, "starling.realm.apply", realm)).contains("sources[0].cidr: ");
    }
  }

  @Test
  void aNewSourceInTheConfigurationIsIgnoredWithAnAlarm() throws Exception {
    try (TestNode node = TestNode.start(folder, REALM.formatted(""))) {
      WampClient root = node.administrator();

      assertThat(hello(node)).contains(NO_METHOD);
      await().untilAsserted(() -> assertThat(alarms(root)).contains("config_mistake", "cidr"));
    }
  }

  @Test
  void aStoredSourceWorksWithAnAlarmUntilItIsDeleted() throws Exception {
    Uri shop = Uri.of("shop");
    Path data = Files.createDirectories(folder.resolve("data"));
    try (Store store = Store.open(data.resolve("store"), StoreSettings.defaults())) {
      DurableDirectory.open(store, new SecurityDirectory(), RealmSettings::lenient)
          .run(
              draft -> {
                draft.define(RealmDefinition.of(shop).withAuthmethods(AuthMethod.TRUST));
                draft.putUser(shop, User.of("ann"));
                draft.setSources(shop, List.of(Source.everywhere(Role.ALL, AuthMethod.TRUST)));
              });
    }
    try (TestNode node = TestNode.start(folder, REALM.formatted(""))) {
      WampClient root = node.administrator();
      Object exported = root.call("starling.realm.export", "shop").join().args().getFirst();

      assertThat(hello(node)).startsWith(WELCOME);
      assertThat(outcome(root, "starling.realm.apply", exported)).startsWith("done");
      root.call(
              CallRequest.to("starling.realm.apply")
                  .withArgs(exported)
                  .withKwargs(Map.of("prune", true)))
          .join();
      assertThat(hello(node)).startsWith(WELCOME);
      await().untilAsserted(() -> assertThat(alarms(root)).contains(ALARM));

      root.call("starling.source.delete", "shop", "all", "0.0.0.0/0", "trust").join();
      await().untilAsserted(() -> assertThat(alarms(root)).doesNotContain(ALARM));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "X-Forwarded-For, 127.0.0.2",
    "Forwarded, for=127.0.0.2",
    "X-Forwarded-Proto, https",
    "X-Real-IP, 127.0.0.2",
    "Via, 1.1 proxy"
  })
  void theClientsOfAnUntrustedProxyAreRefused(String header, String value) throws Exception {
    try (TestNode node = TestNode.start(folder, LOCAL)) {
      assertThat(hello(node)).startsWith(WELCOME);
      assertThat(hello(node, header, value)).contains(NO_METHOD);
    }
  }

  @Test
  void aTrustedProxyMustNameItsClient() throws Exception {
    try (TestNode node =
        TestNode.start(folder, LOCAL, "listeners.http.trusted-proxies=[127.0.0.1]")) {
      assertThat(hello(node)).startsWith(WELCOME);
      assertThat(hello(node, "X-Forwarded-For", "127.0.0.2")).startsWith(WELCOME);
      assertThat(hello(node, "X-Real-IP", "192.0.2.7")).contains(NO_METHOD);
      assertThat(hello(node, "X-Forwarded-For", "192.0.2.7, 127.0.0.2")).contains(NO_METHOD);
    }
  }

  private static String alarms(WampClient root) {
    return outcome(root, "starling.alarm.list");
  }

  /** Returns the answer to ann's HELLO, on a WebSocket with at most one more header. */
  private static String hello(TestNode node, String... header) throws Exception {
    CompletableFuture<String> answer = new CompletableFuture<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public @Nullable CompletionStage<?> onText(
              WebSocket from, CharSequence text, boolean last) {
            answer.complete(text.toString());
            return null;
          }
        };
    HttpClient client = HttpClient.newHttpClient();
    try {
      WebSocket.Builder builder = client.newWebSocketBuilder().subprotocols("wamp.2.json");
      if (header.length > 0) {
        builder.header(header[0], header[1]);
      }
      URI url = URI.create("ws://" + node.node().listeners().get("http").getFirst() + "/ws");
      WebSocket socket = builder.buildAsync(url, listener).join();
      socket.sendText(
          """
          [1, "shop", {"roles": {"caller": {}}, "authid": "ann", "authmethods": ["trust"]}]
          """,
          true);
      String first = answer.get(60, SECONDS);
      socket.abort();
      return first;
    } finally {
      client.shutdownNow();
    }
  }
}
