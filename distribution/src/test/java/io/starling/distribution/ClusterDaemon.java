package io.starling.distribution;

import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.HttpGet;
import io.starling.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One of several packaged daemons that form a cluster on this machine. It has the same ports and
 * data each time that it is started.
 *
 * <p>Threads: one at a time.
 */
final class ClusterDaemon implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private final Path directory;
  private final String name;
  private final Ports ports;
  private final List<String> settings;
  private PackagedCommand process;

  /** Where a node listens. */
  private record Ports(int cluster, int http, int admin) {}

  private ClusterDaemon(Path directory, String name, Ports ports, List<String> settings) {
    this.directory = directory;
    this.name = name;
    this.ports = ports;
    this.settings = settings;
  }

  /**
   * The nodes of a cluster, none of which runs yet.
   *
   * @param settings further ones for all of them, as {@code key=value}
   */
  static List<ClusterDaemon> cluster(Path directory, List<String> names, String... settings)
      throws IOException {
    List<Ports> ports = freePorts(names.size());
    String join =
        ports.stream()
            .map(each -> "127.0.0.1:" + each.cluster)
            .collect(Collectors.joining(", ", "[", "]"));
    List<String> all = new ArrayList<>(List.of(settings));
    all.add("cluster.name=test");
    all.add("cluster.secret=known to all nodes of the test");
    all.add("cluster.join=" + join);
    all.add("listeners.raw-tcp.enabled=false");
    List<ClusterDaemon> nodes = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      nodes.add(new ClusterDaemon(directory, names.get(i), ports.get(i), all));
    }
    return nodes;
  }

  private static List<Ports> freePorts(int count) throws IOException {
    List<Ports> ports = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ports.add(new Ports(FreePorts.next(), FreePorts.next(), FreePorts.next()));
    }
    return ports;
  }

  /** Starts the daemon; {@link #awaitReady()} follows. */
  void start() throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "start",
                "--data-dir",
                "data-" + name,
                "--set",
                "node.name=" + name,
                "--set",
                "listeners.cluster.bind=127.0.0.1:" + ports.cluster,
                "--set",
                "listeners.http.bind=127.0.0.1:" + ports.http,
                "--set",
                "listeners.admin-http.bind=127.0.0.1:" + ports.admin));
    for (String setting : settings) {
      arguments.add("--set");
      arguments.add(setting);
    }
    process = PackagedCommand.start(directory, arguments.toArray(String[]::new));
  }

  /** Waits until clients can connect. */
  void awaitReady() {
    process.awaitListeners();
  }

  String name() {
    return name;
  }

  PackagedCommand process() {
    return process;
  }

  /** Where clients connect. */
  String url() {
    return "ws://127.0.0.1:" + ports.http + "/ws";
  }

  /** What is counted by a metric, whatever its labels. */
  long metric(String metric) throws IOException {
    return HttpGet.of("http://127.0.0.1:" + ports.admin + "/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(metric + " ") || line.startsWith(metric + "{"))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  /** The other nodes as this one sees them, by their names. */
  Map<String, Map<?, ?>> others() throws IOException {
    try (WampClient administrator = administrator()) {
      Map<?, ?> status = (Map<?, ?>) administrator.call("starling.cluster.status").join().value();
      return ((List<?>) status.get("nodes"))
          .stream()
              .map(node -> (Map<?, ?>) node)
              .filter(node -> !Boolean.TRUE.equals(node.get("self")))
              .collect(Collectors.toMap(node -> (String) node.get("name"), node -> node));
    }
  }

  /** Where the node keeps its audit log. */
  Path audit() {
    return directory.resolve("data-" + name).resolve("audit");
  }

  /** Logs in to the node to administer it. */
  WampClient administrator() throws IOException {
    String token =
        Files.readString(directory.resolve("data-" + name).resolve("bootstrap-token")).strip();
    return WampClient.connect(
            ClientConfig.builder(url(), "starling.master")
                .authentication(Authentication.wampCra("bootstrap", token))
                .connectTimeout(PATIENCE)
                .build())
        .join();
  }

  /** What the last process has said, for the message of a failure. */
  String said() {
    return process == null ? "" : name + ":\n" + process.output() + process.errors();
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}
