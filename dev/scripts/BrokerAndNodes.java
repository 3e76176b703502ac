import io.starling.client.WampClient;
import io.starling.testing.PackagedNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** A broker of Kafka and packaged nodes that follow rules, each a process. */
final class BrokerAndNodes {

  /** A node that has just started on a busy machine may need longer than a client waits. */
  private static final int ATTEMPTS = 10;

  private static final String RULES =
      """
      {"id": "trial",
       "subscriptions": [{"match": {"realm": "realm1", "topic": "com.out"},
         "action": {"topic": "out", "key": "{{event.args |> head}}", "value": "{{event.args}}"}}],
       "consumers": [{"topics": ["in"], "start": "earliest",
         "action": {"realm": "realm1", "topic": "com.in"}}]}
      """;

  private final Path work;
  private final String tree;
  private final String brokerClasses;
  private final int brokerPort = freePort();
  private final int controllerPort = freePort();
  private final List<PackagedNode> nodes = new ArrayList<>();
  private Process broker;

  BrokerAndNodes(Path work, String tree, String brokerClasses) {
    this.work = work;
    this.tree = tree;
    this.brokerClasses = brokerClasses;
  }

  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  String brokerAddress() {
    return "127.0.0.1:" + brokerPort;
  }

  static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  void startBroker() throws Exception {
    Path log = Files.createDirectories(work.resolve("broker"));
    Files.writeString(
        log.resolve("meta.properties"),
        "version=1\ncluster.id=c3RhcmxpbmctdHJpYWxzLQ\nnode.id=1\n");
    Files.writeString(
        work.resolve("broker.properties"),
        """
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@127.0.0.1:%1$d
        listeners=PLAINTEXT://127.0.0.1:%2$d,CONTROLLER://127.0.0.1:%1$d
        advertised.listeners=PLAINTEXT://127.0.0.1:%2$d
        controller.listener.names=CONTROLLER
        log.dirs=%3$s
        num.partitions=6
        offsets.topic.replication.factor=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        group.initial.rebalance.delay.ms=0
        """
            .formatted(controllerPort, brokerPort, log.toAbsolutePath()));
    broker =
        start(
            "broker.log",
            List.of(
                java(),
                "-Xmx1g",
                "-cp",
                brokerClasses,
                "kafka.Kafka",
                work.resolve("broker.properties").toString()));
    while (!isOpen()) {
      if (!broker.isAlive()) {
        throw new IllegalStateException(Files.readString(work.resolve("broker.log")));
      }
      Thread.sleep(200);
    }
  }

  private boolean isOpen() {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), brokerPort), 1000);
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  void killBroker() throws InterruptedException {
    broker.destroyForcibly().waitFor();
  }

  private Process start(String log, List<String> command) throws IOException {
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(work.resolve(log).toFile()))
        .start();
  }

  /** Starts some nodes, which are a cluster when there are several. */
  void startNodes(int count) throws Exception {
    Files.writeString(work.resolve("rules.json"), RULES);
    List<Integer> links = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      links.add(freePort());
    }
    for (int i = 0; i < count; i++) {
      String cluster =
          count == 1
              ? ""
              : """
              cluster: {name: trial, secret: only-for-this-trial-0123456789abcdef, join: ["127.0.0.1:%d"]}
              """
                  .formatted(links.getFirst());
      String link = count == 1 ? "" : "  cluster: {bind: [\"127.0.0.1:" + links.get(i) + "\"]}\n";
      Path folder = Files.createDirectories(work.resolve("node" + i));
      Files.writeString(
          folder.resolve("node.yaml"),
          """
          node: {name: node%1$d, data-dir: "%2$s/data"}
          listeners:
            http: {bind: ["127.0.0.1:0"]}
            admin-http: {bind: ["127.0.0.1:0"]}
            raw-tcp: {bind: ["127.0.0.1:0"]}
          %3$srealms:
            - {uri: realm1, security_enabled: false}
          %4$skafka:
            clients: {default: {brokers: ["%5$s"], spool-size: 16GiB}}
            rules: ["%6$s"]
          """
              .formatted(i, folder, link, cluster, brokerAddress(), work.resolve("rules.json")));
      nodes.add(
          PackagedNode.start(
              new ProcessBuilder(
                      tree + "/bin/starling", "start", "--config=" + folder.resolve("node.yaml"))
                  .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                  .redirectError(work.resolve("node" + i + ".log").toFile())));
    }
    nodes.forEach(PackagedNode::awaitListeners);
  }

  WampClient connect(int node) throws Exception {
    String url = "ws://" + nodes.get(node).awaitListeners().get("http") + "/ws";
    for (int attempt = 0; ; attempt++) {
      try {
        return WampClient.connect(url, "realm1").get();
      } catch (ExecutionException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  void killNode(int node) throws InterruptedException {
    nodes.get(node).process().destroyForcibly().waitFor();
  }

  double nodeSeconds() {
    return nodes.getFirst().process().toHandle().info().totalCpuDuration().orElseThrow().toMillis()
        / 1000.0;
  }

  long nodeMegabytes() throws IOException {
    for (String line :
        Files.readAllLines(Path.of("/proc/" + nodes.getFirst().process().pid() + "/status"))) {
      if (line.startsWith("VmRSS:")) {
        return Long.parseLong(line.replaceAll("\\D", "")) / 1024;
      }
    }
    throw new IllegalStateException("no memory of the node");
  }

  void end() {
    nodes.forEach(node -> node.process().destroyForcibly());
    if (broker != null) {
      broker.destroyForcibly();
    }
  }
}
