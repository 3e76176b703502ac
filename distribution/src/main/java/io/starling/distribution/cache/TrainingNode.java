package io.starling.distribution.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.host.ReadyFile;
import io.starling.wamp.auth.RandomBytes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A temporary node that serves a few typical clients, so that it loads the classes that real nodes
 * need. An installation runs it as root, so it listens only on loopback, and every client needs a
 * random secret.
 */
final class TrainingNode {

  private static final String USER = "trainer";
  private static final int TIMEOUT_MILLIS = (int) Workspace.TIMEOUT.toMillis();

  private static final String CONFIGURATION =
      """
      listeners:
        http: {bind: '127.0.0.1:0'}
        https: {bind: '127.0.0.1:0', tls: {development-certificate: true}}
        admin-http: {bind: '127.0.0.1:0'}
        raw-tcp: {bind: '127.0.0.1:0'}
        cluster: {bind: '127.0.0.1:0'}
        mqtt: {bind: '127.0.0.1:0', realm: realm1}
      cluster: {name: training, secret: {file: secret}}
      limits: {hello-timeout: 5m, tls-handshake-timeout: 5m}
      realms:
        - uri: realm1
          authmethods: [wampcra, password, oauth2]
          oauth2_issuers: [<issuer>]
          groups: [{name: guests}]
          users: [{username: trainer, password: 'SECRET'}]
          sources:
            - {usernames: [trainer], authmethod: wampcra}
            - {usernames: [trainer], authmethod: password}
            - {usernames: all, authmethod: oauth2}
          grants:
            - permissions: [wamp.call, wamp.register, wamp.publish, wamp.subscribe]
              roles: [trainer, guests]
              resources: [{uri: '', match: prefix}]
          event_history: [{uri: training.durable, durable: true, size: 1MiB}]
      """;

  private static final String COMMANDS =
      """
      version
      --help
      health --ready-file ready.json --timeout 5m
      publish training.durable 1 --acknowledge WEBSOCKET LOGIN
      publish training.news 1 --acknowledge RAW LOGIN
      call wamp.session.count WEBSOCKET LOGIN
      bench rpc --count 100 --lost-after 5m RAW LOGIN
      bench pubsub --count 100 --lost-after 5m --serializer json WEBSOCKET LOGIN
      realm list WEBSOCKET ADMINISTRATOR
      user list starling.master --json WEBSOCKET ADMINISTRATOR
      """;

  private final Workspace workspace;
  private final Workspace.Child node;
  private final String secret;
  private final TrainingIssuer issuer;
  private final Map<String, List<String>> listeners;

  private TrainingNode(
      Workspace workspace,
      Workspace.Child node,
      String secret,
      TrainingIssuer issuer,
      Map<String, List<String>> listeners) {
    this.workspace = workspace;
    this.node = node;
    this.secret = secret;
    this.issuer = issuer;
    this.listeners = listeners;
  }

  /** Starts the node, and waits until it is ready. */
  static TrainingNode start(Workspace workspace, String javaOptions)
      throws IOException, InterruptedException {
    String secret = HexFormat.of().formatHex(RandomBytes.of(16));
    Files.writeString(workspace.file("secret"), secret);
    TrainingIssuer issuer = new TrainingIssuer();
    Files.writeString(
        workspace.file("starling.yaml"),
        CONFIGURATION.replace("SECRET", secret).replace("<issuer>", issuer.settings()));
    Path ready = workspace.file("ready.json");
    Workspace.Child node =
        workspace.start(
            "training node",
            javaOptions,
            "start",
            "--config=starling.yaml",
            "--data-dir=data",
            "--ready-file=" + ready);
    node.awaitFile(ready);
    return new TrainingNode(workspace, node, secret, issuer, ReadyFile.read(ready));
  }

  /** Starts a second node, and waits until it has joined this one. */
  TrainingNode startPeer(String javaOptions) throws IOException, InterruptedException {
    Path ready = workspace.file("peer.json");
    Workspace.Child peer =
        workspace.start(
            "second training node",
            javaOptions,
            "start",
            "--config=starling.yaml",
            "--data-dir=peer",
            "--set=node.name=training-peer",
            "--set=cluster.wait=5m",
            "--set=cluster.join=" + address("cluster"),
            "--ready-file=" + ready);
    peer.awaitFile(ready);
    return new TrainingNode(workspace, peer, secret, issuer, ReadyFile.read(ready));
  }

  /**
   * Serves rounds of logins, calls and events, with a callee and a subscriber on each of {@code
   * nodes}.
   */
  void serveLoad(int rounds, List<TrainingNode> nodes) throws IOException, InterruptedException {
    String secure = "wss://" + address("https") + "/ws";
    List<String> urls = List.of(secure, "ws://" + address("http") + "/ws", secure, rawUrl());
    try (TrainingLoad load = new TrainingLoad(issuer, urls)) {
      load.run(rounds, nodes.stream().map(TrainingNode::rawUrl).toList());
    }
  }

  private String rawUrl() {
    return "rs://" + address("raw-tcp");
  }

  /** Runs the commands in one JVM with these options, then an MQTT device and a metrics scrape. */
  void serveClients(String javaOptions) throws IOException, InterruptedException {
    String commands =
        COMMANDS
            .replace("WEBSOCKET", "--url ws://" + address("http") + "/ws")
            .replace("RAW", "--url " + rawUrl())
            .replace("LOGIN", "--authid " + USER + " --secret-file secret --timeout 5m")
            .replace("ADMINISTRATOR", "--data-dir data --timeout 5m");
    Workspace.Child script = workspace.start("training client", javaOptions, "-");
    try (OutputStream input = script.process().getOutputStream()) {
      input.write(commands.getBytes(UTF_8));
    }
    script.awaitSuccess();
    connectDevice();
    scrapeMetrics();
  }

  /** Stops the node, and waits until its JVM has written the cache. */
  void stop() throws IOException, InterruptedException {
    node.process().destroy();
    node.awaitSuccess();
  }

  private String address(String listener) {
    return Objects.requireNonNull(listeners.get(listener), listener).getFirst();
  }

  /** Sends CONNECT, SUBSCRIBE and PUBLISH in MQTT 3.1.1, with QoS 1. */
  private void connectDevice() throws IOException {
    URI broker = URI.create("mqtt://" + address("mqtt"));
    try (Socket socket = new Socket(broker.getHost(), broker.getPort())) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      byte[] versionFlagsAndKeepAlive = {4, (byte) 0xC2, 0, 0};
      exchange(socket, 0x10, "MQTT", versionFlagsAndKeepAlive, "device", USER, secret);
      exchange(socket, 0x82, new byte[] {0, 1}, "training/#", new byte[] {1});
      exchange(socket, 0x32, "training/news", new byte[] {0, 2}, new byte[] {'1'});
    }
  }

  /** Sends a packet of strings and byte arrays, and reads one. Both are shorter than 128 bytes. */
  private static void exchange(Socket socket, int header, Object... fields) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (Object field : fields) {
      if (field instanceof byte[] bytes) {
        body.writeBytes(bytes);
      } else {
        new DataOutputStream(body).writeUTF(field.toString());
      }
    }
    socket.getOutputStream().write(new byte[] {(byte) header, (byte) body.size()});
    body.writeTo(socket.getOutputStream());
    byte[] head = socket.getInputStream().readNBytes(2);
    if (head.length < 2) {
      throw new IOException("the training node has closed the MQTT connection");
    }
    socket.getInputStream().skipNBytes(head[1]);
  }

  private void scrapeMetrics() throws IOException {
    URI metrics = URI.create("http://" + address("admin-http") + "/metrics");
    URLConnection connection = metrics.toURL().openConnection(Proxy.NO_PROXY);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    try (InputStream body = connection.getInputStream()) {
      body.transferTo(OutputStream.nullOutputStream());
    }
  }
}
