package io.starling.node.admin;

import io.starling.cluster.ClusterNode;
import io.starling.kit.Condition;
import io.starling.kit.Periodic;
import io.starling.kit.http.ClientTls;
import io.starling.kit.secret.NamedSecrets;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.config.SecretWarnings;
import io.starling.node.features.FeatureStage;
import io.starling.node.monitoring.CertificateConditions;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.FileFingerprint;
import io.starling.settings.binding.Differences;
import io.starling.settings.binding.ReloadableKeys;
import io.starling.transport.tls.ServedTls;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the node's secrets and outgoing certificates equal to their files, and reports on all of
 * its certificates. It polls, because Kubernetes replaces a mounted secret without a signal, and in
 * a way that file notifications miss. Listeners poll their own files.
 *
 * <p>Threads: safe for all. Reports do not wait for files.
 */
final class CredentialWatch {

  private static final Logger LOG = LoggerFactory.getLogger(CredentialWatch.class);
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private record InUse(
      LoadedCredentials loaded, List<Path> files, Map<String, X509Certificate> expiring) {
    InUse(LoadedCredentials loaded) {
      this(loaded, loaded.files(), loaded.expiring());
    }
  }

  private final NodeParts node;
  private final Map<String, String> environment;
  private final FileSettling settling = new FileSettling();
  private Map<String, ClientTls> checkedTls = Map.of();
  private volatile InUse inUse;

  CredentialWatch(EffectiveConfiguration started, NodeParts node) {
    this.node = node;
    this.environment = started.environment();
    this.inUse =
        new InUse(
            LoadedCredentials.atStart(
                started.configuration().withoutRealms(), node.features().context().namedSecrets()));
    use(read(running()));
  }

  /** Starts to check the files. */
  void start(Periodic periodic) {
    periodic.start("credential-files", INTERVAL, this::check);
  }

  private void check() {
    Map<String, ClientTls> otherTls = node.features().all().tlsFiles();
    List<Path> files = new ArrayList<>(inUse.files);
    otherTls.values().forEach(tls -> files.addAll(tls.files()));
    if (settling.isReady(FileFingerprint.ofAll(files)) || !otherTls.equals(checkedTls)) {
      checkedTls = otherTls;
      refresh();
    }
  }

  /** Reads the files now. */
  synchronized void refresh() {
    LoadedCredentials before = inUse.loaded;
    LoadedCredentials next = read(running());
    use(next);
    List<String> changed = next.changedSince(before);
    if (changed.isEmpty()) {
      return;
    }
    warnOfNewPadding(before, next);
    // Operators revoke the old credentials after the first message, so it must be true for all.
    Set<String> rejected = rejectedOutgoing().keySet();
    if (rejected.isEmpty()) {
      LOG.atInfo().addKeyValue("keys", changed).log("rotated credentials are in use");
    } else {
      LOG.atWarn()
          .addKeyValue("keys", changed)
          .addKeyValue("rejected", rejected)
          .log("credentials were rotated, but some earlier values stay in use");
    }
  }

  private static void warnOfNewPadding(LoadedCredentials before, LoadedCredentials next) {
    Map<String, String> known = SecretWarnings.of(before.configuration(), before.named().values());
    SecretWarnings.of(next.configuration(), next.named().values())
        .forEach(
            (key, warning) -> {
              if (!warning.equals(known.get(key))) {
                LOG.atWarn()
                    .addKeyValue("key", key)
                    .addKeyValue("warning", warning)
                    .log("a rotated secret ends in white space");
              }
            });
  }

  /**
   * Puts the reloadable keys of a configuration into effect.
   *
   * @param whenValid gets the new secrets before anything changes, and can refuse the reload by
   *     throwing
   * @throws ConfigException if a changed key names an unusable file
   */
  synchronized void reload(EffectiveConfiguration written, Consumer<NamedSecrets> whenValid) {
    Configuration wanted = ReloadableKeys.merge(running(), written.configuration().withoutRealms());
    LoadedCredentials next = read(wanted);
    List<String> changed =
        Differences.between(running(), wanted).stream().map(key -> key.replace("\"", "")).toList();
    List<ConfigProblem> errors = new ArrayList<>();
    next.rejected()
        .forEach(
            (key, reason) -> {
              if (changed.stream()
                  .anyMatch(it -> Differences.isWithin(it, key) || Differences.isWithin(key, it))) {
                errors.add(new ConfigProblem(written.origin(key), key, reason));
              }
            });
    if (!errors.isEmpty()) {
      throw new ConfigException(errors);
    }
    whenValid.accept(next.named());
    use(next);
  }

  private LoadedCredentials read(Configuration wanted) {
    return inUse.loaded.reread(wanted, node.features().all().tlsFiles(), environment);
  }

  private void use(LoadedCredentials next) {
    Configuration configuration = next.configuration();
    List<Record> sections = new ArrayList<>(configuration.features().sections().values());
    sections.add(configuration.outbound());
    sections.add(configuration.security().oauth2());
    node.storage().current().replace(sections, next.certificates());
    inUse = new InUse(next);
    FeatureStage features = node.features();
    features
        .documents()
        .secretsChanged(features.context().namedSecrets().replaceWith(next.named()));
  }

  /** Returns the configuration that is in effect, without its realms. */
  Configuration running() {
    return inUse.loaded.configuration();
  }

  /** Returns why the present content of files is not in use, by key or document. */
  Map<String, String> rejected() {
    Map<String, String> all = rejectedOutgoing();
    served()
        .forEach(
            (key, tls) -> {
              String problem = tls.problem();
              if (problem != null) {
                all.put(key, problem);
              }
            });
    return all;
  }

  private Map<String, String> rejectedOutgoing() {
    Map<String, String> all = new TreeMap<>(inUse.loaded.rejected());
    all.putAll(node.features().documents().rejectedSecrets());
    return all;
  }

  /** Returns the alarms for rejected files and expiring certificates. */
  List<Condition> conditions() {
    List<Condition> all =
        new ArrayList<>(
            new CertificateConditions(this::certificates, InstantSource.system()).all());
    all.add(
        new Condition("credential_rejected", Condition.Severity.WARNING, this::rejectionAlarms));
    return all;
  }

  private Map<String, String> rejectionAlarms() {
    Map<String, String> alarms = rejected();
    alarms.replaceAll((key, reason) -> key + " was not applied: " + reason);
    return alarms;
  }

  private Map<String, X509Certificate> certificates() {
    Map<String, X509Certificate> all = new TreeMap<>(inUse.expiring);
    served()
        .forEach(
            (key, tls) -> {
              all.put(key, tls.certificate());
              CertificateConditions.addAuthorities(all, key, tls.authorities());
            });
    return all;
  }

  private Map<String, ServedTls> served() {
    Map<String, ServedTls> all = new TreeMap<>();
    node.listeners()
        .transport()
        .servedTls()
        .forEach((name, tls) -> all.put("listeners." + name + ".tls", tls));
    ClusterNode cluster = node.cluster().node();
    ServedTls ofCluster = cluster == null ? null : cluster.servedTls();
    if (ofCluster != null) {
      all.put("cluster.tls", ofCluster);
    }
    return all;
  }
}
