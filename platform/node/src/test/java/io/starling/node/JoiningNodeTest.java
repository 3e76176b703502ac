package io.starling.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.starling.client.WampClient;
import io.starling.kit.testing.HttpAdmin;
import io.starling.kit.unruly.Relay;
import io.starling.node.host.DataDirectory;
import io.starling.node.host.NodeException;
import io.starling.security.durable.DurableDirectory;
import io.starling.testing.FullTier;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** What a node learns from its cluster before it admits clients. */
@Timeout(120)
@FullTier
class JoiningNodeTest extends ClusterFixture {

  /** More than a node tells another one at once. */
  private static final String MANY_USERS =
      IntStream.range(0, 400)
          .mapToObj(i -> "{username: u%d, meta: {about: %s}}".formatted(i, "x".repeat(1000)))
          .collect(Collectors.joining(", ", "realms=[{uri: com.shop, users: [", "]}]"));

  /** What goes over a new link, and a part of what a node has. */
  private static final long PART = 100_000;

  /** DurableStateTest checks, with a virtual clock, what happens when this wait ends. */
  private static final String LINKED_BY_THEN = "cluster.wait=1m";

  /** A start beside a hung node takes this long. The links must open within this time too. */
  private static final String WAIT_FOR_HUNG_NODE = "cluster.wait=8s";

  /** Longer than a node waits for one part of the state before it asks again. */
  private static final Duration LONGER = Duration.ofSeconds(6);

  /** Of all nodes, since each tells the others as seldom that it is there. */
  private static final String CALM = "cluster.link.silence=30s";

  @Test
  void aRegistrationThatWasThereBeforeIsFoundAtOnce() {
    Node first = start("a", SECRET);
    try (WampClient callee = client(first)) {
      callee.register("com.example.add", invocation -> 5).join();

      Node second = start("b", SECRET, "cluster.join=" + address(first));

      try (WampClient caller = client(second)) {
        assertThat(caller.call("com.example.add").join().value()).isEqualTo(5L);
      }
    }
  }

  @Test
  void aNodeLetsNobodyInBeforeItKnowsWhoMay() throws Exception {
    Node first = start("a", SECRET, CALM, MANY_USERS);
    addAda(first);
    try (Relay line = Relay.ofBytes(clusterPort(first))) {
      CompletableFuture<Void> held = line.holdAfter(PART);
      CompletableFuture<Node> joining =
          CompletableFuture.supplyAsync(() -> start("b", SECRET, LINKED_BY_THEN, CALM, join(line)));
      held.join();
      long since = System.nanoTime();
      await().until(() -> joining.isDone() || System.nanoTime() - since > LONGER.toNanos());
      assertThat(joining).as("the start").isNotDone();

      line.release();

      assertThat(adaSees(joining.join())).isEqualTo(200);
    }
  }

  @Test
  void aNodeThatHangsKeepsNobodyFromJoining() throws Exception {
    Node first = start("a", SECRET, CALM, MANY_USERS);
    addAda(first);
    Node second = start("b", SECRET, CALM, "cluster.join=" + address(first));
    try (Relay one = Relay.ofBytes(clusterPort(first));
        Relay other = Relay.ofBytes(clusterPort(second))) {
      // Who is asked first hangs from then on.
      one.holdAfter(PART).thenRun(other::release);
      other.holdAfter(PART).thenRun(one::release);

      Node third = start("c", SECRET, WAIT_FOR_HUNG_NODE, CALM, join(one, other));

      assertThat(adaSees(third)).isEqualTo(200);
    }
  }

  private static void addAda(Node node) {
    administrator(node)
        .object(
            "POST",
            "/realms/starling.master/users",
            Map.of("username", "ada", "password", "secret", "groups", List.of("administrators")));
  }

  /** What a node answers ada, who is known to the others. */
  private static int adaSees(Node node) {
    return HttpAdmin.basic(node.listeners(), null, "ada", "secret")
        .get("/realms/com.shop")
        .statusCode();
  }

  private static int clusterPort(Node node) {
    return URI.create("tcp://" + address(node)).getPort();
  }

  private static String join(Relay... lines) {
    return Stream.of(lines)
        .map(line -> "127.0.0.1:" + line.port())
        .collect(Collectors.joining(", ", "cluster.join=[", "]"));
  }

  @Test
  void aNodeThatJoinsTellsWhatOthersHaveOtherwise() {
    String same =
        "{uri: com.same, groups: [{name: devs}], users: [{username: ann, groups: [devs]}]}";
    String shop = "{uri: com.shop, users: [{username: ann, meta: {floor: %d}}, {username: bob}]}";
    Node first = start("a", SECRET, "realms=[%s, %s]".formatted(same, shop.formatted(1)));
    Logger logger = (Logger) LoggerFactory.getLogger(DurableDirectory.class.getPackageName());
    ListAppender<ILoggingEvent> told = new ListAppender<>();
    told.start();
    logger.addAppender(told);

    start(
        "b",
        SECRET,
        "cluster.join=" + address(first),
        "realms=[%s, %s]".formatted(same, shop.formatted(2)));

    logger.detachAppender(told);
    assertThat(told.list)
        .extracting(event -> String.valueOf(event.getKeyValuePairs()))
        .containsExactly("[realm=\"com.shop\", objects=\"[user ann]\"]");
  }

  @Test
  void aNodeThatJoinsBringsNothingBackAndAnEditOfItsFileCounts() {
    String file =
        """
        realms=[{uri: com.shop, authmethods: [wampcra],
          groups: [{name: devs}, {name: staff}],
          users: [{username: ada, password: secret, groups: [devs, staff]}, {username: bob, password: secret}],
          sources: [{usernames: all, authmethod: wampcra}, {usernames: [bob], authmethod: wampcra}],
          grants: [{roles: [devs], permissions: [wamp.call], uri: com., match: prefix},
                   {roles: [staff], permissions: [wamp.call], uri: com.staff, match: exact}]}]\
        """;
    Node first = start("a", SECRET, file);
    String applied =
        administrator(first)
            .tells(
                "POST",
                "/services/apply?prune=true",
                Map.of(
                    "uri", "com.shop",
                    "authmethods", List.of("wampcra"),
                    "groups", List.of(Map.of("name", "devs")),
                    "users", List.of(Map.of("username", "ada", "password", "changed")),
                    "sources", List.of(Map.of("usernames", "all", "authmethod", "wampcra"))));
    assertThat(applied).startsWith("200");
    String left = shop(first);

    Node second = start("b", SECRET, "cluster.join=" + address(first), file);

    assertThat(shop(second)).isEqualTo(left).doesNotContain("bob", "staff", "wamp.call");
    assertThat(shop(first)).isEqualTo(left);

    nodes.remove(second);
    second.drain();
    Node edited =
        start(
            "b",
            SECRET,
            "cluster.join=" + address(first),
            file.replace("bob, password: secret", "bob, password: edited"));
    assertThat(shop(edited)).contains("bob").doesNotContain("staff", "wamp.call");
    await().untilAsserted(() -> assertThat(shop(first)).isEqualTo(shop(edited)));
  }

  /** A realm with the stored forms of its passwords. */
  private static String shop(Node node) {
    return administrator(node).get("/realms/com.shop/export?secrets=true").body();
  }

  @Test
  void aNodeWithAnotherSecretIsRefusedAndDoesNotStart() {
    Node first = start("a", SECRET);

    assertThatThrownBy(() -> start("b", SECRET + "!", "cluster.join=" + address(first)))
        .isInstanceOf(NodeException.class)
        .hasMessageContaining("refused this node: the secrets differ");
    DataDirectory.open(directory.resolve("b")).close();
  }
}
