package io.starling.node.cli;

import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.config.DevelopmentNode;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.host.FirstPassword;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where a node's configuration comes from. */
public final class ConfigurationOptions {
  @Option(
      names = {"-c", "--config"},
      paramLabel = "FILE",
      defaultValue = "${env:STARLING_CONFIG}",
      description =
          "The configuration file. Default: STARLING_CONFIG. Without a file, the node"
              + " runs in development mode.")
  private @Nullable Path file;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Overrides a configuration key, as in listeners.http.bind=127.0.0.1:0.")
  private List<String> settings = List.of();

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description = "Overrides node.data-dir, the node's data directory.")
  private @Nullable String dataDir;

  private List<String> overrides = List.of();

  /** Created by picocli, as a mixin. */
  public ConfigurationOptions() {}

  /** Without a file, the node is in development mode. */
  boolean hasFile() {
    return file != null;
  }

  /** Replaces the settings that take precedence over {@code --set}: {@code key.path=value}. */
  void override(List<String> replacement) {
    overrides = List.copyOf(replacement);
  }

  public EffectiveConfiguration load() {
    return load(null, 0);
  }

  /**
   * Loads the configuration.
   *
   * @param node null unless it is one of several in development mode
   * @param portOffset added to all default ports
   */
  EffectiveConfiguration load(@Nullable DevelopmentNode node, int portOffset) {
    List<String> folder = dataDir == null ? List.of() : List.of("node.data-dir=" + dataDir);
    ConfigurationSources sources =
        ConfigurationSources.none()
            .withFile(file)
            .withEnvironment(System.getenv())
            .withSettings(Stream.of(settings, overrides, folder).flatMap(List::stream).toList())
            .withNode(node)
            .withPortOffset(portOffset);
    EffectiveConfiguration loaded = Configurations.load(sources);
    return loaded.lacksFirstUser()
        ? Configurations.load(sources.withFirstUser(FirstPassword.of(loaded)))
        : loaded;
  }
}
