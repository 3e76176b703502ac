package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.auth.Authentication;
import io.starling.node.testing.HttpGet;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to realms and documents that an edit takes out of the configuration. */
@FullTier
class RemovedFromConfigurationTest {

  private static final String OPEN = "realms: [{uri: shop, security_enabled: false}]\n";
  private static final String OTHER = "realms: [{uri: other}]\n";
  private static final String WELCOME = "welcome";
  private static final String API =
      "{id: NAME, realm_uri: shop, versions: {'1': {base_path: /shop, paths: {/x: {get: {action:"
          + " {type: static}}}}}}, defaults: {security: {}}}";
  private static final Map<String, String> BILLING =
      Map.of("name", "billing", "topic", "com.orders", "procedure", "com.bill");

  @TempDir Path directory;

  private static String shopWith(String documents) {
    return "realms: [{uri: shop, security_enabled: false, event_history: [{uri: com.orders,"
        + " durable: true}], "
        + documents
        + "}]\n";
  }

  private static String shopWithBoth() {
    return shopWith(
        "consumers: [{name: billing, topic: com.orders, procedure: com.bill}], apis: ["
            + API.replace("NAME", "first")
            + "]");
  }

  private TestNode start(String configuration) throws IOException {
    return TestNode.start(directory, configuration);
  }

  private static String login(TestNode node) {
    return node.login("shop", Authentication.anonymous());
  }

  private static Object administer(TestNode node, String procedure, Object... args) {
    List<Object> result = node.administrator().call("starling." + procedure, args).join().args();
    return result.isEmpty() ? null : result.getFirst();
  }

  private static boolean servesApi(TestNode node) throws IOException {
    String address = String.valueOf(node.node().listeners().get("http").getFirst());
    return HttpGet.of("http://" + address + "/shop/x").statusCode() < 400;
  }

  private static boolean isPaused(TestNode node) {
    Map<?, ?> consumer = (Map<?, ?>) administer(node, "consumer.get", "shop", "billing");
    return Boolean.TRUE.equals(consumer.get("paused"));
  }

  /** Replaces a part of a running node's file. */
  private static void reload(TestNode node, Path home, String from, String to) throws IOException {
    Path file = home.resolve("starling.yaml");
    Files.writeString(file, Files.readString(file).replace(from, to));
    administer(node, "node.reload");
  }

  @Test
  void anOpenRealmAdmitsNoOneUntilItIsDeclaredAgain() throws IOException {
    try (TestNode node = start(OPEN)) {
      administer(node, "user.add", "shop", Map.of("username", "ada"));
    }
    try (TestNode node = start(OTHER)) {
      assertThat(login(node)).startsWith("wamp.error.authentication_failed");
      assertThat(administer(node, "user.get", "shop", "ada")).isNotNull();
    }
    try (TestNode node = start(OPEN)) {
      assertThat(login(node)).isEqualTo(WELCOME);

      reload(node, directory, OPEN, OTHER);

      assertThat(login(node)).isNotEqualTo(WELCOME);
    }
  }

  @Test
  void applyingARemovedRealmOpensItForGood() throws IOException {
    start(OPEN).close();
    try (TestNode node = start(OTHER)) {
      assertThat(login(node)).isNotEqualTo(WELCOME);

      administer(node, "realm.apply", Map.of("uri", "shop", "security_enabled", false));

      assertThat(login(node)).isEqualTo(WELCOME);
    }
    try (TestNode node = start(OTHER)) {
      assertThat(login(node)).isEqualTo(WELCOME);

      administer(node, "realm.update", "shop", Map.of("allow_connections", false));
      administer(node, "realm.apply", Map.of("uri", "shop"));

      assertThat(login(node)).as("an administrator has closed it").isNotEqualTo(WELCOME);
    }
  }

  @Test
  void aSecuredRealmStaysOpen() throws IOException {
    start(
            "realms: [{uri: shop, users: [{username: ada, password: open sesame}], sources:"
                + " [{usernames: all, authmethod: wampcra}]}]\n")
        .close();

    try (TestNode node = start(OTHER)) {
      assertThat(node.login("shop", Authentication.wampCra("ada", "open sesame")))
          .isEqualTo(WELCOME);
    }
  }

  @Test
  void aRealmThatIsCreatedUnderTheNameOfARemovedOneStaysOpen() throws IOException {
    try (TestNode node = start(OPEN)) {
      administer(node, "realm.delete", "shop");
      reload(node, directory, OPEN, OTHER);
      administer(node, "realm.create", Map.of("uri", "shop", "security_enabled", false));
    }

    try (TestNode node = start(OTHER)) {
      assertThat(login(node)).isEqualTo(WELCOME);
    }
  }

  @Test
  void anApiIsUnloadedAndAConsumerPausesUntilTheyAreDeclaredAgain() throws IOException {
    try (TestNode node = start(shopWithBoth())) {
      assertThat(servesApi(node)).isTrue();
    }
    try (TestNode node = start(shopWith(""))) {
      assertThat(servesApi(node)).isFalse();
      assertThat(isPaused(node)).isTrue();
    }
    try (TestNode node = start(shopWithBoth())) {
      assertThat(servesApi(node)).isTrue();
      assertThat(isPaused(node)).isFalse();
    }
  }

  @Test
  void aConsumerThatAnAdministratorHasPausedStaysPaused() throws IOException {
    try (TestNode node = start(shopWithBoth())) {
      administer(node, "consumer.pause", "shop", "billing");
      reload(node, directory, shopWithBoth(), shopWith(""));
    }

    try (TestNode node = start(shopWithBoth())) {
      assertThat(isPaused(node)).isTrue();
    }
  }

  @Test
  void anApiCanMoveToAFileAndChangeItsName() throws IOException {
    Path file = directory.resolve("api.yaml");
    String withFile = OPEN + "gateway: {specifications: ['" + file + "']}\n";
    start(shopWithBoth()).close();

    for (String name : List.of("first", "second")) {
      Files.writeString(file, API.replace("NAME", name));
      try (TestNode node = start(withFile)) {
        administer(node, "node.reload");

        assertThat(servesApi(node)).isTrue();
        assertThat((List<?>) administer(node, "api.status"))
            .singleElement()
            .asString()
            .contains("id=" + name, "problem=null");
      }
    }
    try (TestNode node = start(OPEN)) {
      assertThat(servesApi(node)).isFalse();
    }
  }

  @Test
  void onlyTheFirstNodeThatLosesADocumentChangesIt(@TempDir Path second, @TempDir Path third)
      throws IOException {
    try (TestNode a = TestNode.start(directory, shopWithBoth(), TestNode.clustered("a"));
        TestNode b = TestNode.start(second, shopWithBoth(), TestNode.joining("b", a));
        TestNode c = TestNode.start(third, OTHER, TestNode.joining("c", a))) {
      administer(c, "node.reload");
      assertThat(login(c)).as("its file never had the realm").isEqualTo(WELCOME);
      assertThat(isPaused(c)).isFalse();

      reload(a, directory, shopWithBoth(), shopWith(""));
      await().until(() -> isPaused(b) && !servesApi(b));
      administer(b, "realm.apply", Map.of("uri", "shop", "consumers", List.of(BILLING)));
      assertThat(isPaused(b)).isFalse();
      reload(b, second, shopWithBoth(), shopWith(""));

      assertThat(isPaused(b)).isFalse();
    }
  }
}
