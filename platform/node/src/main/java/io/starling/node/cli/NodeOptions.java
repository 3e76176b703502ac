package io.starling.node.cli;

import io.starling.node.CertificateCheck;
import io.starling.node.config.DevelopmentNode;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.host.PortBlock;
import io.starling.node.host.UserFolder;
import io.starling.settings.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The options that select a node and its configuration. In development mode, a named node reserves
 * its ports until this object is closed, by which time it has bound them.
 */
final class NodeOptions implements AutoCloseable {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  @Mixin private ConfigurationOptions configuration = new ConfigurationOptions();

  @Option(
      names = "--node",
      paramLabel = "NAME",
      description =
          "Overrides node.name. In development mode, the node also joins a local cluster,"
              + " takes the next free ports, and stores its data in data/NAME.")
  private @Nullable String node;

  @Option(
      names = "--join",
      paramLabel = "HOST[:PORT]",
      description =
          "Overrides cluster.join with the address of another node in the cluster."
              + " Repeatable.")
  private List<String> join = List.of();

  @Option(
      names = "--port",
      paramLabel = "N",
      description =
          "In development mode, the client port to use instead of 18080. The other"
              + " listeners use the next higher ports.")
  private @Nullable Integer port;

  @Option(
      names = "--mqtt",
      description =
          "In development mode, serves MQTT for the realm realm1 on port 1883, and over WebSocket"
              + " at /mqtt.")
  private boolean mqtt;

  private @Nullable PortBlock ports;

  NodeOptions() {}

  /** Returns whether the node is one of several in development mode. */
  boolean isDevelopmentNode() {
    return node != null && !configuration.hasFile();
  }

  /** Returns whether this is development mode without {@code --node}. */
  boolean lacksNode() {
    return node == null && !configuration.hasFile();
  }

  EffectiveConfiguration load() {
    String name = node;
    List<String> overrides = new ArrayList<>();
    if (!join.isEmpty()) {
      overrides.add("cluster.join=" + list(join));
    }
    if (configuration.hasFile()) {
      if (port != null) {
        throw wrong(
            "--port is for development mode; with a configuration file, set"
                + " listeners.http.bind");
      }
      if (mqtt) {
        throw wrong(
            "--mqtt is for development mode; with a configuration file, set listeners.mqtt");
      }
      if (name != null) {
        overrides.add("node.name=" + name);
      }
      configuration.override(overrides);
      return configuration.load();
    }
    if (mqtt) {
      overrides.add("listeners.mqtt.realm=realm1");
      overrides.add("listeners.http.mqtt.realm=realm1");
    }
    configuration.override(overrides);
    DevelopmentNode one = name == null ? null : developmentNode(name);
    return configuration.load(one, portOffset(one));
  }

  private int portOffset(@Nullable DevelopmentNode one) {
    if (port == null) {
      if (one == null) {
        return 0;
      }
      ports = PortBlock.claim(UserFolder.ofThisUser(), join);
      return ports.offset();
    }
    int last = 65_535 - PortBlock.LAST + PortBlock.FIRST;
    if (port < 1 || port > last) {
      throw wrong("--port " + port + ": expected 1 to " + last);
    }
    return port - PortBlock.FIRST;
  }

  /**
   * Reloads the configuration. Returns null without a file, since nothing else can have changed.
   *
   * @throws ConfigException if it is invalid, or names an unusable certificate
   */
  @Nullable EffectiveConfiguration reload() {
    if (!configuration.hasFile()) {
      return null;
    }
    EffectiveConfiguration loaded = configuration.load();
    CertificateCheck.require(loaded);
    return loaded;
  }

  private static String list(List<String> texts) {
    return texts.stream()
        .map(text -> "'" + text.replace("'", "''") + "'")
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private DevelopmentNode developmentNode(String name) {
    if (!NAME.matcher(name).matches()) {
      throw wrong("--node '" + name + "': expected up to 64 letters, digits and . _ @ -");
    }
    return new DevelopmentNode(name, UserFolder.ofThisUser().clusterSecret());
  }

  private ParameterException wrong(String text) {
    return new ParameterException(spec.commandLine(), text);
  }

  @Override
  public void close() {
    if (ports != null) {
      ports.close();
      ports = null;
    }
  }
}
