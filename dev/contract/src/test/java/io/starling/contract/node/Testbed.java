package io.starling.contract.node;

import io.starling.client.CallRequest;
import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * The node that the traffic rules share, with an administrator and a {@link Bystander}. A rule that
 * fails can leave the node in any state, so the next rule gets a new one.
 */
public final class Testbed implements AutoCloseable {

  /** How long a test waits for something that must happen. */
  public static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("patience", 90));

  /** How long one client may delay another. The default tolerates an overloaded machine. */
  public static final Duration LONGEST_WAIT = Duration.ofSeconds(Long.getLong("longest-wait", 30));

  /** The value of every secret. JSON and URLs escape some of its characters. */
  public static final String SECRET = "kept/in+" + Testbed.SECRET_CORE;

  /** The part of {@link #SECRET} that only Base64 changes. */
  public static final String SECRET_CORE = "7f3a9c1e5b2d";

  public static final String MASTER = "starling.master";
  public static final String PASSWORD = "open sesame";

  /** Limits have their defaults, except that an MQTT queue is as small as a tenant's history. */
  private static final String CONFIGURATION =
      """
      node: {name: NAME, data-dir: data}
      security:
        clock-leeway: 1s
        pbkdf-iterations: 4096
        argon-memory: 1MiB
        argon-iterations: 1
        lockout: {failures-per-user-and-address: 0} # All trials share their user names.
      transport: {loops: 2}
      outbound: {allow: [127.0.0.0/8], proxy: none}
      secrets: {planted: {file: secret, realms: [%1$s]}}
      mqtt: {sessions: {queue-size: 4MiB}}
      listeners:
        http: {bind: "127.0.0.1:0"}
        admin-http: {bind: "127.0.0.1:0"}
        raw-tcp: {bind: "127.0.0.1:0"}
        mqtt: {bind: "127.0.0.1:0", realm: %1$s}
      realms:
        - {uri: %1$s, security_enabled: false}
        - {uri: %2$s, security_enabled: false}
      """
          .formatted(Tenant.REALM, Bystander.REALM);

  private static final String CLUSTER =
      "cluster: {name: tested, secret: {file: secret}, join: [%s]}\n";

  /** Something to run against a new tenant. */
  @FunctionalInterface
  public interface Trial {
    void run(Tenant tenant) throws Exception;
  }

  private final Path directory;
  private final String featureSettings;
  private final int size;
  private final int processors;

  /** The other members of the node's cluster, each with an observer's session. */
  private final Map<NodeProcess, WampClient> peers = new LinkedHashMap<>();

  private NodeProcess node;
  private WampClient root;
  private Bystander bystander;

  /** Starts nothing yet. {@code featureSettings} is appended to the node's configuration. */
  public Testbed(Path directory, String featureSettings) {
    this(directory, featureSettings, 1, 2);
  }

  /**
   * Creates a testbed whose node is one of a cluster's {@code size} members.
   *
   * @param processors the number that each node assumes, whatever the machine has
   */
  public Testbed(Path directory, String featureSettings, int size, int processors) {
    this.processors = processors;
    this.size = size;
    this.directory = directory;
    this.featureSettings = featureSettings;
    Awaitility.setDefaultPollInterval(Duration.ofMillis(20));
    Awaitility.setDefaultTimeout(PATIENCE);
  }

  /** Runs a trial, and checks that the node has survived it and has served the other realm. */
  public void run(Trial trial) throws Exception {
    try {
      if (node == null) {
        start();
      }
      Tenant tenant = new Tenant(this);
      try {
        trial.run(tenant);
        bystander.assertServed();
        tenant.delete();
      } finally {
        tenant.closeConnections();
      }
    } catch (Exception | AssertionError failure) {
      throw explained(failure);
    }
  }

  private AssertionError explained(Throwable failure) {
    try {
      if (node != null) {
        node.cost(); // Fails with the exit code, which explains more than a lost connection.
      }
      String log = node == null ? "" : "\nthe end of the log:\n" + node.endOfLog();
      return new AssertionError(failure + log, failure);
    } catch (AssertionError exit) {
      exit.addSuppressed(failure);
      return exit;
    } finally {
      discardNode();
    }
  }

  private NodeProcess launch(String name, String seed) throws IOException {
    Path home = Files.createTempDirectory(directory, "node");
    Files.writeString(home.resolve("secret"), SECRET);
    String configuration = CONFIGURATION.replace("NAME", name);
    if (size > 1) {
      configuration =
          configuration.replace("listeners:", "listeners:\n  cluster: {bind: \"127.0.0.1:0\"}")
              + CLUSTER.formatted(seed);
    }
    return new NodeProcess(home, configuration + featureSettings, processors);
  }

  private void start() throws IOException {
    node = launch("tested", "");
    root = join(MASTER, "bootstrap", node.read("data/bootstrap-token").strip());
    bystander = new Bystander(node);
    call("realm.delete", List.of(Tenant.REALM), Map.of("force", true));
    Map<String, ?> observer =
        Map.of("username", "observer", "password", PASSWORD, "groups", List.of("observers"));
    call("user.add", List.of(MASTER, observer), Map.of());
    for (int i = 1; i < size; i++) {
      NodeProcess peer = launch("peer" + i, "127.0.0.1:" + node.address("cluster").getPort());
      peers.put(peer, join(peer, MASTER, "observer", PASSWORD));
    }
  }

  void restart() throws InterruptedException {
    bystander.assertServed();
    bystander.close();
    root.close();
    node.stop();
    try {
      node.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    root = join(MASTER, "bootstrap", node.read("data/bootstrap-token").strip());
    bystander = new Bystander(node);
  }

  NodeProcess node() {
    return node;
  }

  List<NodeProcess> nodes() {
    return Stream.concat(Stream.of(node), peers.keySet().stream()).toList();
  }

  Map<?, ?> status(NodeProcess member) {
    return (Map<?, ?>)
        get(peers.getOrDefault(member, root).call("starling.node.status")).args().getFirst();
  }

  WampClient root() {
    return root;
  }

  WampClient join(String realm, String user, String password) {
    return join(node, realm, user, password);
  }

  private static WampClient join(NodeProcess node, String realm, String user, String password) {
    return get(
        WampClient.connect(
            ClientConfig.builder(node.url("rs", "raw-tcp", "").toString(), realm)
                .authentication(Authentication.wampCra(user, password))
                .build()));
  }

  Object call(String procedure, List<?> args, Map<String, ?> keywords) {
    CallRequest request = CallRequest.to("starling." + procedure).withArgs(args);
    List<Object> result = get(root.call(request.withKwargs(keywords))).args();
    return result.isEmpty() ? null : result.getFirst();
  }

  /** Waits for a result, for at most {@link #PATIENCE}. */
  public static <T> T get(CompletableFuture<T> result) {
    return result.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  private void discardNode() {
    peers.values().forEach(WampClient::close);
    peers.keySet().forEach(NodeProcess::close);
    peers.clear();
    if (bystander != null) {
      bystander.close();
      root.close();
      bystander = null;
    }
    if (node != null) {
      node.close();
      node = null;
    }
  }

  @Override
  public void close() {
    discardNode();
    Awaitility.reset();
  }
}
