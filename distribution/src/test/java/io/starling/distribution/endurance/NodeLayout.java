package io.starling.distribution.endurance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** The folder, the ports and the configuration of one node. Both forms of the test use them. */
record NodeLayout(String name, Path data, Map<Listener, Integer> ports) {

  enum Listener {
    HTTP,
    RAW,
    ADMIN,
    CLUSTER,
    LASTING_MQTT,
    SEASONAL_MQTT
  }

  static final int NODES = 3;
  static final int LOOPS = 2;

  /** All lifetimes and sizes that have a key are short enough to be reached many times. */
  private static final String CONFIGURATION =
      """
      node: {name: %s, data-dir: "%s"}
      transport: {loops: %d}
      listeners:
        http: {bind: "127.0.0.1:%d"}
        raw-tcp: {bind: "127.0.0.1:%d"}
        admin-http: {bind: "127.0.0.1:%d"}
        cluster: {bind: "127.0.0.1:%d"}
        mqtt: {bind: "127.0.0.1:%d", realm: %s}
        seasonal-mqtt: {type: mqtt, bind: "127.0.0.1:%d", realm: %s}
      cluster:
        name: endurance
        secret: known-to-all-three-nodes
        join: ["127.0.0.1:%d"]
        acknowledge: 3
        link: {silence: 10s}
      security:
        audit-file-size: 1MiB
        pbkdf-iterations: 5000
        refused-logins-kept: 4
        lockout: {forget: 10s}
      store:
        checkpoint-size: 1MiB
        backups: "%s"
        backup-schedule: {every: 1m, keep: 2}
      limits: {retained-events: 1000}
      mqtt: {sessions: {max-expiry: 10s}}
      realms:
        - uri: starling.master
          authmethods: [trust]
          users: [{username: root}]
          grants: [{permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}]
          sources: [{usernames: all, authmethod: trust, cidr: 127.0.0.0/8}]
      """;

  /** Lays out a cluster whose files are all in one folder. */
  static List<NodeLayout> cluster(Path folder, Callable<Integer> freePort) throws Exception {
    List<NodeLayout> nodes = new ArrayList<>();
    for (int number = 0; number < NODES; number++) {
      Map<Listener, Integer> ports = new EnumMap<>(Listener.class);
      for (Listener listener : Listener.values()) {
        ports.put(listener, freePort.call());
      }
      nodes.add(new NodeLayout("node-" + number, folder.resolve("node-" + number), ports));
    }
    return nodes;
  }

  int port(Listener listener) {
    return ports.get(listener);
  }

  /** The folder that all nodes share for their backups. */
  Path backups() {
    return data.resolveSibling("backups");
  }

  /** Writes the configuration file, and returns its path. */
  Path configure(NodeLayout joined) throws IOException {
    Files.createDirectories(backups());
    return Files.writeString(
        data.resolveSibling(name + ".yaml"),
        CONFIGURATION.formatted(
            name,
            data,
            LOOPS,
            port(Listener.HTTP),
            port(Listener.RAW),
            port(Listener.ADMIN),
            port(Listener.CLUSTER),
            port(Listener.LASTING_MQTT),
            Rounds.LASTING_REALM,
            port(Listener.SEASONAL_MQTT),
            Rounds.SEASONAL_REALM,
            joined.port(Listener.CLUSTER),
            backups()));
  }
}
