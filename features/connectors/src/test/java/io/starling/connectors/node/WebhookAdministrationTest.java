package io.starling.connectors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.connectors.node.RecordingService.Request;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Webhooks while their realms, connectors and consumers are edited. */
@Timeout(120)
@FullTier
class WebhookAdministrationTest {

  @TempDir private static Path directory;
  private static RecordingService receiver;
  private static TestNode node;
  private static WampClient root;

  @BeforeAll
  static void start() throws IOException {
    receiver = new RecordingService();
    node =
        TestNode.start(
            directory,
            """
            realms:
              - {uri: shop, security_enabled: false}
              - uri: guarded
                authmethods: [wampcra]
                users: [{username: ann, password: secret-of-ann}, {username: bob, password: secret-of-bob}]
                sources: [{usernames: all, authmethod: wampcra, cidr: 0.0.0.0/0}]
                event_history: [{uri: com., match: prefix, durable: true}]
                grants:
                  - {permissions: [wamp.call], roles: [ann], uri: starling., match: prefix}
                  - {permissions: [wamp.call], roles: [bob], uri: starling.consumer.create}
                  - {permissions: [wamp.call], roles: [bob], uri: starling.webhook., match: prefix}
                  - {permissions: [wamp.call, wamp.publish], roles: [ann, bob], uri: webhook., match: prefix}
                  - {permissions: [wamp.subscribe, wamp.publish], roles: [ann], uri: com.paid}
                  - {permissions: [wamp.subscribe, wamp.publish], roles: [bob], uri: com.bob}
            outbound: {allow: [127.0.0.1/32]}
            """);
    root = node.administrator();
  }

  @AfterAll
  static void stop() {
    node.close();
    receiver.close();
  }

  private static Object call(String procedure, Object... args) {
    return root.call("starling." + procedure, args).join().value();
  }

  private static Object consumer(String realm, String name, String key) {
    return ((Map<?, ?>) call("consumer.get", realm, name)).get(key);
  }

  private static String add(String realm, String name, String topic, String... options) {
    Stream<String> line =
        Stream.of("webhook", "add", realm, name, topic, receiver.url() + "/" + name);
    return Commands.on(
        node, directory, Stream.concat(line, Stream.of(options)).toArray(String[]::new));
  }

  private static List<Request> received(String name) {
    return await().until(() -> receiver.requests(name), requests -> !requests.isEmpty());
  }

  private static void publish(WampClient client, String topic, Map<String, ?> kwargs) {
    client.publish(PublishRequest.to(topic).withKwargs(kwargs).withAcknowledge()).join();
  }

  @Test
  void aRecreatedRealmGetsOtherKeysFromTheSameDocument() {
    String document =
        "{name: w, base_url: '%s', procedures: [{uri: webhook.w, webhook: {keys: [{generated: a}]}}]}"
            .formatted(receiver.url());
    call("realm.create", Map.of("uri", "tenant"));
    call("connector.load", "tenant", document);
    Object first = call("connector.reveal_keys", "tenant", "w");
    call("connector.load", "tenant", document.replace("name: w", "name: w, retries: 1"));
    assertThat(call("connector.reveal_keys", "tenant", "w")).isEqualTo(first);

    call("realm.delete", "tenant");
    call("realm.create", Map.of("uri", "tenant"));
    call("connector.load", "tenant", document);

    assertThat(call("connector.reveal_keys", "tenant", "w")).isNotEqualTo(first);
  }

  @Test
  void anotherUsersConsumerGetsNothingSigned() {
    String line =
        "webhook add guarded paid com.paid %s/paid --url ws://%s/ws --as-realm guarded"
            + " --authid ann --secret secret-of-ann";
    String listener = node.node().listeners().get("http").getFirst();
    String added = Commands.offline(line.formatted(receiver.url(), listener).split(" "));
    assertThat(added).startsWith("0 ");
    WampClient bob = node.join("guarded", Authentication.wampCra("bob", "secret-of-bob"));
    Map<String, String> forger =
        Map.of("name", "forger", "topic", "com.bob", "procedure", "webhook.paid");
    assertThat(TestNode.outcome(bob, "starling.consumer.create", "guarded", forger))
        .contains("consumer webhook-paid protects");
    call(
        "grant.create",
        "guarded",
        Map.of("roles", "bob", "permissions", List.of("wamp.call"), "uri", "webhook.paid"));
    bob.call("starling.consumer.create", "guarded", forger).join();

    publish(
        bob, "com.bob", Map.of("x_webhook_event", Map.of("publication", 1, "topic", "com.paid")));
    await()
        .until(
            () ->
                !receiver.requests("paid").isEmpty()
                    || consumer("guarded", "forger", "paused").equals(true));
    WampClient ann = node.join("guarded", Authentication.wampCra("ann", "secret-of-ann"));
    publish(ann, "com.paid", Map.of("by", "ann"));

    assertThat(received("paid")).allMatch(request -> request.body().contains("\"by\":\"ann\""));
    assertThat(added).doesNotContain("warning");
  }

  @Test
  void aGrantOnTheWebhookProceduresAloneGivesNoFurtherPermissions() {
    add("guarded", "private", "com.private");
    WampClient bob = node.join("guarded", Authentication.wampCra("bob", "secret-of-bob"));
    Map<String, String> stolen = Map.of("name", "private", "url", receiver.url() + "/bob");

    assertThat(TestNode.outcome(bob, "starling.webhook.add", stolen)).contains("not_authorized");
    for (String verb : List.of("remove", "test", "attempts")) {
      assertThat(TestNode.outcome(bob, "starling.webhook." + verb, "private"))
          .contains("not_authorized");
    }
  }

  @Test
  void aPausedConnectorUsesUpNoAttempts() {
    add("shop", "held", "com.held");
    call("consumer.create", "shop", Map.of("name", "webhook-held", "attempts", 1));
    call("connector.pause", "shop", "webhook-held");
    publish(node.join("shop", Authentication.anonymous()), "com.held", Map.of());

    await()
        .during(Duration.ofMillis(500))
        .until(() -> consumer("shop", "webhook-held", "pending").equals(1L));
    call("connector.resume", "shop", "webhook-held");

    assertThat(received("held")).hasSize(1);
  }

  @Test
  void aGuardedAddNeitherReplacesNorRevives() {
    Map<String, String> webhook =
        Map.of("name", "once", "topic", "com.once", "url", receiver.url());
    CallRequest add = CallRequest.to("starling.webhook.add").withArgs("shop", webhook);
    CallRequest create = add.withKwargs(Map.of("only_new", true));
    CallRequest edit = add.withKwargs(Map.of("replaces", "once"));

    assertThatThrownBy(root.call(edit)::join).hasMessageContaining("webhook once does not exist");
    root.call(create).join();
    assertThatThrownBy(root.call(create)::join).hasMessageContaining("webhook once already exists");
    root.call(edit).join();
  }

  @Test
  void aRefusedAddLeavesNothingBehind() {
    call("realm.create", Map.of("uri", "tidy"));
    call("history.set", "tidy", Map.of("uri", "com.recent", "events", 5));
    Object histories = call("history.list", "tidy");

    assertThat(add("tidy", "a", "com.new", "--key", "{{nonsense")).startsWith("1 ");
    assertThat(add("tidy", "b", "com.recent", "--key", "{{nonsense")).startsWith("1 ");

    assertThat(call("history.list", "tidy")).isEqualTo(histories);
    assertThat(call("connector.list", "tidy")).isEqualTo(List.of());
  }

  @Test
  void addDoesNotTakeOverAnUnrelatedConsumer() {
    call("history.set", "shop", Map.of("uri", "com.own", "durable", true));
    Map<String, String> own =
        Map.of("name", "webhook-own", "topic", "com.own", "procedure", "com.worker");
    call("consumer.create", "shop", own);

    assertThat(add("shop", "own", "com.other")).startsWith("1 ").contains("com.worker");
    assertThat(consumer("shop", "webhook-own", "topic")).isEqualTo("com.own");
  }
}
