package io.starling.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.starling.client.ClientConfig;
import io.starling.client.SessionInfo;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.gateway.testing.HttpAdmin;
import io.starling.gateway.unruly.Relay;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.host.DataDirectory;
import io.starling.node.host.NodeException;
import io.starling.node.testing.CutLine;
import io.starling.node.testing.HttpGet;
import io.starling.security.durable.DurableDirectory;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Nodes of one process that are a cluster. */
@Timeout(120)
@FullTier
class ClusterTest {
  private static final String SECRET = "0123456789abcdef";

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

  /** A path of an API that needs no procedure. */
  private static final Map<String, Object> HELLO =
      Map.of(
          "/hello",
          Map.of(
              "get",
              Map.of(
                  "action", Map.of("type", "static", "body", "hello"),
                  "response", Map.of("on_result", Map.of("body", "{{action.result.body}}")))));

  @TempDir private Path directory;
  private final Deque<Node> nodes = new ArrayDeque<>();

  @AfterEach
  void stop() {
    nodes.forEach(Node::drain);
  }

  @Test
  void callsGoFromNodeToNode() throws Exception {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));

    try (WampClient callee = client(first);
        WampClient caller = client(second)) {
      callee.register("com.example.add", invocation -> 5).join();
      await()
          .ignoreExceptions()
          .until(() -> caller.call("com.example.add").join().value().equals(5L));
    }
    assertThat(HttpGet.of(admin(second) + "/ready").statusCode()).isEqualTo(200);
    assertThat(HttpGet.of(admin(second) + "/metrics").body())
        .contains("starling_cluster_links 1.0", "starling_cluster_calls_sent_total 1.0");
  }

  @Test
  void aNodeThatIsDownIsAnAlarmOfTheOthers() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    Queue<List<Object>> raised = new ConcurrentLinkedQueue<>();
    try (WampClient administrator = bootstrap(first)) {
      administrator.subscribe("starling.alarm.raised", event -> raised.add(event.args())).join();

      nodes.remove(second);
      second.drain();

      await().until(() -> raised.contains(List.of("node_down", "b")));
      assertThat(String.valueOf(administrator.call("starling.alarm.list").join().value()))
          .contains("name=node_down, subject=b, severity=critical")
          .contains("b is down: start it");
      assertThat(String.valueOf(administrator.call("starling.alarm.list").join().kwargs()))
          .contains("node b did not answer");
    }
  }

  @Test
  void everyNodeReportsTheAlarmsOfAllNodes() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    try (WampClient onFirst = bootstrap(first);
        WampClient onSecond = bootstrap(second)) {
      onSecond.call("starling.listener.suspend", "http").join();

      await()
          .untilAsserted(
              () ->
                  assertThat(String.valueOf(onFirst.call("starling.alarm.list").join().value()))
                      .containsPattern("name=listener_suspended, [^}]*nodes=\\[b]"));
      assertThat(String.valueOf(onFirst.call("starling.node.status").join().value()))
          .contains("nodes=[a, b]")
          .contains("on b: the listener http accepts no new clients");
    }
  }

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
  void whoCallsAllTheTimeIsToldThatItsNodeStopsAndNobodyGotTheCall() {
    Node first = start("a", SECRET);
    // Calls are refused in the second half of this time.
    Node second = start("b", SECRET, "cluster.join=" + address(first), "limits.drain-timeout=14s");
    CompletableFuture<Object> invoked = new CompletableFuture<>();
    CompletableFuture<Object> answer = new CompletableFuture<>();
    try (WampClient callee = client(first);
        WampClient caller = client(second)) {
      callee
          .register(
              "com.example.wait",
              invocation -> {
                invoked.complete("");
                return answer.join();
              })
          .join();
      callee.register("com.example.add", invocation -> 5).join();
      await().ignoreExceptions().until(() -> caller.call("com.example.add").join() != null);
      // Without an open call, the drain would close the session in a pause between two calls.
      var open = caller.call("com.example.wait");
      invoked.join();

      nodes.remove(second);
      CompletableFuture<Void> drained = CompletableFuture.runAsync(second::drain);
      WampException failure =
          await().until(() -> failureOfCall(caller), Optional::isPresent).orElseThrow();
      answer.complete("late");

      assertThat(failure.uri()).isEqualTo("wamp.error.unavailable");
      assertThat(failure.kwargs()).containsEntry("dispatched", "no");
      assertThat(open.join().value()).isEqualTo("late");
      drained.join();
    } finally {
      answer.complete("");
    }
  }

  private static Optional<WampException> failureOfCall(WampClient caller) {
    try {
      caller.call("com.example.add").join();
      return Optional.empty();
    } catch (CompletionException e) {
      return Optional.of((WampException) e.getCause());
    }
  }

  @Test
  void otherNodesGetTheTestamentsOfSessionsThatAreCutOff() {
    Node first = start("a", SECRET);
    Node second =
        start("b", SECRET, "cluster.join=" + address(first), "limits.drain-timeout=100ms");
    CompletableFuture<Object> never = new CompletableFuture<>();
    CompletableFuture<Object> testament = new CompletableFuture<>();
    try (WampClient other = client(first);
        WampClient caller = client(second)) {
      other.subscribe("com.example.gone", event -> testament.complete(event.args())).join();
      other.register("com.example.wait", invocation -> never.join()).join();
      other.register("com.example.add", invocation -> 5).join(); // Known behind the others.
      await()
          .ignoreExceptions()
          .until(() -> caller.call("com.example.add").join().value().equals(5L));
      caller.call("wamp.session.add_testament", "com.example.gone", List.of(), Map.of()).join();
      var _ = caller.call("com.example.wait");

      nodes.remove(second);
      second.drain();

      assertThat(testament).succeedsWithin(Duration.ofMinutes(1));
    } finally {
      never.complete("");
    }
  }

  @Test
  void aSessionIsResumedFromAnotherNode() throws Exception {
    Node first = start("a", SECRET, "limits.resume-timeout=30s");
    Node second = start("b", SECRET, "limits.resume-timeout=30s", "cluster.join=" + address(first));
    CompletableFuture<Long> resumed = new CompletableFuture<>();
    SessionListener listener =
        new SessionListener() {
          @Override
          public void resumed(SessionInfo session) {
            resumed.complete(session.id());
          }
        };
    try (CutLine line = new CutLine(URI.create(url(first)).getPort());
        WampClient callee =
            WampClient.connect(
                    ClientConfig.builder(
                            List.of("ws://127.0.0.1:" + line.port() + "/ws", url(second)), "realm1")
                        .resumable()
                        .listener(listener)
                        .build())
                .join();
        WampClient caller = client(first)) {
      callee.register("com.example.add", invocation -> 5).join();
      long session = callee.session().orElseThrow().id();

      line.cut();

      assertThat(resumed.get(60, SECONDS)).isEqualTo(session);
      assertThat(caller.call("com.example.add").join().value()).isEqualTo(5L);
    }
  }

  @Test
  void whatIsChangedOnAnyNodeHoldsOnAll() throws IOException {
    Node first = start("a", SECRET);
    HttpAdmin bootstrap =
        HttpAdmin.basic(first.listeners(), null, "bootstrap", first.bootstrapToken());
    bootstrap.object(
        "POST",
        "/realms/starling.master/users",
        Map.of("username", "ada", "password", "secret", "groups", List.of("administrators")));

    // Without a file, the node would be in development mode, which keeps a bootstrap token.
    Path file = Files.writeString(directory.resolve("b.yaml"), "realms: []");
    ConfigurationSources production = ConfigurationSources.none().withFile(file);
    Node second = start(production, "b", SECRET, "cluster.join=" + address(first));
    Node third = start("c", SECRET, "cluster.join=" + address(first));

    assertThat(second.bootstrapToken()).isNull();
    List<HttpAdmin> all =
        Stream.of(first, second, third)
            .map(node -> HttpAdmin.basic(node.listeners(), null, "ada", "secret"))
            .toList();
    for (int i = 0; i < all.size(); i++) {
      String realm = "com.example.realm" + i;
      all.get(i).object("POST", "/realms", Map.of("uri", realm));
      await()
          .ignoreExceptions()
          .untilAsserted(
              () ->
                  assertThat(all)
                      .allSatisfy(
                          node ->
                              assertThat(node.get("/realms/" + realm).statusCode())
                                  .isEqualTo(200)));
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
  void anApiIsServedByAllNodes() throws Exception {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    administrator(first)
        .object(
            "POST",
            "/api_specs",
            Map.of(
                "id", "hello",
                "realm_uri", "realm1",
                "versions", Map.of("1", Map.of("base_path", "/api", "paths", HELLO))));

    String url = "http://" + second.listeners().get("http").getFirst() + "/api/hello";
    await().untilAsserted(() -> assertThat(HttpGet.of(url).body()).isEqualTo("\"hello\""));
  }

  @Test
  void theAnswerSaysWhenAChangeIsOnOneNodeOnly() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    assertThat(durability(first, "com.example.both")).isEmpty();
    nodes.remove(second);
    second.drain();
    await().untilAsserted(() -> assertThat(states(first)).contains("b=down"));

    assertThat(durability(first, "com.example.one")).contains("local");

    Map<?, ?> status = administrator(first).object("GET", "/cluster", null);
    assertThat(status.toString()).containsPattern("behind=[1-9]");
  }

  @Test
  void anActionThatStoresNothingIsNotReportedAsAnUnreplicatedChange() {
    Node survivor = survivorOfTwo();
    assertThat(durability(survivor, "com.example.one")).contains("local");

    try (WampClient administrator = bootstrap(survivor);
        WampClient victim = client(survivor)) {
      long session = victim.session().orElseThrow().id();
      assertNoDurabilityNote(administrator, "session.kill", "realm1", session);
      assertNoDurabilityNote(administrator, "session.kill_by_authid", "realm1", "nobody");
      assertNoDurabilityNote(administrator, "session.kill_all", "com.example.one");
      assertNoDurabilityNote(administrator, "listener.suspend", "http");
      assertNoDurabilityNote(administrator, "listener.resume", "http");
      assertNoDurabilityNote(administrator, "retained.read", "realm1");
      assertNoDurabilityNote(administrator, "realm.export", "realm1");
      assertNoDurabilityNote(administrator, "backup.create");
    }
  }

  private static void assertNoDurabilityNote(WampClient client, String procedure, Object... args) {
    assertThat(client.call("starling." + procedure, args).join().kwargs())
        .as(procedure)
        .doesNotContainKey("durability");
  }

  @Test
  void theDiagnosticsOfAStoppedNodeAreUnavailable() {
    HttpAdmin survivor = administrator(survivorOfTwo());

    assertThat(survivor.tells("GET", "/cluster/members/b/diagnostics", null))
        .startsWith("503")
        .contains("node b did not answer");
    assertThat(survivor.tells("GET", "/cluster/members/typo/diagnostics", null))
        .startsWith("400")
        .contains("there is no cluster member");
  }

  /** Returns the node {@code a} of a cluster whose node {@code b} has stopped. */
  private Node survivorOfTwo() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    await().untilAsserted(() -> assertThat(members(first)).contains("\"b\""));
    nodes.remove(second);
    second.drain();
    await().untilAsserted(() -> assertThat(members(first)).contains("\"down\""));
    return first;
  }

  /** Makes a realm, and returns what the answer says of where it is. */
  private static Optional<String> durability(Node node, String realm) {
    HttpResponse<String> answer =
        administrator(node).send("POST", "/realms", "{\"uri\": \"" + realm + "\"}");
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
    return answer.headers().firstValue("Durability");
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
  void theStatusNamesAllNodes() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));

    await().untilAsserted(() -> assertThat(states(second)).isEqualTo("{a=up, b=up}"));
    nodes.remove(first);
    first.drain();
    await().untilAsserted(() -> assertThat(states(second)).contains("a=down", "b=up"));
  }

  @Test
  void aNodeThatWasForgottenWhileStoppedDoesNotStart() {
    Node survivor = survivorOfTwo();
    assertThat(administrator(survivor).tells("DELETE", "/cluster/members/b?force=true", null))
        .startsWith("200");
    await().untilAsserted(() -> assertThat(members(survivor)).doesNotContain("\"b\""));

    assertThatThrownBy(() -> start("b", SECRET, "cluster.join=" + address(survivor)))
        .isInstanceOf(NodeException.class)
        .hasMessageContainingAll("has left the cluster", "node.rejoin=");
  }

  @Test
  void aMemberLeavesAndCannotComeBackWithItsData() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    CompletableFuture<Void> stop = new CompletableFuture<>();
    second.whenExcluded(() -> stop.complete(null));
    await().untilAsserted(() -> assertThat(members(first)).contains("\"a\"", "\"b\""));

    assertThat(administrator(first).tells("DELETE", "/cluster/members/b", null))
        .startsWith("400")
        .contains("starling cluster leave");
    assertThat(administrator(first).tells("POST", "/cluster/leave", Map.of("node", "b")))
        .startsWith("200");

    stop.join();
    await().untilAsserted(() -> assertThat(members(first)).doesNotContain("\"b\""));
    nodes.remove(second);
    second.drain();
    assertThatThrownBy(() -> start("b", SECRET, "cluster.join=" + address(first)))
        .isInstanceOf(NodeException.class)
        .hasMessageContaining("start with an empty data directory");
  }

  @Test
  void aMemberThatIsDownIsForgotten() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    await().untilAsserted(() -> assertThat(members(first)).contains("\"b\""));
    nodes.remove(second);
    second.drain();
    await().untilAsserted(() -> assertThat(members(first)).contains("\"down\""));

    assertThat(administrator(first).tells("DELETE", "/cluster/members/b", null)).startsWith("200");

    await().untilAsserted(() -> assertThat(members(first)).doesNotContain("\"b\""));
    await().untilAsserted(() -> assertThat(states(first)).isEqualTo("{a=up}"));
  }

  private static HttpAdmin administrator(Node node) {
    return HttpAdmin.basic(
        node.listeners(), null, "bootstrap", String.valueOf(node.bootstrapToken()));
  }

  private static String members(Node node) {
    return administrator(node).get("/cluster/members").body();
  }

  /** The states as the administration of a node tells them. */
  private static String states(Node node) {
    Map<?, ?> status = administrator(node).object("GET", "/cluster", null);
    List<?> members = (List<?>) status.get("nodes");
    Map<String, String> states = new TreeMap<>();
    for (Object member : members) {
      Map<?, ?> known = (Map<?, ?>) member;
      states.put(String.valueOf(known.get("name")), String.valueOf(known.get("state")));
    }
    return states.toString();
  }

  @Test
  void aNodeWithAnotherSecretIsRefusedAndDoesNotStart() {
    Node first = start("a", SECRET);

    assertThatThrownBy(() -> start("b", SECRET + "!", "cluster.join=" + address(first)))
        .isInstanceOf(NodeException.class)
        .hasMessageContaining("refused this node: the secrets differ");
    DataDirectory.open(directory.resolve("b")).close();
  }

  private Node start(String name, String secret, String... more) {
    return start(ConfigurationSources.none(), name, secret, more);
  }

  private Node start(ConfigurationSources sources, String name, String secret, String... more) {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "node.name=" + name,
                "node.data-dir=" + directory.resolve(name),
                "security.pbkdf-iterations=5000",
                "security.argon-memory=1MiB",
                "cluster.name=test",
                "cluster.secret=" + secret,
                "listeners.http.bind=127.0.0.1:0",
                "listeners.admin-http.bind=127.0.0.1:0",
                "listeners.cluster.bind=127.0.0.1:0",
                "listeners.raw-tcp.enabled=false"));
    settings.addAll(List.of(more));
    Node node = Node.start(Configurations.load(sources.withSettings(settings)), "test");
    nodes.push(node);
    return node;
  }

  private static String address(Node node) {
    return node.listeners().get("cluster").getFirst();
  }

  private static String admin(Node node) {
    return "http://" + node.listeners().get("admin-http").getFirst();
  }

  private static String url(Node node) {
    return "ws://" + node.listeners().get("http").getFirst() + "/ws";
  }

  private static WampClient bootstrap(Node node) {
    return WampClient.connect(
            ClientConfig.builder(url(node), "starling.master")
                .authentication(
                    Authentication.wampCra("bootstrap", String.valueOf(node.bootstrapToken())))
                .build())
        .join();
  }

  private static WampClient client(Node node) {
    return WampClient.connect(url(node), "realm1").join();
  }
}
