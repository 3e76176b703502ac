package io.starling.node.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sources of a configuration, lowest precedence first.
 *
 * @param file null for development mode
 * @param environment variables; those with the prefix {@code STARLING__} override keys
 * @param settings the values of {@code --set}: {@code key.path=value}
 * @param node null unless this is one of several nodes in development mode
 * @param portOffset added to all default ports
 * @param strict whether an unknown key of a realm is an error, not a warning
 * @param firstUser the generated user of a container without realms, or null
 */
public record ConfigurationSources(
    @Nullable Path file,
    Map<String, String> environment,
    List<String> settings,
    @Nullable DevelopmentNode node,
    int portOffset,
    boolean strict,
    @Nullable FirstUser firstUser) {

  public ConfigurationSources {
    environment = Map.copyOf(environment);
    settings = List.copyOf(settings);
  }

  /** Returns only the defaults, which means development mode. */
  public static ConfigurationSources none() {
    return new ConfigurationSources(null, Map.of(), List.of(), null, 0, false, null);
  }

  public ConfigurationSources withFile(@Nullable Path file) {
    return new ConfigurationSources(
        file, environment, settings, node, portOffset, strict, firstUser);
  }

  /** Returns these sources with {@code environment}, usually {@code System.getenv()}. */
  public ConfigurationSources withEnvironment(Map<String, String> environment) {
    return new ConfigurationSources(
        file, environment, settings, node, portOffset, strict, firstUser);
  }

  public ConfigurationSources withSettings(List<String> settings) {
    return new ConfigurationSources(
        file, environment, settings, node, portOffset, strict, firstUser);
  }

  /** Returns these sources for one of several nodes in development mode. */
  public ConfigurationSources withNode(@Nullable DevelopmentNode node) {
    return new ConfigurationSources(
        file, environment, settings, node, portOffset, strict, firstUser);
  }

  public ConfigurationSources withPortOffset(int portOffset) {
    return new ConfigurationSources(
        file, environment, settings, node, portOffset, strict, firstUser);
  }

  /** Returns these sources, with unknown realm keys treated as errors. */
  public ConfigurationSources withStrictCheck() {
    return new ConfigurationSources(file, environment, settings, node, portOffset, true, firstUser);
  }

  public ConfigurationSources withFirstUser(FirstUser firstUser) {
    return new ConfigurationSources(
        file, environment, settings, node, portOffset, strict, firstUser);
  }
}
