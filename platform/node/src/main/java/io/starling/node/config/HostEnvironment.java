package io.starling.node.config;

import io.starling.settings.ConfigException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Where a node runs, which decides on what it does unless somebody says something else. */
enum HostEnvironment {
  /** The machine of a developer: all on loopback, and a realm that is open. */
  DEVELOPMENT,
  /** A server: all on loopback, and no realm. */
  SERVER,
  /** A container: open to what its network lets in, and a realm for one user with a password. */
  CONTAINER;

  /** The variable that an image sets. */
  static final String VARIABLE = "STARLING_PROFILE";

  private static final String IN_CONTAINER = "container";

  /**
   * Returns where the node runs by its environment, and by whether it has a file.
   *
   * @throws ConfigException when the variable has an unknown value
   */
  static HostEnvironment of(Map<String, String> environment, boolean hasFile) {
    String profile = environment.getOrDefault(VARIABLE, "").strip();
    return switch (profile) {
      case IN_CONTAINER -> CONTAINER;
      case "" -> hasFile ? SERVER : DEVELOPMENT;
      default ->
          throw ConfigException.of(
              VARIABLE,
              "'" + profile + "' is not a profile; allowed: " + IN_CONTAINER + " or nothing");
    };
  }

  /** Returns the address that listeners have by default. */
  String host() {
    return this == CONTAINER ? "0.0.0.0" : "127.0.0.1";
  }

  /** Defaults of single keys, as YAML; null for those that the records have. */
  @Nullable String defaults() {
    return switch (this) {
      case DEVELOPMENT ->
          "realms: [{uri: realm1, security_enabled: false, event_history: [{uri:"
              + " accept.history}]}]";
      case SERVER -> null;
      case CONTAINER -> "log: {format: json, output: stdout}";
    };
  }
}
