package io.starling.distribution.stored;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.testing.CommandRun;
import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.distribution.cli.AllCommands;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the values that have several stored forms: Bondy's behavior, histories that are replicated
 * across zones, unsalted secrets, a consumer's open events, and the ids of tickets.
 */
@Timeout(120)
@FullTier
@ParameterizedClass
@ValueSource(strings = {"bridge2", "kafka1"})
class StoredFormsTest {

  private static final String CHANGED = "com.example.changed";
  private static final String SHOP = "com.example.shop";
  private static final String SECRET = "open sesame";
  private static final String WELCOME = "welcome";

  @TempDir private Path directory;
  private final Path sample;
  private final Map<?, ?> told;

  StoredFormsTest(String release) throws IOException {
    sample = Path.of("src/test/resources/stored", release, "forms");
    told = StoredSamplesTest.told(sample);
  }

  private TestNode open() throws IOException {
    StoredSamplesTest.copy(sample.resolve("data"), directory.resolve("data"));
    return start();
  }

  private TestNode start() throws IOException {
    return TestNode.start(
        directory,
        "realms: " + Json.write(told.get("realms")),
        "security.ticket.authmethods=[wampcra, oauth2]",
        "security.ticket.max-expiry-time=3650d");
  }

  private static WampClient root(TestNode node) {
    return node.join("starling.master", Authentication.wampCra("root", SECRET));
  }

  @Test
  void anUnchangedConfigurationUndoesNoChangeMadeAtRuntime() throws IOException {
    try (TestNode node = open()) {
      assertKeepsTheChanges(node);
    }
    try (TestNode node = start()) {
      assertKeepsTheChanges(node);
    }
  }

  @Test
  void aBackupKeepsTheChangesToo() throws IOException {
    String backup = sample.resolve("data/backups/sample").toString();

    CommandRun load =
        CommandRun.of(AllCommands.SET, "backup", "load", backup, "--data-dir", directory + "/data");

    assertThat(load.code()).as(load.err()).isZero();
    try (TestNode node = start()) {
      assertKeepsTheChanges(node);
    }
  }

  private void assertKeepsTheChanges(TestNode node) {
    WampClient root = root(node);
    StoredSamplesTest.assertAnswersAreAsBefore(root, told);
    assertThat(Json.write(root.call("starling.realm.list").join().args()))
        .contains(CHANGED)
        .doesNotContain("com.example.deleted");
    assertThat(Json.write(root.call("starling.realm.export", CHANGED).join().args()))
        .doesNotContain("_trace", "compatibility=bondy");
    assertThat(login(node, CHANGED, "ann", "changed since")).isEqualTo(WELCOME);
    assertThat(login(node, CHANGED, "ann", SECRET)).isNotEqualTo(WELCOME);
    assertThat(login(node, CHANGED, "bob", SECRET)).isNotEqualTo(WELCOME);
    assertThat(login(node, CHANGED, "eve", SECRET)).isEqualTo(WELCOME);
    assertThat(login(node, "com.example.created", "bob", SECRET)).isEqualTo(WELCOME);
  }

  private static String login(TestNode node, String realm, String user, String secret) {
    return node.login(realm, Authentication.wampCra(user, secret));
  }

  @Test
  void aConsumerDeliversItsOpenEventAndNoProcessedOne() throws IOException {
    try (TestNode node = open()) {
      WampClient plant = node.join("com.example.plant", Authentication.anonymous());
      List<Object> orders = new CopyOnWriteArrayList<>();
      plant.register("com.example.bill", call -> orders.add(call.args().getFirst())).join();
      plant.publish(PublishRequest.to("com.example.orders").withArgs(4).withAcknowledge()).join();

      await().until(() -> orders.containsAll(List.of(2L, 4L)));
      assertThat(orders).containsExactlyInAnyOrder(2L, 4L);
    }
  }

  /** Only the marks in its id lead to the session of a ticket that is not stored. */
  @ParameterizedTest
  @ValueSource(strings = {"key", "client", "token"})
  void aRevocationClosesTheSessionOfAReplacedTicket(String mark) throws IOException {
    Map<?, ?> tickets = (Map<?, ?>) Objects.requireNonNull(told.get("tickets"));
    String ticket = (String) Objects.requireNonNull(tickets.get(mark));
    try (TestNode node = open()) {
      BlockingQueue<String> ends = new LinkedBlockingQueue<>();
      node.join(SHOP, Authentication.ticket("ann", ticket), ends);
      replaceTickets(node);
      assertThat(node.login(SHOP, Authentication.ticket("ann", ticket))).isNotEqualTo(WELCOME);
      assertThat(ends).isEmpty();

      switch (mark) {
        case "key" -> root(node).call("starling.key.revoke", SHOP, keyOf(ticket)).join();
        case "client" -> root(node).call("starling.user.delete", SHOP, "app").join();
        default -> revokeToken(node, String.valueOf(tickets.get("refresh")));
      }

      await().until(() -> !ends.isEmpty());
    }
  }

  private static void replaceTickets(TestNode node) {
    WampClient ann = node.join(SHOP, Authentication.wampCra("ann", SECRET));
    for (Map<String, Object> use :
        List.<Map<String, Object>>of(
            Map.of("device_id", "phone"),
            Map.of("client_id", "app"),
            Map.of("device_id", "desk"))) {
      ann.call(CallRequest.to("starling.ticket.issue").withKwargs(use)).join();
    }
  }

  private static String keyOf(String ticket) {
    byte[] header = Base64.getUrlDecoder().decode(ticket.substring(0, ticket.indexOf('.')));
    Map<?, ?> fields = (Map<?, ?>) Objects.requireNonNull(Json.read(new String(header, UTF_8)));
    return String.valueOf(fields.get("kid"));
  }

  private static void revokeToken(TestNode node, String token) {
    HttpResponse<String> response =
        new HttpApi(node.node().listeners())
            .send(
                "POST",
                "/shop/oauth/revoke",
                "token=" + token,
                "Content-Type",
                "application/x-www-form-urlencoded",
                "Authorization",
                HttpApi.basic("app", SECRET));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
  }
}
