package io.starling.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.mqtt.persistent.Loss;
import io.starling.mqtt.persistent.SimulatedHost;
import io.starling.mqtt.persistent.replica.SessionRestore;
import io.starling.mqtt.session.MqttService;
import io.starling.mqtt.session.MqttSettings;
import io.starling.mqtt.session.Statistics;
import io.starling.router.GoodbyeNotice;
import io.starling.router.Router;
import io.starling.router.RouterLoop;
import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedStorage;
import io.starling.router.port.AnonymousAuthenticator;
import io.starling.router.port.Authenticator;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.ChannelBindings;
import io.starling.router.port.Counter;
import io.starling.router.port.DisconnectMode;
import io.starling.router.port.DynamicAuthorizer;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.Principal;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmRights;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Services;
import io.starling.router.session.Connection;
import io.starling.security.authorization.Policy;
import io.starling.security.model.Grant;
import io.starling.security.model.Permission;
import io.starling.security.model.Role;
import io.starling.store.disk.SimulatedDisk;
import io.starling.store.log.Journal;
import io.starling.transport.limits.MessageLimits;
import io.starling.transport.limits.ReceiveLimits;
import io.starling.transport.limits.SendLimits;
import io.starling.transport.limits.SilenceLimits;
import io.starling.transport.link.ConnectionInfo;
import io.starling.transport.link.Hops;
import io.starling.transport.link.LinkSettings;
import io.starling.transport.link.ListenerContext;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.link.ReceiveBudget;
import io.starling.transport.link.SendBudget;
import io.starling.transport.link.StreamLink;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A router with two loops and MQTT clients, in one thread and in virtual time. Clients are assigned
 * to the loops in turn. Every user has the password {@code secret}, and URIs that start with {@code
 * denied} are forbidden.
 */
final class TestBroker implements AutoCloseable {

  static final Uri REALM = Uri.of("realm1");
  static final int PACKET_SIZE_MAX = 1 << 20;

  private static final ConnectionInfo ARRIVAL =
      new ConnectionInfo(
          "mqtt", Set.of(), Set.of(), null, false, null, ChannelBindings.NONE, false);

  private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
  private final EmbeddedChannel tasks = new EmbeddedChannel();
  private final List<EmbeddedChannel> channels = new ArrayList<>();
  private final List<NettyLoop> loops = new ArrayList<>();
  private final List<Map<String, Object>> operatorEvents = new ArrayList<>();
  private final Router router;
  private final MqttService service;
  private final TestStore sessions;
  private long elapsed;
  private long rightsVersion;
  private String role = "user";
  private Set<String> bindingGroups = Set.of();
  private Predicate<Uri> isDenied = uri -> uri.text().startsWith("denied");
  private @Nullable DynamicAuthorizer dynamic;
  private @Nullable Policy policy;

  TestBroker() {
    this(Limits.DEFAULT, MqttSettings.DEFAULT);
  }

  TestBroker(Limits limits, MqttSettings settings) {
    this(limits, settings, RemoteRoutes.NONE);
  }

  TestBroker(Limits limits, MqttSettings settings, RemoteRoutes nodes) {
    this(limits, settings, nodes, new SimulatedDisk(new Random(1)), 0);
  }

  private TestBroker(
      Limits limits,
      MqttSettings settings,
      RemoteRoutes nodes,
      SimulatedDisk disk,
      long elapsedNanos) {
    elapsed = elapsedNanos;
    RealmDirectory realms = RealmDirectory.of(List.of(RealmSettings.lenient(REALM)));
    sessions =
        new TestStore(
            "node" + nodes.tag(), settings.sessions(), disk, tasks.eventLoop(), () -> elapsed);
    service = new MqttService(settings, "1.2.3", sessions, this::record);
    Ports ports =
        new Ports(realms, new Logins(), _ -> new Rights(), Services.NONE, nodes, service.outlet());
    router = new Router(limits, ports, Router.Randomness.ofSeed(1), 2, now());
    router.keepHistories(new Incarnations());
    LinkSettings links =
        new LinkSettings(
            allocator,
            MessageLimits.DEFAULT.withSize(PACKET_SIZE_MAX),
            SilenceLimits.DEFAULT,
            LinkSettings.CLOSE_TIMEOUT,
            limits.outboundSoft(),
            new ReceiveBudget(ReceiveLimits.DEFAULT),
            new SendBudget(SendLimits.DEFAULT));
    for (int i = 0; i < router.loops(); i++) {
      RouterLoop core = router.loop(i);
      core.bind(() -> tasks.eventLoop().execute(() -> core.drain(now())));
      loops.add(new NettyLoop(tasks.eventLoop(), core, links, this::now));
    }
    sessions.start(router);
  }

  private void authenticate(Authenticator.Attempt attempt, Consumer<Authenticator.Step> next) {
    String user = attempt.hello().authid();
    if (user == null) {
      new AnonymousAuthenticator().begin(attempt, next);
      return;
    }
    Principal who =
        new Principal(
            user,
            role,
            "password",
            "test",
            Map.of(),
            new Principal.Rights(user, Set.of()),
            null,
            sessions.createdMillis(user));
    next.accept(
        new Authenticator.Challenge(
            "password",
            Map.of(),
            (password, _, then) ->
                then.accept(
                    password.equals("secret")
                        ? new Authenticator.Accept(who)
                        : new Authenticator.Deny(WampUris.AUTHENTICATION_DENIED, null))));
  }

  /** Returns a client that has not sent anything. The level is 3, 4 or 5, or 0x84 for a bridge. */
  TestClient open(int level) {
    EmbeddedChannel channel = newChannel();
    StreamLink.install(nextLoop(), channel, service.realm(REALM), new Entrance());
    return new TestClient(this, channel, level);
  }

  TestClient openWebSocket(int level) {
    EmbeddedChannel channel = newChannel();
    StreamLink.installOnWebSocket(nextLoop(), channel, service.realm(REALM), ARRIVAL, Map.of());
    return new TestClient(this, channel, level);
  }

  private EmbeddedChannel newChannel() {
    channels.add(new EmbeddedChannel());
    return channels.getLast();
  }

  private NettyLoop nextLoop() {
    return loops.get(channels.size() % loops.size());
  }

  /** Returns a connected client with an id of its own. */
  TestClient client(int level, Object... properties) {
    TestClient client = open(level);
    return client.connect(Wire.CLEAN, client.properties(properties), "client" + channels.size());
  }

  /** Returns a 3.1.1 client that has sent CONNECT for a persistent session. */
  TestClient resume(String id) {
    TestClient client = open(4);
    return client.send(client.connectPacket(0, Wire.bytes(), id));
  }

  WampPeer wamp() {
    return new WampPeer(this, router.loop(0), ARRIVAL.origin("test", Map.of()));
  }

  /** Publishes an event like the Kafka bridge. The result is the router's refusal, or null. */
  CompletableFuture<@Nullable Uri> bringIn(String topic, String argument) {
    CompletableFuture<@Nullable Uri> refusal = new CompletableFuture<>();
    var event = new IngressEvent(Uri.of(topic), Payload.of(argument), PublishOptions.DEFAULT);
    router
        .client()
        .publish(
            REALM,
            0,
            List.of(event),
            Duration.ofSeconds(1),
            all -> refusal.complete(all.getFirst()));
    settle();
    return refusal;
  }

  void receive(Connection connection, Message message) {
    router.loop(0).receive(connection, message, now());
    settle();
  }

  void deny(Predicate<Uri> uris) {
    isDenied = uris;
    rightsVersion++;
    router.rightsChanged(REALM);
    settle();
  }

  /** Replaces the grants of all users. Anonymous clients can still do everything. */
  void grant(Grant... grants) {
    policy = new Policy(List.of(), List.of(grants));
    sessions.filterBy(
        (client, topics) ->
            new Rights().allow(client, Action.SUBSCRIBE, topics.uri(), topics.match()));
    deny(isDenied);
  }

  /** Lets a procedure decide on what is otherwise forbidden. */
  void authorizeBy(String procedure) {
    dynamic = new DynamicAuthorizer(Uri.of(procedure), null, Duration.ofSeconds(5));
    deny(isDenied);
  }

  /** Sets the role of all users. */
  void assignRole(String authrole, String... declined) {
    bindingGroups = Set.of(declined);
    role = authrole;
    deny(isDenied);
  }

  /** Deletes the realm on this node, and creates it again. */
  void recreateRealm() {
    sessions.deleteRealm();
    router.closeRealm(REALM, GoodbyeNotice.of(WampUris.CLOSE_REALM, "deleted"));
    settle();
  }

  long socketBufferBytes() {
    return allocator.metric().usedDirectMemory();
  }

  void forgetClosed() {
    channels.forEach(EmbeddedChannel::releaseOutbound);
    channels.removeIf(channel -> !channel.isOpen());
  }

  /** Lets time pass within the work that is running. */
  void spend(Duration time) {
    elapsed += time.toNanos();
  }

  Router router() {
    return router;
  }

  long now() {
    return System.nanoTime() + elapsed;
  }

  void advance(Duration time) {
    elapsed += time.toNanos();
    loops.forEach(loop -> loop.core().advance(now()));
    sessions.execute(_ -> {});
    settle();
  }

  /** Runs an action once the queued work, and the work that it causes, has had some turns. */
  void afterSteps(int steps, Runnable action) {
    tasks.eventLoop().execute(steps == 0 ? action : () -> afterSteps(steps - 1, action));
  }

  /** Runs until no work is left. */
  void settle() {
    do {
      tasks.runPendingTasks();
      channels.forEach(EmbeddedChannel::runPendingTasks);
    } while (tasks.hasPendingTasks());
  }

  void stop() {
    loops.forEach(loop -> loop.core().partFromAll(DisconnectMode.GOODBYE, now()));
    settle();
  }

  long count(Counter counter) {
    return loops.stream().mapToLong(loop -> loop.core().counters().get(counter)).sum();
  }

  /** Returns a broker with the default settings that starts from what is on this one's disk. */
  TestBroker afterPowerCut() {
    SimulatedDisk disk = sessions.cutPower();
    close();
    return new TestBroker(Limits.DEFAULT, MqttSettings.DEFAULT, RemoteRoutes.NONE, disk, elapsed);
  }

  /** Returns a broker that starts from a backup of this one's sessions. */
  TestBroker restoredFrom(List<byte[]> backup) throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new Random(2));
    try (Journal journal = new SimulatedHost(disk, () -> 0).openJournal()) {
      SessionRestore restore =
          new SessionRestore(journal, Map.of(REALM.text(), 0), 1L << 40, sessions.latestMillis());
      for (byte[] chunk : backup) {
        restore.write(chunk);
      }
    }
    close();
    return new TestBroker(Limits.DEFAULT, MqttSettings.DEFAULT, RemoteRoutes.NONE, disk, elapsed);
  }

  List<byte[]> backUp() {
    List<byte[]> chunks = new ArrayList<>();
    sessions.execute(
        store ->
            store.backUp(
                _ -> true,
                backup -> {
                  while (!backup.isFinished()) {
                    chunks.add(backup.next());
                  }
                }));
    settle();
    return chunks;
  }

  private void record(Uri realm, String topic, Map<String, Object> fields) {
    Map<String, Object> event = new HashMap<>(fields);
    event.put("topic", topic);
    operatorEvents.add(event);
  }

  /** Returns the fields of the events for operators so far, each with its {@code topic}. */
  List<Map<String, Object>> operatorEvents() {
    return operatorEvents;
  }

  TestStore store() {
    return sessions;
  }

  long discarded() {
    return sessions.losses().getOrDefault(Loss.DISCONNECTED, 0L);
  }

  int sessions() {
    return loops.stream().mapToInt(loop -> loop.core().sessions()).sum();
  }

  /** Also checks that nothing failed, and that nothing is left behind. */
  @Override
  public void close() {
    stop();
    channels.forEach(EmbeddedChannel::finishAndReleaseAll);
    settle();
    assertThat(count(Counter.INTERNAL_ERRORS)).isZero();
    for (NettyLoop loop : loops) {
      assertThat(loop.counters().get(TransportCounter.INTERNAL_ERRORS)).isZero();
    }
    Statistics statistics = service.realm(REALM).statistics();
    assertThat(statistics.clients().sum()).isZero();
    assertThat(socketBufferBytes()).isZero();
    assertThat(sessions.hasPower() ? sessions.budget().usage() : List.of()).isEmpty();
  }

  /** Stores no events, and gives the router the session store's incarnation of the realm. */
  private final class Incarnations implements HistoryStorage, RetainedStorage {
    @Override
    public int incarnation(Uri realm) {
      return sessions.incarnation(realm.text());
    }

    @Override
    public RetainedStorage retained() {
      return this;
    }

    @Override
    public Collection<Uri> realms() {
      return List.of();
    }

    @Override
    public Consumer<Uri> open(Uri realm, RetainedEvents events, long now) {
      return RetainedStorage.NONE.open(realm, events, now);
    }

    @Override
    public EventHistory open(Uri realm, HistorySettings settings, Stamps stamps) {
      return HistoryStorage.NONE.open(realm, settings, stamps);
    }
  }

  private final class Logins implements Authenticator {
    @Override
    public void begin(Attempt attempt, Consumer<Step> next) {
      authenticate(attempt, next);
    }

    @Override
    public Principal current(Uri realm, Principal principal) {
      return principal.authmethod().equals("password")
          ? principal.withAuthrole(role).withBindingGroups(bindingGroups)
          : principal;
    }
  }

  private final class Rights implements RealmRights {
    @Override
    public long version() {
      return rightsVersion;
    }

    @Override
    public boolean allowEverything() {
      return false;
    }

    @Override
    public boolean allow(Principal.Rights rights, Action action, Uri uri, MatchPolicy match) {
      Policy.Subject user = userOf(rights);
      return user == null ? !isDenied.test(uri) : user.allows(Permission.of(action), uri, match);
    }

    @Override
    public boolean allowSome(Principal.Rights rights, Action action, Uri uri, MatchPolicy match) {
      Policy.Subject user = userOf(rights);
      return user == null
          ? !isDenied.test(uri)
          : user.allowsSome(Permission.of(action), uri, match);
    }

    @Override
    public boolean allowByName(Principal.Rights rights, Action action, Uri uri) {
      return allow(rights, action, uri, MatchPolicy.EXACT);
    }

    private Policy.@Nullable Subject userOf(Principal.Rights rights) {
      return policy == null || rights.shared().equals(Principal.Rights.ANONYMOUS)
          ? null
          : policy.of(Set.of(new Role.OfUser(rights.subject())));
    }

    @Override
    public @Nullable DynamicAuthorizer dynamic() {
      return dynamic;
    }
  }

  private static final class Entrance implements ListenerContext {
    @Override
    public ConnectionInfo arrival(Channel channel) {
      return ARRIVAL;
    }

    @Override
    public ConnectionInfo arrival(Channel channel, Hops hops) {
      return ARRIVAL;
    }

    @Override
    public boolean enter(Channel stream, ConnectionInfo connectionInfo, NettyLoop loop) {
      return true;
    }

    @Override
    public boolean isSuspended() {
      return false;
    }

    @Override
    public boolean isTooMany(Channel channel) {
      return false;
    }
  }
}
