import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.testing.PackagedNode;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tenant loads of {@code dev/scripts/strangers}. Each load gets a new node with 192 MiB of heap
 * and default limits, on which one realm's administrator uses all the memory they can. The load
 * passes if the node survives, a client of another realm can log in and call throughout, and the
 * master administrator can read the status.
 *
 * <p>Arguments: the packaged tree, a working directory, and optionally a part of a load's name.
 */
final class Tenants {

  private static final String TENANT = "com.tenant";
  private static final String TOPIC = "com.stored";
  private static final String PASSWORD = "open sesame";
  private static final int TIMEOUT_SECONDS = 30;

  /** How long the honest client continues after a load has been set up. */
  private static final Duration HOLD = Duration.ofSeconds(4);

  private static final String CONFIGURATION =
      """
      node: {data-dir: "%s/data"}
      security: {pbkdf-iterations: 5000}
      listeners:
        http: {bind: ["127.0.0.1:0"]}
        admin-http: {bind: ["127.0.0.1:0"]}
        raw-tcp: {bind: ["127.0.0.1:0"]}
      realms:
        - uri: com.tenant
          users: [{username: eve, password: open sesame}]
          sources: [{usernames: all, authmethod: ticket}, {usernames: all, authmethod: anonymous}]
          grants:
            - {permissions: [wamp.call, wamp.register, wamp.publish, wamp.subscribe], roles: all, uri: "*"}
            - {permissions: [wamp.call], roles: [eve], uri: starling., match: prefix}
          event_history: [{uri: com.stored, durable: true, copies: 1}]
        - uri: com.honest
          users: [{username: ann, password: open sesame}]
          sources: [{usernames: all, authmethod: ticket}]
          grants: [{permissions: [wamp.call, wamp.register, wamp.publish], roles: all, uri: "*"}]
      """;

  private interface Step {
    void run(Tenants node) throws Exception;
  }

  /** A load; {@code restarts} repeats the check after a restart, to detect a crash loop. */
  private record Load(Step step, boolean restarts) {}

  private final Path tree;
  private final Path directory;
  private final List<AutoCloseable> connections = new ArrayList<>();
  private Process process;
  private Map<String, String> listeners;
  private volatile Throwable honestFailure;
  private volatile long slowestMillis;
  private volatile long budgetPeak;

  private Tenants(Path tree, Path directory) {
    this.tree = tree;
    this.directory = directory;
  }

  private static Map<String, Load> loads() {
    Map<String, Load> loads = new LinkedHashMap<>();
    loads.put("tenant: a poison event for consumers", new Load(Tenants::poisonConsumers, true));
    loads.put("tenant: a poison event for a bridge", new Load(Tenants::poisonBridge, true));
    loads.put("tenant: 30 concurrent get_events", new Load(Tenants::historyReads, false));
    loads.put("tenant: 500 followers", new Load(Tenants::followers, false));
    loads.put("tenant: 35 slow consumers", new Load(Tenants::slowConsumers, false));
    loads.put("tenant: invented positions", new Load(Tenants::inventedPositions, false));
    loads.put("tenant: 160,000 deduplication ids", new Load(Tenants::deduplicationIds, false));
    loads.put("tenant: an in-memory history of 1 GiB", new Load(Tenants::hugeHistory, false));
    loads.put("tenant: histories without end", new Load(Tenants::manyHistories, true));
    loads.put("tenant: users with 900 kB of meta", new Load(Tenants::largeUsers, true));
    loads.put("tenant: users with many small values", new Load(Tenants::denseUsers, true));
    loads.put("tenant: grants with huge URIs", new Load(Tenants::largeGrants, true));
    loads.put("tenant: histories with huge URIs", new Load(Tenants::largeHistoryNames, true));
    loads.put("tenant: 70 HTTP traces", new Load(Tenants::traces, false));
    loads.put("tenant: 3 MB of options", new Load(Tenants::largeOptions, false));
    return loads;
  }

  public static void main(String[] arguments) throws Exception {
    boolean passed = true;
    for (Map.Entry<String, Load> load : loads().entrySet()) {
      if (arguments.length < 3 || load.getKey().contains(arguments[2])) {
        Path directory = Files.createTempDirectory(Path.of(arguments[1]), "tenant");
        passed &= new Tenants(Path.of(arguments[0]), directory).run(load.getKey(), load.getValue());
      }
    }
    System.exit(passed ? 0 : 1);
  }

  private boolean run(String name, Load load) throws Exception {
    try {
      start();
      String token = Files.readString(directory.resolve("data/bootstrap-token")).strip();
      Map<String, ?> root =
          Map.of("username", "root", "password", PASSWORD, "groups", List.of("administrators"));
      await(join("starling.master", "bootstrap", token).call("starling.user.add", root));
      withHonestClient(load.step);
      if (load.restarts) {
        stop();
        start();
        withHonestClient(Tenants::registerWorker);
      }
      System.out.printf(
          "%-42s passed; slowest login and call %,d ms, budget up to %d MiB%n",
          name, slowestMillis, budgetPeak >> 20);
      return true;
    } catch (Exception failure) {
      System.out.printf("%-42s FAILED: %s%n", name, failure);
      List<String> log = Files.readAllLines(directory.resolve("log"));
      log.subList(Math.max(0, log.size() - 5), log.size()).forEach(System.out::println);
      return false;
    } finally {
      stop();
    }
  }

  // ---------------------------------------------------------------------------------- the node

  private void start() throws Exception {
    Path configuration = directory.resolve("node.yaml");
    Files.writeString(configuration, CONFIGURATION.formatted(directory));
    String starling = tree.resolve("bin/starling").toString();
    var log = ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile());
    ProcessBuilder builder =
        new ProcessBuilder(starling, "start", "--config", "" + configuration)
            .redirectOutput(log)
            .redirectError(log);
    builder.environment().merge("STARLING_JAVA_OPTS", " -Xmx192m", String::concat);
    PackagedNode node = PackagedNode.start(builder);
    process = node.process();
    listeners = node.awaitListeners();
  }

  private void stop() throws Exception {
    if (process != null) {
      process.destroyForcibly().waitFor();
    }
    for (AutoCloseable connection : connections) {
      connection.close();
    }
    connections.clear();
  }

  private int port(String listener) {
    return Integer.parseInt(listeners.get(listener).split(":")[1]);
  }

  // ------------------------------------------------------------------------- the honest client

  private void withHonestClient(Step step) throws Exception {
    await(join("com.honest", "ann", PASSWORD).register("com.echo", _ -> Payload.of("echo")));
    AtomicBoolean isOver = new AtomicBoolean();
    Thread honest =
        Thread.startVirtualThread(
            () -> {
              try {
                while (!isOver.get()) {
                  actHonestly();
                  Thread.sleep(200);
                }
              } catch (Exception failure) {
                honestFailure = failure;
              }
            });
    try {
      step.run(this);
      honest.join(HOLD);
    } finally {
      isOver.set(true);
      honest.join();
      require(process.isAlive(), "the node has exited");
    }
    require(honestFailure == null, "the honest client failed: " + honestFailure);
  }

  private void actHonestly() throws Exception {
    long begun = System.nanoTime();
    try (WampClient ann = connect("com.honest", "ann", PASSWORD)) {
      await(ann.call("com.echo"));
    }
    slowestMillis = Math.max(slowestMillis, (System.nanoTime() - begun) / 1_000_000);
    try (Socket socket = http("/status", "starling.master", "root", "application/json")) {
      String status = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      require(status.startsWith("HTTP/1.1 200"), status);
      Matcher used = Pattern.compile("\"used_bytes\":\\s*(\\d+)").matcher(status);
      budgetPeak = Math.max(budgetPeak, used.find() ? Long.parseLong(used.group(1)) : 0);
    }
  }

  // --------------------------------------------------------------------------------- the loads

  private void poisonConsumers() throws Exception {
    registerWorker();
    WampClient eve = eve();
    createConsumer(eve, "keyed", Map.of("key", "{{event.args}}"));
    createConsumer(eve, "detailed", Map.of("details_arg", "event"));
    publishPoison(eve);
  }

  private void poisonBridge() throws Exception {
    Map<String, ?> realm =
        Map.of(
            "uri",
            TENANT,
            "remote_uri",
            "com.honest",
            "authid",
            "ann",
            "ticket",
            PASSWORD,
            "topics",
            List.of(Map.of("uri", TOPIC, "direction", "out", "durable", true)));
    String url = "ws://127.0.0.1:" + port("http") + "/ws";
    Map<String, ?> bridge = Map.of("name", "out", "urls", List.of(url), "realms", List.of(realm));
    WampClient root = join("starling.master", "root", PASSWORD);
    await(root.call("starling.bridge.load", bridge));
    awaitBridge(root);
    publishPoison(eve());
  }

  private static void awaitBridge(WampClient root) throws Exception {
    for (int tries = 0; tries < 10 * TIMEOUT_SECONDS; tries++) {
      if (await(root.call("starling.bridge.status")).args().toString().contains("state=open")) {
        return;
      }
      Thread.sleep(100);
    }
    throw new IllegalStateException("the bridge did not open");
  }

  private void historyReads() throws Exception {
    store(eve(), TOPIC, 80);
    for (int i = 0; i < 30; i++) {
      RawSession reader = rawSession();
      reader.send("[32,1,{},\"" + TOPIC + "\"]");
      String subscription = reader.receive().replaceAll(".*,(\\d+)]", "$1");
      reader.send("[48,2,{},\"wamp.subscription.get_events\",[" + subscription + "]]");
    }
  }

  private void followers() throws Exception {
    store(eve(), TOPIC, 80);
    for (int i = 0; i < 500; i++) {
      follow("earliest");
    }
  }

  private void slowConsumers() throws Exception {
    WampClient eve = eve();
    store(eve, TOPIC, 80);
    RawSession worker = rawSession();
    worker.send("[64,1,{},\"com.work\"]");
    for (int i = 0; i < 35; i++) {
      createConsumer(eve, "slow" + i, Map.of("window", 100));
    }
  }

  private void inventedPositions() throws Exception {
    store(eve(), TOPIC, 10);
    ByteBuffer position = ByteBuffer.allocate(9 + 16 * 10_000).put((byte) 1).putLong(0);
    for (long sequence = 1; position.hasRemaining(); sequence++) {
      position.putLong(sequence).putLong(sequence);
    }
    for (int i = 0; i < 30; i++) {
      follow("@" + Base64.getUrlEncoder().withoutPadding().encodeToString(position.array()));
    }
  }

  private void deduplicationIds() throws Exception {
    WampClient eve = eve();
    for (int i = 1; i <= 160_000; i++) {
      Map<String, Object> options =
          i % 2 == 0 ? Map.of("x_id", i) : Map.of("x_id", "bridge:" + i, "x_via", List.of(1));
      PublishRequest event = PublishRequest.to("com." + "x".repeat(1_000) + i);
      event = event.withAttributes(options);
      await(eve.publish(i % 500 == 0 ? event.withAcknowledge() : event));
    }
    eve.close();
  }

  private void hugeHistory() throws Exception {
    WampClient eve = eve();
    await(eve.call("starling.history.set", Map.of("uri", "com.huge", "size", "1GiB")));
    store(eve, "com.huge", 3_000);
  }

  private void manyHistories() throws Exception {
    WampClient eve = eve();
    expectRefusal(
        "limit_exceeded",
        _ -> {
          for (int i = 0; i < 2_000; i++) {
            await(eve.call("starling.history.set", Map.of("uri", "com.h" + i, "durable", true)));
            await(eve.publish(PublishRequest.to("com.h" + i).withAcknowledge()));
          }
        });
  }

  private void largeUsers() throws Exception {
    Map<String, ?> meta = Map.of("note", "x".repeat(900_000));
    fillStore("starling.user.add", i -> Map.of("username", "u" + i, "meta", meta));
  }

  private void denseUsers() throws Exception {
    Map<String, ?> meta = Map.of("lists", Collections.nCopies(50_000, List.of(1_000)));
    fillStore("starling.user.add", i -> Map.of("username", "u" + i, "meta", meta));
  }

  private void largeGrants() throws Exception {
    String uri = "com." + "x".repeat(300_000);
    fillStore(
        "starling.grant.create",
        i -> Map.of("permissions", List.of("wamp.call"), "roles", List.of("eve"), "uri", uri + i));
  }

  private void largeHistoryNames() throws Exception {
    String uri = "com." + "x".repeat(300_000);
    fillStore("starling.history.set", i -> Map.of("uri", uri + i, "events", 1));
  }

  private void fillStore(String procedure, IntFunction<Map<String, ?>> document) throws Exception {
    WampClient eve = eve();
    expectRefusal(
        "limits.store-per-realm",
        _ -> {
          for (int i = 0; i < 1_000; i++) {
            await(eve.call(procedure, document.apply(i)));
          }
        });
  }

  private void traces() throws Exception {
    for (int i = 0; i < 70; i++) {
      Socket trace = http("/trace", TENANT, "eve", "text/event-stream");
      connections.add(trace);
      trace.getInputStream().read();
    }
    try (Socket trace = http("/trace", "starling.master", "root", "text/event-stream")) {
      String status = new String(trace.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
      require(status.endsWith("200"), "the master administrator's trace got " + status);
    }
  }

  private void largeOptions() throws Exception {
    Map<String, ?> limits = Map.of("limits", Map.of("payload_size", "1KiB"));
    await(join("starling.master", "root", PASSWORD).call("starling.realm.update", TENANT, limits));
    PublishRequest event =
        PublishRequest.to(TOPIC).withAttributes(Map.of("x_via", List.of("x".repeat(3_000_000))));
    expectRefusal("payload_size_exceeded", _ -> await(eve().publish(event.withAcknowledge())));
  }

  // --------------------------------------------------------------------------- parts of loads

  /** Registers a worker that never reads, so that this program does not parse what it gets. */
  private void registerWorker() throws IOException {
    rawSession().send("[64,1,{},\"com.work\"]");
  }

  private static void createConsumer(WampClient eve, String name, Map<String, ?> settings)
      throws Exception {
    Map<String, Object> consumer = new LinkedHashMap<>(settings);
    consumer.putAll(
        Map.of("name", name, "topic", TOPIC, "procedure", "com.work", "start", "earliest"));
    await(eve.call("starling.consumer.create", consumer));
  }

  /** Publishes 4 MB of empty objects, which take about 400 MB when they are parsed. */
  private static void publishPoison(WampClient eve) throws Exception {
    List<?> objects = Collections.nCopies(4_000_000, Map.of());
    await(eve.publish(PublishRequest.to(TOPIC).withArgs(objects).withAcknowledge()));
  }

  /** Publishes events of 100 kB. */
  private static void store(WampClient eve, String topic, int events) throws Exception {
    for (int i = 0; i < events; i++) {
      await(eve.publish(PublishRequest.to(topic).withArgs("x".repeat(100_000)).withAcknowledge()));
    }
  }

  /** Subscribes from a position, and never reads the events. */
  private void follow(String position) throws IOException {
    rawSession().send("[32,1,{\"x_after\":\"" + position + "\"},\"" + TOPIC + "\"]");
  }

  private void expectRefusal(String error, Step step) throws Exception {
    try {
      step.run(this);
    } catch (ExecutionException refusal) {
      require(refusal.getMessage().contains(error), refusal.getMessage());
      return;
    }
    throw new IllegalStateException("expected the error " + error);
  }

  // ------------------------------------------------------------------------------- connections

  private WampClient eve() throws Exception {
    return join(TENANT, "eve", PASSWORD);
  }

  /** Opens a session that stays open until the node stops. */
  private WampClient join(String realm, String user, String password) throws Exception {
    WampClient client = connect(realm, user, password);
    connections.add(client);
    return client;
  }

  private WampClient connect(String realm, String user, String password) throws Exception {
    return await(
        WampClient.connect(
            ClientConfig.builder("ws://127.0.0.1:" + port("http") + "/ws", realm)
                .serializers(SerializerFormat.MSGPACK)
                .authentication(Authentication.ticket(user, password))
                .connectTimeout(Duration.ofSeconds(TIMEOUT_SECONDS))
                .build()));
  }

  private Socket socket(String listener) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(listener));
    socket.setSoTimeout(TIMEOUT_SECONDS * 1_000);
    return socket;
  }

  private RawSession rawSession() throws IOException {
    Socket socket = socket("raw-tcp");
    connections.add(socket);
    return RawSession.anonymous(socket, "com.tenant");
  }

  private Socket http(String path, String realm, String user, String accept) throws IOException {
    byte[] credentials = (user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8);
    String request =
        """
        GET %s HTTP/1.1\r
        Host: 127.0.0.1\r
        Connection: close\r
        Accept: %s\r
        Starling-Realm: %s\r
        Authorization: Basic %s\r
        \r
        """
            .formatted(path, accept, realm, Base64.getEncoder().encodeToString(credentials));
    Socket socket = socket("admin-http");
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  private static <T> T await(CompletableFuture<T> future) throws Exception {
    return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalStateException(otherwise);
    }
  }
}
