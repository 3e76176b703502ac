package io.starling.node.config;

import io.starling.settings.binding.Layers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The defaults that cannot be declared on a record component, because they are entries of maps and
 * lists: the predefined listeners, and values that depend on the host environment.
 */
final class EmbeddedDefaults {
  private static final String CLUSTER = "cluster";

  private static final List<Named> LISTENERS =
      List.of(
          new Named("http", "http", 18080),
          new Named("admin-http", "admin-http", 18081),
          new Named("raw-tcp", "raw-tcp", 18082));

  /**
   * Listeners that exist as soon as one of their keys is written; all of them need a certificate.
   */
  private static final List<Named> ENCRYPTED_LISTENERS =
      List.of(
          new Named("https", "http", 18083),
          new Named("admin-https", "admin-http", 18084),
          new Named("raw-tls", "raw-tcp", 18085));

  /** Exists as soon as one of its keys is written. */
  private static final Named MQTT_LISTENER = new Named("mqtt", "mqtt", 1883);

  private static final Named CLUSTER_LISTENER = new Named(CLUSTER, CLUSTER, 18086);

  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  /** A listener with its default port. */
  private record Named(String name, String type, int port) {

    String at(String host, int portOffset, String more) {
      return String.format(
          Locale.ROOT,
          "%s: {type: %s, bind: \"%s:%d\"%s}",
          name,
          type,
          host,
          port + portOffset,
          more);
    }
  }

  private EmbeddedDefaults() {}

  /**
   * Adds the defaults to {@code layers}, with the lowest precedence.
   *
   * @param node null unless it is one of several in development mode
   * @param offset added to all default ports
   */
  static void addTo(
      Layers layers, HostEnvironment hostEnvironment, @Nullable DevelopmentNode node, int offset) {
    if (node != null) {
      layers.defaults(
          String.format(
              Locale.ROOT,
              "node: {name: %1$s, data-dir: %2$s}, cluster: {name: dev, secret: {file: %3$s}}",
              quoted(node.name()),
              quoted("data/" + node.name()),
              quoted(node.secret())));
    }
    boolean isInCluster = layers.textAt("cluster.name") != null;
    if (isInCluster && layers.textAt("node.name") == null) {
      layers.defaults("node: {name: " + quoted(hostName()) + "}");
    }
    Set<String> written = layers.keysIn("listeners");
    List<String> listeners = new ArrayList<>();
    for (Named listener : LISTENERS) {
      listeners.add(listener.at(hostEnvironment.host(), offset, ""));
    }
    listeners.add("raw-unix: {type: raw-unix}");
    for (Named listener : ENCRYPTED_LISTENERS) {
      if (written.contains(listener.name)) {
        listeners.add(listener.at(hostEnvironment.host(), offset, ", tls: {}"));
      }
    }
    if (written.contains(MQTT_LISTENER.name)) {
      listeners.add(MQTT_LISTENER.at(hostEnvironment.host(), offset, ""));
    }
    if (isInCluster || written.contains(CLUSTER)) {
      listeners.add(
          CLUSTER_LISTENER.at(
              hostEnvironment == HostEnvironment.DEVELOPMENT ? hostEnvironment.host() : "0.0.0.0",
              offset,
              ""));
    }
    layers.defaults("listeners: {" + String.join(", ", listeners) + "}");
    String more = hostEnvironment.defaults();
    if (more != null) {
      layers.defaults(more);
    }
  }

  private static String quoted(Object text) {
    return "'" + text.toString().replace("'", "''") + "'";
  }

  /** Prefers {@code /proc}, because Java also resolves the address, which can take seconds. */
  private static String hostName() {
    try {
      return Files.readString(HOST_NAME).strip();
    } catch (IOException _) {
      try {
        return InetAddress.getLocalHost().getHostName();
      } catch (UnknownHostException _) {
        return "starling";
      }
    }
  }
}
