package io.starling.node.config;

import io.starling.kit.RealmFormat;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.HomePath;
import io.starling.settings.binding.Bound;
import io.starling.settings.binding.Layers;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Loads configurations: embedded defaults, under the file, under the environment, under {@code
 * --set}.
 *
 * <pre>{@code
 * EffectiveConfiguration effective =
 *     Configurations.load(
 *         ConfigurationSources.none()
 *             .withFile(Path.of("starling.yaml"))
 *             .withEnvironment(System.getenv())
 *             .withSettings(List.of("listeners.http.bind=127.0.0.1:0")));
 * }</pre>
 */
public final class Configurations {
  private static final String ENVIRONMENT_PREFIX = "STARLING__";

  private Configurations() {}

  /**
   * Loads a configuration. Without a file, it uses development mode: loopback listeners and the
   * realm {@code realm1}.
   *
   * @throws ConfigException with one line for each problem
   */
  public static EffectiveConfiguration load(ConfigurationSources sources) {
    Layers layers = new Layers(sources.strict(), RealmFormat::isText);
    Path file = sources.file();
    if (file != null) {
      layers.file(file);
    }
    Map<String, String> environment = new LinkedHashMap<>(sources.environment());
    environment.remove("STARLING_VERSION"); // Usually an image tag, and not a mistyped override.
    return bind(
        layers.environment(ENVIRONMENT_PREFIX, environment).settings(sources.settings()),
        HostEnvironment.of(sources.environment(), file != null),
        sources);
  }

  /**
   * Parses a configuration from a string.
   *
   * @param name the file name for messages
   * @throws ConfigException with all problems
   */
  public static EffectiveConfiguration parse(String name, String yaml) {
    return bind(
        new Layers(false, RealmFormat::isText).document(name, yaml),
        HostEnvironment.SERVER,
        ConfigurationSources.none());
  }

  private static EffectiveConfiguration bind(
      Layers layers, HostEnvironment hostEnvironment, ConfigurationSources sources) {
    EmbeddedDefaults.addTo(layers, hostEnvironment, sources.node(), sources.portOffset());
    SupervisorDefaults.addTo(layers, sources.environment());
    String realmsFile = layers.textAt("security.realms-file");
    if (realmsFile != null) {
      layers.joinItems("realms", "uri", HomePath.of(realmsFile));
    }
    FirstUser firstUser = null;
    if (hostEnvironment == HostEnvironment.CONTAINER
        && realmsFile == null
        && !layers.has("realms")) {
      firstUser = sources.firstUser();
      if (firstUser != null) {
        layers.defaults(firstUser.realm());
      }
    }
    EffectiveConfiguration loaded =
        new EffectiveConfiguration(
            bindKnownVersion(layers.checkRealms("realms")),
            hostEnvironment,
            firstUser,
            sources.environment(),
            sources.file());
    if (sources.strict() && !loaded.unknownInRealms().isEmpty()) {
      throw new ConfigException(loaded.unknownInRealms());
    }
    return loaded;
  }

  /** Reports only the version of a newer file, because its other errors follow from that. */
  private static Bound<Configuration> bindKnownVersion(Layers layers) {
    try {
      return layers.bind(Configuration.class);
    } catch (ConfigException invalid) {
      String version = String.valueOf(layers.textAt("version"));
      for (ConfigProblem problem : invalid.problems()) {
        if (problem.key().equals("version") && version.matches("[2-9]|[1-9]\\d+")) {
          String message = version + " needs a newer Starling; this release reads version 1";
          throw new ConfigException(
              List.of(new ConfigProblem(problem.origin(), "version", message)));
        }
      }
      throw invalid;
    }
  }
}
