package io.starling.node.testing;

import io.starling.client.ClientConfig;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.testing.TierGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A node on ports that the system chooses, and clients of it. */
public final class TestNode implements AutoCloseable {

  private final List<WampClient> clients = new CopyOnWriteArrayList<>();
  private final Node node;

  private TestNode(Node node) {
    this.node = node;
  }

  /**
   * Starts one.
   *
   * @param realms the configuration, but for the node itself and its listeners
   * @param settings more of it, each as {@code key=value}
   */
  public static TestNode start(Path directory, String realms, String... settings)
      throws IOException {
    TierGuard.requireTier("a whole node");
    Path file = directory.resolve("starling.yaml");
    Files.writeString(
        file,
        """
        node: {data-dir: "%s/data"}
        security: {pbkdf-iterations: 5000, argon-memory: 1MiB}
        listeners:
          http: {bind: "127.0.0.1:0"}
          admin-http: {bind: "127.0.0.1:0"}
          raw-tcp: {bind: "127.0.0.1:0"}
        """
                .formatted(directory)
            + realms);
    ConfigurationSources sources =
        ConfigurationSources.none().withFile(file).withSettings(List.of(settings));
    Node node = Node.start(Configurations.load(sources), "test");
    node.reloadFrom(() -> Configurations.load(sources));
    return new TestNode(node);
  }

  /** Returns the settings of a node that is in a cluster, with more of them. */
  public static String[] clustered(String name, String... more) {
    return Stream.concat(
            Stream.of(
                "node.name=" + name,
                "cluster.name=test",
                "cluster.secret=0123456789abcdef",
                "listeners.cluster.bind=127.0.0.1:0"),
            Stream.of(more))
        .toArray(String[]::new);
  }

  /** Returns the settings of a node that joins the cluster of another one. */
  public static String[] joining(String name, TestNode other) {
    return clustered(name, "cluster.join=" + other.node.listeners().get("cluster").getFirst());
  }

  public Node node() {
    return node;
  }

  /** Opens a session in the master realm with the bootstrap token. */
  public WampClient administrator() {
    String token = Objects.requireNonNull(node.bootstrapToken());
    return join("starling.master", Authentication.wampCra("bootstrap", token));
  }

  public WampClient join(String realm, Authentication authentication) {
    return join(realm, authentication, new LinkedBlockingQueue<>());
  }

  /** Joins; a reason of the end of the session is added to the queue. */
  public WampClient join(String realm, Authentication authentication, BlockingQueue<String> ends) {
    return join(
        realm,
        authentication,
        new SessionListener() {
          @Override
          public void closed(RuntimeException cause) {
            ends.add(String.valueOf(cause.getMessage()));
          }
        });
  }

  public WampClient join(String realm, Authentication authentication, SessionListener listener) {
    WampClient client =
        WampClient.connect(
                ClientConfig.builder(
                        "ws://" + node.listeners().get("http").getFirst() + "/ws", realm)
                    .authentication(authentication)
                    .listener(listener)
                    .build())
            .join();
    clients.add(client);
    return client;
  }

  /** A ticket of a user who may have one. */
  public String ticket(String realm, String user, String password) {
    Object issued =
        join(realm, Authentication.wampCra(user, password))
            .call("starling.ticket.issue")
            .join()
            .args()
            .getFirst();
    return String.valueOf(((Map<?, ?>) issued).get("ticket"));
  }

  /** The error of a login, or {@code welcome}. */
  public String login(String realm, Authentication authentication) {
    return outcome(
        () -> {
          join(realm, authentication);
          return "welcome";
        });
  }

  /** The error of a call, or what it has brought. */
  public static String outcome(WampClient client, String procedure, Object... args) {
    return outcome(() -> "done" + client.call(procedure, args).join().args());
  }

  private static String outcome(Supplier<String> request) {
    try {
      return request.get();
    } catch (CompletionException e) {
      if (e.getCause() instanceof WampException refused) {
        return refused.uri() + " " + refused.args();
      }
      throw e;
    }
  }

  @Override
  public void close() {
    clients.forEach(WampClient::close);
    node.drain();
  }
}
