package io.starling.events.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.ExitCode;
import io.starling.cli.launch.CommandSet;
import io.starling.cli.testing.CommandRun;
import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.node.Node;
import io.starling.node.cli.InstalledCommands;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A cluster node with durable histories, which can be stopped and started again. */
public final class EventNode implements AutoCloseable {

  private static final String CONFIGURATION =
      """
      node: {name: %s, data-dir: "%s"}
      security: {pbkdf-iterations: 5000, argon-memory: 1MiB}
      listeners:
        http: {bind: "127.0.0.1:0"}
        admin-http: {enabled: false}
        raw-tcp: {enabled: false}
        cluster: {bind: "127.0.0.1:0"}
      cluster: {name: test, secret: 0123456789abcdef}
      realms:
        - uri: shop
          security_enabled: false
          event_history:
            - {uri: com.shop., match: prefix, durable: true}
            - {uri: com.single, durable: true, copies: 1}
            - {uri: com.memory, events: 10}
        - uri: starling.master
          authmethods: [wampcra]
          users: [{username: root, password: secret}, {username: reader, password: secret}]
          grants:
            - {permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}
            - {permissions: [wamp.call], uri: starling.history.read, roles: [reader]}
          sources: [{usernames: all, authmethod: wampcra}]
      """;

  public final Path data;
  public final Path configuration;
  private final Path password;
  private final List<WampClient> clients = new ArrayList<>();
  private CommandSet commands = InstalledCommands.SET;
  private Node node;

  /** Writes the configuration, with more sections of it, and starts nothing. */
  public EventNode(Path folder, String name, String more) throws IOException {
    this.data = folder.resolve(name);
    this.password = Files.writeString(folder.resolve("password"), "secret");
    this.configuration =
        Files.writeString(
            folder.resolve(name + ".yaml"), CONFIGURATION.formatted(name, data) + more);
  }

  /** Replaces the commands that {@link #run} knows. */
  public EventNode with(CommandSet set) {
    commands = set;
    return this;
  }

  /** Starts the node, which joins the given ones. */
  public EventNode start(EventNode... others) {
    List<String> settings =
        Stream.of(others).map(it -> "cluster.join=" + it.address("cluster")).toList();
    ConfigurationSources sources =
        ConfigurationSources.none().withFile(configuration).withSettings(settings);
    node = Node.start(Configurations.load(sources), "test");
    return this;
  }

  private String address(String listener) {
    return node.listeners().get(listener).getFirst();
  }

  public String url() {
    return "ws://" + address("http") + "/ws";
  }

  public WampClient client() {
    if (clients.isEmpty()) {
      clients.add(WampClient.connect(ClientConfig.builder(url(), "shop").build()).join());
    }
    return clients.getFirst();
  }

  /** Returns the publication id. */
  public long publish(PublishRequest event) {
    return client().publish(event.withAcknowledge()).join().orElseThrow();
  }

  public long publish(String topic, Object argument) {
    return publish(PublishRequest.to(topic).withArgs(argument));
  }

  /** Runs a command whose arguments contain no spaces. */
  public CommandRun runAs(String user, String command) {
    List<String> all = new ArrayList<>(List.of(command.split(" ", -1)));
    all.addAll(List.of("--url", url(), "--authid", user, "--secret-file", password.toString()));
    return CommandRun.of(commands, all.toArray(String[]::new));
  }

  public CommandRun run(String command) {
    return runAs("root", command);
  }

  public String done(String command) {
    CommandRun run = run(command);
    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.DONE);
    return run.out();
  }

  /** Returns the arguments of the events that {@code history read} prints. */
  public List<String> read(String arguments) {
    return done("history read shop " + arguments)
        .lines()
        .map(line -> line.substring(line.indexOf('[')).replaceAll("[\\[\\]\"]", ""))
        .toList();
  }

  /** Returns the bytes of all files in a folder of the data directory. */
  public String files(String folder) throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(data.resolve(folder))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        try {
          all.append(Files.readString(file, ISO_8859_1));
        } catch (NoSuchFileException _) {
          // The node has just deleted it.
        }
      }
    }
    return all.toString();
  }

  @Override
  public void close() {
    stop();
  }

  public void stop() {
    clients.forEach(WampClient::close);
    clients.clear();
    if (node != null) {
      node.drain();
      node = null;
    }
  }
}
