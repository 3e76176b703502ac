package io.starling.node.config;

import io.starling.cluster.port.ClusterSettings;
import io.starling.kit.http.ClientTls;
import io.starling.kit.http.OutboundSettings;
import io.starling.kit.secret.NamedSecrets;
import io.starling.kit.secret.SecretSettings;
import io.starling.security.document.DocumentException;
import io.starling.security.document.DocumentProblem;
import io.starling.security.document.RealmDocuments;
import io.starling.security.document.SecretPasswords;
import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.Key;
import io.starling.settings.Schema;
import io.starling.transport.SocketSettings;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All settings of a node. The records mirror the file; {@link Configurations} loads them.
 *
 * @param listeners by name: lower-case letters, digits and dashes
 * @param realms with unique URIs
 */
public record Configuration(
    @Key(fallback = "1", min = "1", max = "1", doc = "The version of the file's format.")
        int version,
    @Key(doc = "This node's name and data directory.") NodeSettings node,
    @Key(fallback = "{}", doc = "The listeners that accept connections, by name.")
        Map<String, ListenerSettings> listeners,
    @Key(fallback = "[]", applies = Applies.AT_RELOAD, doc = "The realms that clients can join.")
        List<RealmEntry> realms,
    @Key(doc = "Authentication, tickets and the audit log.") SecuritySettings security,
    @Key(
            fallback = "{}",
            applies = Applies.AT_RELOAD,
            doc = "[Secrets](documents.md#named-secrets) that documents use by name.")
        Map<String, SecretSettings> secrets,
    @Key(doc = "Storage of realms, users and keys.") StorageSettings store,
    @Key(doc = "Clustering with other nodes.") ClusterSettings cluster,
    @Key(doc = "Resource limits for clients.") LimitSettings limits,
    @Key(doc = "Event loops and network I/O.") SocketSettings transport,
    @Key(applies = Applies.AT_RELOAD, doc = "Outbound HTTP requests.") OutboundSettings outbound,
    @Key(applies = Applies.AT_RELOAD, doc = "Log levels and format.") LogSettings log,
    @Key(doc = "Prometheus metrics.") MetricsSettings metrics,
    @Key(inline = true, doc = "Settings of optional features.") FeatureSettings features) {
  private static final String CLUSTER = "cluster";
  private static final int NODE_NAME_MAX = 64;
  private static final Pattern LISTENER_NAME = Pattern.compile("[a-z][a-z0-9]*(?:-[a-z0-9]+)*");

  /** Refuses sections that contradict each other with a {@link ConfigException}. */
  public Configuration {
    listeners = Collections.unmodifiableMap(new LinkedHashMap<>(listeners));
    realms = List.copyOf(realms);
    checkListeners(listeners);
    checkRealms(realms, secrets.keySet());
    checkCluster(node, listeners, cluster);
  }

  /** Returns a copy without the realms, which can be large, for use after they are applied. */
  public Configuration withoutRealms() {
    return new Configuration(
        version, node, listeners, List.of(), security, secrets, store, cluster, limits, transport,
        outbound, log, metrics, features);
  }

  /** Returns this configuration for a node that neither finds nor accepts other nodes. */
  public Configuration withoutCluster() {
    Map<String, ListenerSettings> others = new LinkedHashMap<>(listeners);
    others.remove(CLUSTER, clusterListener());
    ClusterSettings none = Schema.defaults(ClusterSettings.class);
    return new Configuration(
        version, node, others, realms, security, secrets, store, none, limits, transport, outbound,
        log, metrics, features);
  }

  /** Returns the TLS files of all outgoing connections, by their keys. */
  public Map<String, ClientTls> outgoingTls() {
    Map<String, ClientTls> files = new TreeMap<>(features.tlsFiles());
    files.put("outbound.trust", ClientTls.trusting(outbound.trust()));
    files.put("security.oauth2.trust", ClientTls.trusting(security.oauth2().trust()));
    return files;
  }

  private static void checkListeners(Map<String, ListenerSettings> listeners) {
    Map<BindAddress, String> taken = new HashMap<>();
    listeners.forEach(
        (name, listener) -> {
          if (!LISTENER_NAME.matcher(name).matches()) {
            throw ConfigException.of(
                "listeners.\"" + name + "\"",
                "is not a valid listener name; allowed: lower-case letters, digits and dashes");
          }
          if (listener.enabled()) {
            checkFree(name, listener.bind(), taken);
          }
        });
  }

  private static void checkFree(
      String name, List<BindAddress> bind, Map<BindAddress, String> taken) {
    for (int i = 0; i < bind.size(); i++) {
      BindAddress address = bind.get(i);
      boolean chosenLater = address instanceof BindAddress.HostPort(_, int port) && port == 0;
      String other = chosenLater ? null : taken.put(address, name);
      if (other != null) {
        throw ConfigException.of(
            "listeners." + name + ".bind[" + i + "]",
            address + " is already used by the listener " + other);
      }
    }
  }

  private static void checkCluster(
      NodeSettings node, Map<String, ListenerSettings> listeners, ClusterSettings cluster) {
    listeners.forEach(
        (name, listener) -> {
          if (listener.type() == ListenerSettings.Type.CLUSTER && !name.equals(CLUSTER)) {
            throw ConfigException.of(
                "listeners." + name + ".type",
                "the type cluster is allowed only for the listener named " + CLUSTER);
          }
        });
    boolean isOpen = clusterListener(listeners) != null;
    if (isOpen && cluster.name() == null) {
      throw ConfigException.of(
          "listeners." + CLUSTER,
          "accepts only cluster links, but no cluster is configured; set cluster.name"
              + " and cluster.secret");
    }
    if (!isOpen && cluster.name() != null) {
      throw ConfigException.of(
          "cluster.name",
          "a cluster needs the listener named "
              + CLUSTER
              + ", but that listener is switched off or has another type");
    }
    if (isOpen && node.name().length() > NODE_NAME_MAX) {
      throw ConfigException.of(
          "node.name",
          "is too long for a node in a cluster; allowed: up to " + NODE_NAME_MAX + " characters");
    }
  }

  /** Returns the enabled cluster listener; null on a standalone node. */
  public @Nullable ListenerSettings clusterListener() {
    return clusterListener(listeners);
  }

  private static @Nullable ListenerSettings clusterListener(
      Map<String, ListenerSettings> listeners) {
    ListenerSettings found = listeners.get(CLUSTER);
    return found != null && found.enabled() && found.type() == ListenerSettings.Type.CLUSTER
        ? found
        : null;
  }

  private static void checkRealms(List<RealmEntry> realms, Set<String> secrets) {
    Set<String> uris = new HashSet<>();
    for (int i = 0; i < realms.size(); i++) {
      if (!uris.add(realms.get(i).uri())) {
        throw ConfigException.of(
            "realms[" + i + "].uri", realms.get(i).uri() + " is defined twice");
      }
    }
    try {
      read(realms, secrets);
    } catch (DocumentException e) {
      throw faults(e);
    }
  }

  /** Converts errors in the realms' documents to configuration errors. */
  public static ConfigException faults(DocumentException ofRealms) {
    return new ConfigException(ofRealms.problems().stream().map(Configuration::problem).toList());
  }

  /** The warnings and tolerated errors in the realms' documents. */
  record RealmProblems(List<ConfigProblem> warnings, List<ConfigProblem> mistakes) {}

  RealmProblems realmProblems() {
    RealmDocuments read = read(realms, secrets.keySet());
    return new RealmProblems(
        Stream.concat(read.warnings().stream(), read.remarks().stream())
            .map(Configuration::problem)
            .toList(),
        read.mistakes().stream().map(Configuration::problem).toList());
  }

  public List<RealmDocuments.Document> realmDocuments() {
    return documents(realms);
  }

  private static List<RealmDocuments.Document> documents(List<RealmEntry> realms) {
    return realms.stream()
        .map(realm -> new RealmDocuments.Document(realm.document(), realm.settings()))
        .toList();
  }

  /** Parses the realms' documents. For speed, plaintext passwords are skipped. */
  private static RealmDocuments read(List<RealmEntry> realms, Set<String> secrets) {
    UnaryOperator<String> defined =
        name -> {
          NamedSecrets.requireDefined(name, secrets);
          return name;
        };
    return RealmDocuments.read(
        documents(realms), new SecretPasswords((_, _) -> List.of(), defined));
  }

  private static ConfigProblem problem(DocumentProblem problem) {
    return new ConfigProblem(null, "realms" + problem.path(), problem.message());
  }
}
