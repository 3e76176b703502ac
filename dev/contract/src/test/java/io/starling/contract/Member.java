package io.starling.contract;

import io.starling.client.CallRequest;
import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;

/** A whole node with all installed features, and a session of its bootstrap administrator. */
public record Member(String name, Node node, WampClient root) implements AutoCloseable {

  /** The outcome of a call: an error's URI and text, or a value. */
  public record Reply(String error, Object value, Object warnings) {

    boolean isError() {
      return error != null;
    }

    public Object orFail() {
      if (isError()) {
        throw new AssertionError("the call failed: " + error);
      }
      return value;
    }
  }

  public static Member start(Path directory, String name, String yaml, String... settings)
      throws IOException {
    Path file =
        Files.writeString(
            directory.resolve(name + ".yaml"),
            """
            node: {name: %s, data-dir: "%s"}
            security: {pbkdf-iterations: 5000, argon-memory: 1MiB}
            listeners:
              http: {bind: "127.0.0.1:0"}
              admin-http: {bind: "127.0.0.1:0"}
              raw-tcp: {enabled: false}
            """
                    .formatted(name, directory.resolve(name))
                + yaml);
    ConfigurationSources sources =
        ConfigurationSources.none().withFile(file).withSettings(List.of(settings));
    Node node = Node.start(Configurations.load(sources), "test");
    return new Member(
        name, node, join(node, "starling.master", "bootstrap", node.bootstrapToken()));
  }

  static WampClient join(Node node, String realm, String user, String password) {
    String url = "ws://" + node.listeners().get("http").getFirst() + "/ws";
    return WampClient.connect(
            ClientConfig.builder(url, realm)
                .authentication(Authentication.wampCra(user, password))
                .build())
        .join();
  }

  static Reply call(WampClient client, String procedure, List<?> args, Map<String, ?> kwargs) {
    try {
      var result =
          client
              .call(CallRequest.to("starling." + procedure).withArgs(args).withKwargs(kwargs))
              .join();
      return new Reply(
          null,
          result.args().isEmpty() ? null : result.args().getFirst(),
          result.kwargs().get("warnings"));
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof WampException error) {
        return new Reply(error.uri() + " " + error.args(), null, null);
      }
      throw failure;
    }
  }

  public Reply call(String procedure, Object... args) {
    return call(root, procedure, List.of(args), Map.of());
  }

  FeatureContext context() {
    return Probe.NODES.get(name);
  }

  @SuppressWarnings("unchecked") // It is the class of a provider.
  Feature feature(FeatureProvider<?> provider) {
    return context().features().feature((Class<? extends FeatureProvider<?>>) provider.getClass());
  }

  @Override
  public void close() {
    root.close();
    node.drain();
  }
}
