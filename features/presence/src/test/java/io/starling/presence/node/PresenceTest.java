package io.starling.presence.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.ClientConfig;
import io.starling.client.PresenceListener;
import io.starling.client.PresenceUser;
import io.starling.client.PresenceWatch;
import io.starling.client.ReconnectPolicy;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.unruly.Relay;
import io.starling.node.testing.HttpGet;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.testing.QuickTier;
import io.starling.wamp.uri.MatchPolicy;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Presence on three nodes, with the Java client and an MQTT client. Each test has its own room. */
@Timeout(180)
@FullTier
class PresenceTest {

  private static final String REALMS =
      """
      transport: {loops: 2}
      limits: {resume-timeout: 2m}
      presence: {state-size: 16KiB, sessions-per-user: 20, batch-interval: 20ms}
      realms:
        - uri: shop
          authmethods: [wampcra, trust]
          users:
            - {username: alice, password: secret}
            - {username: bob, password: secret}
            - {username: carol, password: secret}
            - {username: mallory, password: secret}
          sources: [{usernames: all, authmethod: wampcra}, {usernames: all, authmethod: trust, cidr: 127.0.0.0/8}]
          grants:
            - permissions: [starling.presence.join, starling.presence.watch]
              roles: [alice, bob, carol]
              resources: [{uri: chat., match: prefix}]
            - {permissions: [wamp.publish], roles: [bob], uri: wills}
            - {permissions: [wamp.call, wamp.subscribe, wamp.publish], roles: [mallory], uri: "*"}
        - {uri: open, security_enabled: false}
        - uri: chat
          authmethods: [wampcra]
          users: [{username: alice, password: secret}, {username: backend, password: secret}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - {permissions: [wamp.register], roles: [backend], uri: app.authorize}
            - {permissions: [wamp.call], roles: [backend], uri: starling.session.reauthorize}
            - {permissions: [wamp.publish, starling.presence.watch], roles: [backend], uri: "*"}
          dynamic_authorizer: {procedure: app.authorize, timeout: 1m}
        - uri: dynamic
          authmethods: [wampcra, trust]
          users: [{username: alice, password: secret}]
          sources: [{usernames: all, authmethod: wampcra}, {usernames: all, authmethod: trust, cidr: 127.0.0.0/8}]
          dynamic_authorizer: {procedure: app.authorize, realm: open}
      """;

  @TempDir private static Path directory;
  private static TestNode a;
  private static TestNode b;
  private static TestNode c;

  private static final class Changes implements PresenceListener {
    final BlockingQueue<String> queue = new LinkedBlockingQueue<>();

    @Override
    public void joined(PresenceUser user) {
      queue.add("joined " + describe(user));
    }

    @Override
    public void updated(PresenceUser user) {
      queue.add("updated " + describe(user));
    }

    @Override
    public void left(PresenceUser user) {
      queue.add("left " + user.name());
    }

    @Override
    public void ended(RuntimeException cause) {
      queue.add("ended");
    }

    private static String describe(PresenceUser user) {
      return user.name()
          + " "
          + user.sessions().stream()
              .map(session -> session.clientId().orElse("") + session.state())
              .sorted()
              .toList();
    }

    void expect(String change) throws InterruptedException {
      assertThat(queue.take()).isEqualTo(change);
    }
  }

  @BeforeAll
  static void startCluster() throws IOException {
    a = start("a", TestNode.clustered("a"));
    b = start("b", TestNode.joining("b", a));
    c = start("c", TestNode.joining("c", a));
  }

  @AfterAll
  static void stopCluster() {
    Stream.of(c, b, a).forEach(TestNode::close);
  }

  @Test
  void usersAreGroupedAcrossNodes() throws Exception {
    WampClient firstTab = user(a, "alice");
    firstTab.presence().join("chat.tabs", Map.of("tab", 1)).join();
    Changes changes = watch(user(c, "carol"), "chat.tabs");
    changes.expect("joined alice [{tab=1}]");

    WampClient secondTab = user(b, "alice");
    secondTab.presence().join("chat.tabs", Map.of("tab", 2)).join();
    changes.expect("updated alice [{tab=1}, {tab=2}]");
    secondTab.presence().join("chat.tabs", Map.of("user", "bob")).join();
    changes.expect("updated alice [{tab=1}, {user=bob}]");
    firstTab.close();
    changes.expect("updated alice [{user=bob}]");
    secondTab.presence().leave("chat.tabs").join();
    changes.expect("left alice");
  }

  @Test
  void aLateNodeLearnsAllMembersAndItsOwnLeaveWithIt() throws Exception {
    WampClient alice = user(a, "alice");
    alice.presence().join("chat.late", Map.of()).join();
    Changes onB = watch(user(b, "carol"), "chat.late");
    onB.expect("joined alice [{}]");

    try (TestNode late = start("d", TestNode.joining("d", a))) {
      WampClient bob = user(late, "bob");
      watch(bob, "chat.late").expect("joined alice [{}]");
      bob.presence().join("chat.late", Map.of()).join();
      onB.expect("joined bob [{}]");
    }

    onB.expect("left bob");
  }

  @Test
  void aSnapshotOfSeveralPagesIsComplete() throws Exception {
    for (int i = 0; i < 40; i++) {
      WampClient guest = (i % 2 == 0 ? a : b).join("open", Authentication.anonymous());
      guest.presence().join("pages", Map.of("text", "x".repeat(16_000))).join();
    }
    WampClient watcher = c.join("open", Authentication.anonymous());
    await().until(() -> get(watcher, "pages").get("count").equals(40L));

    assertThat(get(watcher, "pages").get("next")).isNotNull();
    assertThat(watcher.presence().watch("pages", new Changes()).join().users()).hasSize(40);
    assertThat(HttpGet.of("http://" + address(b, "admin-http") + "/metrics").body())
        .contains("starling_presence_members{realm=\"open\"} 20");
  }

  @Test
  void aRefusedJoinIsTracedAsOneCall() {
    WampClient mallory = user(a, "mallory");
    List<Map<?, ?>> lines = new CopyOnWriteArrayList<>();
    AtomicBoolean isRunning = new AtomicBoolean();
    var trace =
        a.administrator()
            .call(
                CallRequest.to("starling.trace")
                    .withKwargs(Map.of("uri", "starling.presence.*", "user", "mallory"))
                    .withProgress(
                        part -> {
                          part.args().forEach(line -> lines.add((Map<?, ?>) line));
                          isRunning.set(true);
                        }));
    await().untilTrue(isRunning);

    assertThat(TestNode.outcome(mallory, "starling.presence.join", "chat.traced"))
        .startsWith("wamp.error.not_authorized");

    await().until(() -> lines.stream().anyMatch(line -> "ERROR".equals(line.get("type"))));
    trace.cancel(true);
    assertThat(lines).allMatch(line -> "starling.presence.join".equals(line.get("uri")));
  }

  @Test
  void aWideWampGrantRevealsNothing() throws Exception {
    WampClient mallory = user(a, "mallory");
    List<String> overheard = new CopyOnWriteArrayList<>();
    mallory
        .subscribe(
            SubscribeRequest.to("").withMatch(MatchPolicy.PREFIX),
            event -> overheard.add(event.topic()))
        .join();
    WampClient alice = user(a, "alice");
    Changes changes = watch(alice, "chat.private");
    alice.presence().join("chat.private", Map.of()).join();
    changes.expect("joined alice [{}]");

    assertThat(TestNode.outcome(mallory, "starling.presence.join", "chat.private"))
        .isEqualTo(
            "wamp.error.not_authorized"
                + " [the session needs the permission starling.presence.join on chat.private]");
    assertThat(TestNode.outcome(mallory, "starling.presence.get", "chat.private"))
        .startsWith("wamp.error.not_authorized");
    assertThatThrownBy(
            () -> mallory.subscribe("starling.presence.room.chat.private", _ -> {}).join())
        .hasMessageContaining("not_authorized");
    user(a, "mallory").publish("marker");
    await().until(() -> overheard.contains("marker"));
    assertThat(overheard).noneMatch(topic -> topic.startsWith("starling.presence"));
    assertThat(get(a.join("open", Authentication.anonymous()), "chat.private").get("count"))
        .isEqualTo(0L);
  }

  @Test
  void aDenialRemovesTheMemberAndEndsTheWatch() throws Exception {
    WampClient bob = user(b, "bob");
    bob.presence().join("chat.denied", Map.of()).join();
    Changes ofBob = watch(bob, "chat.denied");
    Changes ofCarol = watch(user(c, "carol"), "chat.denied");
    ofBob.expect("joined bob [{}]");
    ofCarol.expect("joined bob [{}]");

    deny("shop", "bob", "chat.denied", "starling.presence.join", "starling.presence.watch");

    ofCarol.expect("left bob");
    await().until(() -> ofBob.queue.contains("ended"));
  }

  @Test
  void aDynamicAuthorizerDecidesByRoom() throws Exception {
    Set<String> allowed = ConcurrentHashMap.newKeySet();
    allowed.addAll(Set.of("presence.join doc.1", "presence.watch doc.1"));
    a.join("open", Authentication.anonymous())
        .register(
            "app.authorize", it -> allowed.contains(it.args().get(2) + " " + it.args().get(1)))
        .join();
    WampClient alice = a.join("dynamic", Authentication.wampCra("alice", "secret"));

    Changes changes = watch(alice, "doc.1");
    alice.presence().join("doc.1", Map.of()).join();
    changes.expect("joined alice [{}]");
    assertThat(TestNode.outcome(alice, "starling.presence.join", "doc.2"))
        .startsWith("wamp.error.not_authorized");

    allowed.remove("presence.join doc.1");
    deny("dynamic", "alice", "unrelated", "wamp.call");
    changes.expect("left alice");
  }

  @Test
  void aRemovedMemberLeavesAndGetsNoLaterEventOnAnyNode() throws Exception {
    AtomicBoolean isMember = new AtomicBoolean(true);
    WampClient backend = a.join("chat", Authentication.wampCra("backend", "secret"));
    backend
        .register(
            "app.authorize",
            it ->
                Map.of("cache", true, "allow", isMember.get() || !it.args().get(1).equals("room")))
        .join();
    List<BlockingQueue<String>> inboxes = new ArrayList<>();
    for (TestNode node : List.of(a, b, c)) {
      WampClient alice = node.join("chat", Authentication.wampCra("alice", "secret"));
      await()
          .until(
              () -> TestNode.outcome(alice, "starling.presence.join", "room").startsWith("done"));
      assertThat(TestNode.outcome(alice, "starling.session.reauthorize"))
          .contains("not_authorized");
      BlockingQueue<String> inbox = new LinkedBlockingQueue<>();
      for (String topic : List.of("lobby", "room")) {
        alice.subscribe(topic, event -> inbox.add(String.valueOf(event.value()))).join();
      }
      inboxes.add(inbox);
    }
    await()
        .until(
            () -> {
              backend.publish("room", "before").join();
              return inboxes.stream().noneMatch(BlockingQueue::isEmpty);
            });
    assertThat(get(backend, "room").toString()).contains("alice");

    isMember.set(false);
    CallRequest removal =
        CallRequest.to("starling.session.reauthorize")
            .withKwargs(Map.of("authid", "alice", "uri", "room"));
    assertThat(backend.call(removal).join().value()).isEqualTo(Map.of("unconfirmed", List.of()));
    backend.publish("room", "after").join();
    backend.publish("lobby", "end").join();

    await().until(() -> inboxes.stream().allMatch(it -> it.contains("end")));
    assertThat(inboxes).noneMatch(it -> it.contains("after"));
    await().until(() -> !get(backend, "room").toString().contains("alice"));
  }

  @Test
  void badArgumentsAreRefusedAndKeepTheEarlierState() throws Exception {
    WampClient alice = user(a, "alice");
    Changes changes = watch(alice, "chat.bad");
    alice.presence().join("chat.bad", Map.of("n", 1)).join();
    changes.expect("joined alice [{n=1}]");
    String join = "starling.presence.join";

    assertThat(
            List.of(
                TestNode.outcome(alice, join),
                TestNode.outcome(alice, join, 7),
                TestNode.outcome(alice, join, "chat.bad", "online"),
                TestNode.outcome(alice, join, "chat.bad", Map.of(), "extra"),
                TestNode.outcome(alice, join, "chat.bad", Map.of("n", "x".repeat(17_000))),
                TestNode.outcome(alice, join, "chat.bad", Map.of("n", "x".repeat(1_000_000))),
                TestNode.outcome(alice, "starling.presence.get", "chat.bad", 7)))
        .allMatch(outcome -> outcome.startsWith("wamp.error.invalid_argument"));
    assertThat(List.of("", "chat..x", "chat. x", "starling.x", "chat." + "x".repeat(508)))
        .allMatch(
            topic -> TestNode.outcome(alice, join, topic).startsWith("wamp.error.invalid_uri"));
    assertThat(get(alice, "chat.bad").toString()).contains("state={n=1}");
  }

  @Test
  void aLimitIsNamedInTheError() {
    WampClient alice = user(a, "alice");
    for (int room = 0; room < 100; room++) {
      alice.presence().join("chat.many." + room, Map.of()).join();
    }

    assertThat(TestNode.outcome(alice, "starling.presence.join", "chat.many.100"))
        .startsWith("starling.error.limit_exceeded")
        .contains("presence.rooms-per-session");
  }

  @Test
  @QuickTier
  void aResumedSessionStaysAMemberAndMissesNothing() throws Exception {
    try (Relay network = Relay.ofBytes(port(a, "http"));
        WampClient alice = connect(network, ClientConfig.Builder::resumable)) {
      alice.presence().join("chat.resumed", Map.of()).join();
      Changes ofAlice = watch(alice, "chat.resumed");
      WampClient bob = user(b, "bob");
      Changes ofBob = watch(bob, "chat.resumed");
      ofAlice.expect("joined alice [{}]");
      ofBob.expect("joined alice [{}]");

      network.cut();
      bob.presence().join("chat.resumed", Map.of()).join();
      ofBob.expect("joined bob [{}]");
      network.mend();

      ofAlice.expect("joined bob [{}]");
      alice.presence().join("chat.resumed", Map.of("back", true)).join();
      ofBob.expect("updated alice [{back=true}]");
    }
  }

  /** ably/ably-dotnet#329, phoenixframework/phoenix#2255, supabase/supabase#41175 */
  @Test
  void aNewSessionJoinsAgainAndReportsOnlyDifferences() throws Exception {
    WampClient bob = user(b, "bob");
    WampClient carol = user(c, "carol");
    bob.presence().join("chat.again", Map.of()).join();
    carol.presence().join("chat.again", Map.of()).join();
    try (Relay network = Relay.ofBytes(port(a, "http"));
        WampClient alice = connect(network, config -> config)) {
      Changes changes = new Changes();
      PresenceWatch watch = alice.presence().watch("chat.again", changes).join();
      await().until(() -> changes.queue.size() == 2);
      changes.queue.clear();

      network.cut();
      await().until(() -> !watch.isSynced());
      assertThat(watch.users()).containsOnlyKeys("bob", "carol");
      assertThatThrownBy(() -> alice.presence().join("chat.again", Map.of("set", "offline")).join())
          .hasMessageContaining("no session");
      bob.close();
      network.mend();

      await().until(() -> changes.queue.size() == 2 && watch.isSynced());
      assertThat(changes.queue)
          .containsExactlyInAnyOrder("left bob", "joined alice [{set=offline}]");
    }
  }

  @Test
  void anMqttClientIsAMemberWhileItIsConnected() throws Exception {
    Changes changes = watch(user(c, "carol"), "chat.plant");
    try (Socket device = new Socket(InetAddress.getLoopbackAddress(), port(a, "mqtt"))) {
      // MQTT 5. Both the session and its delayed will outlive the connection by an hour.
      byte[] header = {5, (byte) 0x86, 0, 0, 5, 0x11, 0, 0, 0x0E, 0x10};
      byte[] willDelay = {5, 0x18, 0, 0, 0x0E, 0x10};
      byte[] connack =
          exchange(device, 0x10, "MQTT", header, "lamp-1", willDelay, "wills", "gone", "bob");
      assertThat(connack[1]).isZero();

      assertThat(publish(device, "chat/plant", "{\"on\":true}")).isZero();
      changes.expect("joined bob [lamp-1{on=true}]");
      assertThat(publish(device, "chat/plant", "")).isZero();
      changes.expect("left bob");

      assertThat(publish(device, "other", "{}")).as("not authorized").isEqualTo(0x87);
      assertThat(publish(device, "chat/plant", "online")).as("payload invalid").isEqualTo(0x83);
      assertThat(publish(device, "", "{}")).as("topic invalid").isEqualTo(0x90);
      assertThat(publish(device, "chat/plant", "{}")).isZero();
      changes.expect("joined bob [lamp-1{}]");
    }
    changes.expect("left bob");
  }

  /** Publishes with QoS 1, and returns the reason code. */
  private static int publish(Socket device, String room, String state) throws IOException {
    byte[] idAndProperties = {0, 1, 0};
    byte[] puback =
        exchange(device, 0x32, "$presence/" + room, idAndProperties, state.getBytes(UTF_8));
    return puback.length > 2 ? puback[2] & 0xFF : 0;
  }

  /**
   * Sends a packet of strings and bytes, and returns the reply's body. Both are below 128 bytes.
   */
  private static byte[] exchange(Socket device, int type, Object... fields) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (Object field : fields) {
      if (field instanceof String text) {
        new DataOutputStream(body).writeUTF(text);
      } else {
        body.write((byte[]) field);
      }
    }
    device.getOutputStream().write(new byte[] {(byte) type, (byte) body.size()});
    body.writeTo(device.getOutputStream());
    return device.getInputStream().readNBytes(device.getInputStream().readNBytes(2)[1]);
  }

  private static TestNode start(String name, String[] cluster) throws IOException {
    Stream<String> mqtt = Stream.of("listeners.mqtt.bind=127.0.0.1:0", "listeners.mqtt.realm=shop");
    return TestNode.start(
        Files.createDirectory(directory.resolve(name)),
        REALMS,
        Stream.concat(Stream.of(cluster), name.equals("a") ? mqtt : Stream.empty())
            .toArray(String[]::new));
  }

  private static WampClient user(TestNode node, String name) {
    return node.join("shop", Authentication.wampCra(name, "secret"));
  }

  private static WampClient connect(Relay network, UnaryOperator<ClientConfig.Builder> options) {
    ClientConfig.Builder config =
        ClientConfig.builder("ws://127.0.0.1:" + network.port() + "/ws", "shop")
            .authentication(Authentication.wampCra("alice", "secret"))
            .reconnect(
                new ReconnectPolicy(
                    Duration.ofMillis(50), Duration.ofMillis(200), Integer.MAX_VALUE));
    return WampClient.connect(options.apply(config).build()).join();
  }

  private static Changes watch(WampClient client, String room) {
    Changes changes = new Changes();
    client.presence().watch(room, changes).join();
    return changes;
  }

  private static Map<?, ?> get(WampClient client, String room) {
    return (Map<?, ?>) client.call("starling.presence.get", room).join().value();
  }

  private static void deny(String realm, String user, String uri, String... permissions) {
    Map<String, Object> denial =
        Map.of(
            "permissions",
            List.of(permissions),
            "roles",
            List.of(user),
            "uri",
            uri,
            "effect",
            "deny");
    a.administrator().call("starling.grant.create", realm, denial).join();
  }

  private static String address(TestNode node, String listener) {
    return node.node().listeners().get(listener).getFirst();
  }

  private static int port(TestNode node, String listener) {
    return Integer.parseInt(address(node, listener).replaceAll(".*:", ""));
  }

  private static ConditionFactory await() {
    return Awaitility.await().atMost(Duration.ofMinutes(2));
  }
}
