package io.starling.node.config;

import io.starling.settings.ConfigException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The kind of host that a node runs on, which selects its defaults. */
enum HostEnvironment {
  /** A developer's machine: loopback listeners and an open realm. */
  DEVELOPMENT,
  /** A server: loopback listeners and no realm. */
  SERVER,
  /** A container: listeners on all interfaces, and a realm with one user and a password. */
  CONTAINER;

  /** Set by the container image. */
  static final String VARIABLE = "STARLING_PROFILE";

  private static final String IN_CONTAINER = "container";

  /**
   * Detects the kind of host from the environment, and from whether there is a configuration file.
   *
   * @throws ConfigException if the variable has an unknown value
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

  /** Returns the listeners' default bind address. */
  String host() {
    return this == CONTAINER ? "0.0.0.0" : "127.0.0.1";
  }

  /** Returns this host's additional defaults as YAML, or null. */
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
