package io.starling.cluster.port;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a node discovers and authenticates the other nodes.
 *
 * @param name null for a standalone node, which sets nothing else in this section
 * @param secret the shared secret: one line, or two during a rotation, which match a node that has
 *     either; null only with {@code tls}
 * @param tls null for self-signed certificates
 * @param join {@code HOST[:PORT]}, or the name of an SRV record, which begins with {@code _}
 * @param advertise {@code HOST[:PORT]}, or null
 * @param zone the failure domain that the node runs in, or null
 * @param compression whether calls and events for other zones are compressed
 * @param waitForOthers how long a starting node waits without progress
 * @param acknowledge how many nodes store a change before it is acknowledged, this one included
 * @param limits the limits of links
 */
public record ClusterSettings(
    @Key(
            unset = "the node runs without a cluster",
            doc = "The cluster's name. Nodes of other clusters are refused.")
        @Nullable String name,
    @Key(
            unset = "none; `tls` is then required",
            doc =
                "Secret shared by all nodes, at least 16 characters long. To rotate it,"
                    + " write two lines, with the new secret first.")
        @Nullable Secret secret,
    @Key(
            unset = "the nodes make certificates themselves",
            doc = "Certificates with which nodes authenticate each other.")
        @Nullable Tls tls,
    @Key(
            fallback = "[]",
            doc =
                "Addresses of other nodes. Each is `HOST[:PORT]`, which stands for all of"
                    + " the host's addresses, or an SRV record that starts with `_`. The list"
                    + " can include this node.")
        List<String> join,
    @Key(
            unset = "the address that its connections come from",
            doc = "Address at which other nodes reach this one, as `HOST[:PORT]`.")
        @Nullable String advertise,
    @Key(
            unset = "none",
            doc =
                "The node's availability zone or rack. Replicas of durable events go to other"
                    + " zones, and shared registrations can prefer callees in the same zone.")
        @Nullable String zone,
    @Key(
            fallback = "false",
            doc = "Compresses the calls and events that this node sends to nodes in other zones.")
        boolean compression,
    @Key(
            name = "wait",
            fallback = "10s",
            min = "1ms",
            max = "1h",
            doc =
                "How long a starting node waits for a response from other nodes before it"
                    + " accepts clients.")
        Duration waitForOthers,
    @Key(
            fallback = "2",
            min = "1",
            max = "128",
            doc =
                "Number of nodes that must write an administrative change to disk before"
                    + " it is acknowledged. If fewer confirm it within 5 s, the response says"
                    + " so.")
        int acknowledge,
    @Key(name = "link", doc = "The links to other nodes.") Limits limits) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");
  private static final Pattern PLACE =
      Pattern.compile("(?:\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9][A-Za-z0-9._-]*)(?::[0-9]{1,5})?");
  private static final Pattern SERVICE = Pattern.compile("_[A-Za-z0-9._-]+");
  private static final int SECRET_MIN = 16;
  private static final int SECRETS_MAX = 2;

  /** Throws a {@link ConfigException} for invalid settings. */
  public ClusterSettings {
    join = List.copyOf(join);
    if (name == null
        && (secret != null
            || tls != null
            || !join.isEmpty()
            || advertise != null
            || zone != null)) {
      throw ConfigException.of("name", "missing; set the same name on all nodes of the cluster");
    }
    if (name != null && !NAME.matcher(name).matches()) {
      throw ConfigException.of(
          "name", "'" + name + "' is not allowed; allowed: 1 to 64 letters, digits and . _ -");
    }
    if (zone != null && !NAME.matcher(zone).matches()) {
      throw ConfigException.of(
          "zone", "'" + zone + "' is not allowed; allowed: 1 to 64 letters, digits and . _ -");
    }
    if (compression && zone == null) {
      throw ConfigException.of(
          "compression",
          "applies only to links between zones, but this node has no zone; set cluster.zone on each"
              + " node");
    }
    if (name != null && secret == null && tls == null) {
      throw ConfigException.of(
          "secret", "missing; a cluster needs either a shared secret or certificates in tls");
    }
    if (secret != null && lines(secret).isEmpty()) {
      throw ConfigException.of("secret", "is empty; omit it if the nodes use only tls");
    }
    checkSecrets(secret == null ? List.of() : lines(secret));
    for (int i = 0; i < join.size(); i++) {
      if (!SERVICE.matcher(join.get(i)).matches()) {
        checkPlace("join[" + i + "]", join.get(i));
      }
    }
    if (advertise != null) {
      checkPlace("advertise", advertise);
    }
  }

  /** Returns whether an entry of {@code join} is the name of an SRV record. */
  public static boolean isService(String entry) {
    return entry.startsWith("_");
  }

  /** Returns the secrets, the preferred one first. */
  public List<byte[]> secrets() {
    return secret == null
        ? List.of()
        : lines(secret).stream().map(line -> line.getBytes(UTF_8)).toList();
  }

  private static List<String> lines(Secret secret) {
    return secret.reveal().lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }

  private static void checkSecrets(List<String> secrets) {
    if (secrets.size() > SECRETS_MAX) {
      throw ConfigException.of(
          "secret",
          "has " + secrets.size() + " lines; write one secret, or two while you rotate it");
    }
    if (secrets.stream().anyMatch(line -> line.getBytes(UTF_8).length < SECRET_MIN)) {
      throw ConfigException.of(
          "secret",
          "is too short; it needs at least "
              + SECRET_MIN
              + " characters. Generate one with: openssl rand -hex 32");
    }
  }

  private static void checkPlace(String key, String place) {
    if (!isPlace(place)) {
      throw ConfigException.of(
          key,
          "'" + place + "' is not HOST[:PORT]; write it like node-1.example.com or [::1]:18086");
    }
  }

  private static boolean isPlace(String text) {
    try {
      return PLACE.matcher(text).matches() && Endpoint.parse(text).port() > 0;
    } catch (IllegalArgumentException wrongPort) {
      return false;
    }
  }

  /**
   * The certificates of a cluster. Any holder of a certificate from the CA can join, so use a
   * dedicated CA, or also set a secret. The files are reloaded when they change.
   *
   * @param certificate a PEM file with the node's certificate chain
   * @param key a PEM file with its private key in PKCS #8
   * @param authority a PEM file with the CA that issues all nodes' certificates
   */
  public record Tls(
      @Key(applies = Applies.TO_FILE_CONTENT, doc = "PEM file with the node's certificate chain.")
          Path certificate,
      @Key(
              applies = Applies.TO_FILE_CONTENT,
              doc = "PEM file with the node's private key (PKCS#8).")
          Path key,
      @Key(
              name = "ca",
              applies = Applies.TO_FILE_CONTENT,
              doc =
                  "PEM file with the certificate authority that issues all nodes' certificates. Any"
                      + " holder of such a certificate can join, unless `secret` is also set.")
          Path authority) {}

  /**
   * The limits of links.
   *
   * @param queueBytes the bytes that each realm can queue on each connection to another node; above
   *     it, events are dropped and calls refused
   * @param silence how long another node can be silent before it gets no new calls; its link ends
   *     after twice that time
   * @param handshakeTimeout the initial timeout for each step of opening a link
   * @param tunnels the maximum number of links that the node relays for others
   * @param ringThreshold the number of links up to which all of them stay connected
   * @param idleTimeout how long the connections of an unused link stay open above that number
   */
  public record Limits(
      @Key(
              name = "queue",
              bytes = true,
              fallback = "16MiB",
              min = "64KiB",
              max = "4GiB",
              doc =
                  "Maximum bytes that one realm can queue on a connection to another node. Above"
                      + " it, the realm's events for that node are dropped and its calls are"
                      + " refused. A response fails its call above four times this size.")
          long queueBytes,
      @Key(
              fallback = "2s",
              min = "100ms",
              max = "10m",
              doc =
                  "How long another node can be silent before it gets no new calls. After twice"
                      + " this time, it is considered lost.")
          Duration silence,
      @Key(
              fallback = "5s",
              min = "10ms",
              max = "10m",
              doc =
                  "Timeout for each step of opening a link. Each time that a known node exceeds it,"
                      + " the timeout for that node doubles, up to eight times this value.")
          Duration handshakeTimeout,
      @Key(
              fallback = "64",
              min = "0",
              max = "100000",
              doc =
                  "Maximum number of links that this node relays between nodes that cannot"
                      + " connect directly.")
          int tunnels,
      @Key(
              fallback = "16",
              min = "2",
              max = "4096",
              doc =
                  "Maximum number of other nodes to which a node stays connected all the time. In a"
                      + " larger cluster, it stays connected to at most 8 neighbors, and connects"
                      + " to the others on demand.")
          int ringThreshold,
      @Key(
              fallback = "30s",
              min = "100ms",
              max = "24h",
              doc =
                  "Time without calls or events after which the connections to another node"
                      + " close. Applies only above `ring-threshold`, and not to neighbors.")
          Duration idleTimeout) {

    public static final Limits DEFAULT = Schema.defaults(Limits.class);
  }
}
