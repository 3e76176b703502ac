package io.starling.distribution.load;

import io.starling.cli.testing.CommandRun;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.simulator.SimulatedProcess;
import io.starling.simulator.Simulation;
import io.starling.store.disk.FileDisk;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A simulated machine with a data directory and a clock, on which a whole {@link Node} runs. */
final class Host {

  private static final String CONFIGURATION =
      """
      node: {name: %s, data-dir: "%s"%s}
      transport: {io: nio, loops: %d}
      listeners:
        raw-tcp: {bind: "127.0.0.1:%d"}
        http: {enabled: false}
        admin-http: {enabled: false}
      %s
      realms:
        - uri: starling.master
          authmethods: [trust]
          users: [{username: root}]
          grants: [{permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}]
          sources: [{usernames: all, authmethod: trust, cidr: 127.0.0.0/8}]
      """;

  private static final String CLUSTER =
      """
        cluster: {bind: "127.0.0.1:%d"}
      cluster: {name: site, secret: simulated-cluster, join: [%s],
        link: {idle-timeout: 5s}}
      """;

  private static final String MQTT = "  mqtt: {type: mqtt, bind: \"127.0.0.1:%d\", realm: shop}\n";

  private static final int FIRST_CLIENT_PORT = 1000;
  private static final int FIRST_CLUSTER_PORT = 2000;
  private static final int FIRST_MQTT_PORT = 3000;

  /** The event loops of consecutive hosts, which differ as they can in a real cluster. */
  private static final List<Integer> LOOPS = List.of(3, 2, 3, 1);

  /** Seeds share few configurations, and parsing one takes longer than starting a node. */
  private static final Map<String, EffectiveConfiguration> PARSED = new HashMap<>();

  private final String name;
  private final int port;
  private final Path data;
  private final Path snapshot;
  private final String clusterSettings;
  private final Map<String, String> nodeSettings = new TreeMap<>();
  private List<String> limits = List.of();
  private String realmEntry = "";
  private EffectiveConfiguration configuration;
  private Node node;
  private SimulatedProcess process;
  private Duration clockSkew = Duration.ZERO;
  private boolean isUp;

  /**
   * Prepares a host with an empty disk.
   *
   * @param number selects the ports; the members of the cluster join number 0
   */
  Host(Path folder, String name, int number, boolean isClustered) throws IOException {
    this(folder, name, number, isClustered ? clusterOf(number, 0) : "");
  }

  /** Prepares a member with an empty disk and an MQTT listener, which joins some numbers. */
  static Host member(Path folder, int number, int... joined) throws IOException {
    return new Host(
        folder,
        "node-" + number,
        number,
        MQTT.formatted(FIRST_MQTT_PORT + number) + clusterOf(number, joined));
  }

  /** Sets a key of the section {@code node} for the next start. */
  Host with(String setting) throws IOException {
    nodeSettings.put(setting.split(":")[0], ", " + setting);
    configuration = parse(clusterSettings);
    return this;
  }

  /** Declares a realm, as a YAML mapping, beside the master realm at all later starts. */
  Host withRealm(String realm) throws IOException {
    realmEntry = "  - " + realm;
    return configure();
  }

  /** Applies settings, as {@code key=value}, at all later starts. */
  Host withLimits(List<String> settings) throws IOException {
    limits = settings;
    return configure();
  }

  /** Uses one event loop at all later starts, for tests that count connections or packets. */
  Host withOneLoop() throws IOException {
    return withLimits(List.of("transport.loops=1"));
  }

  /** Applies the original configuration at the next start, with settings as {@code key=value}. */
  Host configure(String... settings) throws IOException {
    configuration = parse(clusterSettings, settings);
    return this;
  }

  Path data() {
    return data;
  }

  /** Sends SIGTERM, and does not wait. The process exits after its drain. */
  void terminate() {
    SimulatedProcess stopping = process;
    CompletableFuture<?> _ =
        CompletableFuture.runAsync(node::drain, stopping::start)
            .whenCompleteAsync(
                (_, failure) -> {
                  if (failure != null) {
                    Simulation.current().fail(failure);
                  }
                  stopping.kill();
                },
                Simulation.current().newProcess(name + "-supervisor")::start);
  }

  /** Starts the killed node without its cluster settings, and with others as {@code key=value}. */
  void startAlone(String... settings) throws IOException {
    configuration = parse("", settings);
    start();
  }

  private EffectiveConfiguration parse(String cluster, String... settings) throws IOException {
    String text =
        CONFIGURATION.formatted(
                name, data, String.join("", nodeSettings.values()), loops(), port, cluster)
            + realmEntry;
    List<String> all = Stream.concat(limits.stream(), Stream.of(settings)).toList();
    String key = text + all;
    if (!PARSED.containsKey(key)) {
      Path file = Files.writeString(data.resolveSibling(name + ".yaml"), text);
      PARSED.put(
          key, Configurations.load(ConfigurationSources.none().withFile(file).withSettings(all)));
    }
    return PARSED.get(key);
  }

  private static String clusterOf(int number, int... joined) {
    return CLUSTER.formatted(
        FIRST_CLUSTER_PORT + number,
        Arrays.stream(joined)
            .mapToObj(it -> "\"127.0.0.1:" + (FIRST_CLUSTER_PORT + it) + "\"")
            .collect(Collectors.joining(", ")));
  }

  private Host(Path folder, String name, int number, String cluster) throws IOException {
    this.name = name;
    this.port = FIRST_CLIENT_PORT + number;
    this.data = folder.resolve(name);
    this.snapshot = folder.resolve(name + ".snapshot");
    this.clusterSettings = cluster;
    this.configuration = parse(cluster);
    delete(data);
  }

  String url() {
    return "rs://127.0.0.1:" + port;
  }

  int number() {
    return port - FIRST_CLIENT_PORT;
  }

  /** Returns the number of event loops, unless a setting replaces it. */
  int loops() {
    return LOOPS.get(number() % LOOPS.size());
  }

  int mqttPort() {
    return FIRST_MQTT_PORT + number();
  }

  boolean isUp() {
    return isUp && process.isAlive();
  }

  /** Returns how many packets the node has sent and received since its start. */
  long packets() {
    return process.packets();
  }

  /** Starts the node unless it runs, and returns when it serves clients. */
  void start() {
    if (isUp()) {
      return;
    }
    isUp = false;
    forgetOpenDirectories();
    process = Simulation.current().newProcess(name);
    process.skewClock(clockSkew);
    try {
      node =
          CompletableFuture.supplyAsync(
                  () -> Node.start(configuration, "simulated"), process::start)
              .join();
    } catch (CompletionException refused) {
      process.kill();
      throw refused;
    }
    isUp = true;
  }

  /** Starts the node in the calling process, which its caller must kill. */
  void startHere() {
    forgetOpenDirectories();
    node = Node.start(configuration, "simulated");
  }

  /** {@link FileDisk} lists open directories per JVM, so the list outlives a simulated process. */
  private void forgetOpenDirectories() {
    try {
      Field open = FileDisk.class.getDeclaredField("OPEN");
      open.setAccessible(true);
      ((Set<?>) open.get(null)).removeIf(directory -> ((Path) directory).startsWith(data));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  void kill() {
    isUp = false;
    process.kill();
  }

  /** Sends SIGTERM, and waits for the exit. */
  void stop() {
    CompletableFuture.runAsync(node::drain, process::start).join();
    kill();
  }

  void freeze() {
    process.freeze();
  }

  void thaw() {
    process.thaw();
  }

  /** Returns the process of the latest start. */
  SimulatedProcess process() {
    return process;
  }

  Node node() {
    return node;
  }

  /** Returns whether the node is up and not frozen. */
  boolean isRunning() {
    return isUp() && !process.isFrozen();
  }

  void skewClock(Duration skew) {
    clockSkew = skew;
    if (isUp) {
      process.skewClock(skew);
    }
  }

  /** Copies the data directory at one instant, as a volume snapshot does. */
  void takeSnapshot() throws IOException {
    copy(data, snapshot);
  }

  /** Replaces the data directory of a killed node with its snapshot. */
  void restoreSnapshot() throws IOException {
    copy(snapshot, data);
  }

  /** Replaces the data directory of a killed node with a copy of another host's. */
  void copyDiskOf(Host other) throws IOException {
    copy(other.data, data);
  }

  boolean hasInStore(String text) throws IOException {
    Path store = data.resolve("store");
    for (Path file : Files.exists(store) ? files(store) : List.<Path>of()) {
      if (Files.isRegularFile(file)
          && Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
        return true;
      }
    }
    return false;
  }

  Path backup(String filename) {
    return data.resolve("backups").resolve(filename);
  }

  /** Empties the data directory of a killed node. */
  void wipe() throws IOException {
    delete(data);
  }

  /** Empties the data directory of a killed node, and runs {@code starling backup load} on it. */
  void load(Path backupFile, String... options) throws IOException {
    Path file =
        Files.copy(backupFile, data.resolveSibling("backup"), StandardCopyOption.REPLACE_EXISTING);
    wipe();
    loadOver(file, options);
  }

  /** Runs {@code starling backup load} on the data directory of a killed node. */
  void loadOver(Path file, String... options) {
    forgetOpenDirectories();
    Stream<String> line =
        Stream.of("backup", "load", file.toString(), "--data-dir", data.toString());
    CommandRun run =
        CommandRun.of(
            AllCommands.SET, Stream.concat(line, Stream.of(options)).toArray(String[]::new));
    if (run.code() != 0) {
      throw new AssertionError(run.err());
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    delete(to);
    for (Path file : files(from)) {
      Files.copy(file, to.resolve(from.relativize(file)));
    }
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      for (Path file : files(folder).reversed()) {
        Files.delete(file);
      }
    }
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.sorted(Comparator.naturalOrder()).toList();
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
