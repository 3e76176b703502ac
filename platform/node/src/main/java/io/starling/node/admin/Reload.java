package io.starling.node.admin;

import io.starling.administration.HeldEditReview;
import io.starling.cluster.ClusterNode;
import io.starling.kit.Condition;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.host.Logging;
import io.starling.node.storage.Administration;
import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.FileFingerprint;
import io.starling.settings.binding.Bound;
import io.starling.settings.binding.ConfiguredValue;
import io.starling.settings.binding.Differences;
import io.starling.transport.limits.ConnectionLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a changed configuration to the running node, as far as its keys {@linkplain Applies
 * allow} that, and reports the rest.
 *
 * <p>Threads: safe for all; one reload happens at a time.
 */
public final class Reload {
  private static final Logger LOG = LoggerFactory.getLogger(Reload.class);

  private final NodeParts node;
  private final CredentialWatch credentials;
  private final HeldEditReview histories;

  /** Fingerprints of the files that are read only at startup. */
  private final Map<Path, FileFingerprint> readAtStart;

  private Supplier<@Nullable EffectiveConfiguration> source = () -> null;
  private volatile List<ConfigProblem> mistakes;
  private final Bound<Configuration> started;
  private Bound<Configuration> latest;
  private List<String> restart = List.of();

  Reload(EffectiveConfiguration started, NodeParts node, CredentialWatch credentials) {
    this.node = node;
    this.credentials = credentials;
    Administration administration = node.storage().administration();
    this.histories =
        new HeldEditReview(
            administration.durable().heldEdits(),
            administration.directory(),
            administration.procedures().lossGuard());
    this.mistakes = started.mistakes();
    this.started = started.withoutRealms();
    this.latest = this.started;
    this.readAtStart =
        FileFingerprint.ofAll(keysOfStartFiles().flatMap(it -> it.file().stream()).toList());
  }

  /** Returns the alarms for the parts of the configuration that cannot work as written. */
  List<Condition> conditions() {
    return List.of(
        new Condition("history_change_held", Condition.Severity.WARNING, histories::refusals),
        new Condition(
            "config_mistake",
            Condition.Severity.WARNING,
            () ->
                mistakes.stream()
                    .collect(Collectors.toMap(ConfigProblem::key, ConfigProblem::toString))));
  }

  /** Applies the parts of a configuration that need the running features and the cluster's data. */
  public void declareWhenJoined(Configuration configuration) {
    node.cluster()
        .gate()
        .whenJoined(
            () -> {
              histories.run();
              node.features().documents().declare(configuration);
            });
  }

  /** Returns the sections that are in effect, and the changed keys that need a restart. */
  synchronized Map<String, Object> describe() {
    String yaml =
        latest.render(credentials.running(), started).replaceFirst("(?m)^realms:.*\n", "");
    return Map.of("yaml", yaml, "restart", restart);
  }

  /** Sets the source of reloads. Until then, only certificates are reloaded. */
  public synchronized void from(Supplier<@Nullable EffectiveConfiguration> written) {
    source = written;
  }

  /** Reloads the listeners' certificates. One that cannot be used leaves the old one in place. */
  synchronized void certificates() {
    ClusterNode cluster = node.cluster().node();
    if (cluster != null) {
      cluster.reloadCertificates();
    }
    try {
      node.listeners().transport().reloadCertificates();
      LOG.atInfo().log("certificates were reloaded");
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("error", e.getMessage()).log("a certificate could not be reloaded");
    }
  }

  /**
   * Reloads the configuration and the certificates.
   *
   * @return {@code restart}: the changed keys that need a restart; and, if there are any, {@code
   *     rejected}: why files or history edits were not applied, by key
   * @throws ConfigException if the configuration is invalid; it is then not applied
   */
  public synchronized Map<String, Object> run() {
    EffectiveConfiguration loaded = source.get();
    certificates();
    if (loaded == null) {
      credentials.refresh();
    } else {
      apply(loaded);
    }
    restart = waitingKeys(loaded == null ? credentials.running() : latest.value());
    if (restart.isEmpty()) {
      LOG.atInfo().log("the configuration was reloaded");
    } else {
      LOG.atWarn()
          .addKeyValue("keys", restart)
          .log("the configuration was reloaded; some keys require a restart");
    }
    Map<String, String> rejected = credentials.rejected();
    rejected.putAll(histories.refusals());
    node.listeners()
        .transport()
        .revocationProblems()
        .forEach(
            (name, problem) -> rejected.put("listeners." + name + ".tls.revocation-list", problem));
    return rejected.isEmpty()
        ? Map.of("restart", restart)
        : Map.of("restart", restart, "rejected", rejected);
  }

  private void apply(EffectiveConfiguration loaded) {
    Configuration written = loaded.configuration();
    List<Path> hidden = node.features().context().privateFiles();
    loaded.privateFiles().stream().filter(file -> !hidden.contains(file)).forEach(hidden::add);
    ConnectionLimits limits = credentials.running().limits().connections();
    credentials.reload(loaded, named -> node.storage().administration().declare(written, named));
    Configuration running = credentials.running();
    Logging.apply(running.log());
    node.listeners().router().logSlowCalls(running.log().slowCalls());
    node.listeners().router().measure(running.metrics().procedures());
    node.listeners().sockets().allowOrigins(loaded, running);
    if (!limits.equals(running.limits().connections())) {
      node.listeners().transport().limitConnections(running.limits().connections());
    }
    declareWhenJoined(written);
    mistakes = loaded.mistakes();
    latest = loaded.withoutRealms();
  }

  /** Returns the keys whose written value, or whose file's content, is not in effect. */
  private List<String> waitingKeys(Configuration written) {
    List<String> keys = new ArrayList<>(Differences.between(credentials.running(), written));
    for (ConfiguredValue each : keysOfStartFiles().toList()) {
      Path file = each.file().orElseThrow();
      if (!FileFingerprint.of(file).equals(readAtStart.get(file))
          && keys.stream().noneMatch(key -> Differences.isWithin(each.key(), key))) {
        keys.add(each.key());
      }
    }
    return List.copyOf(keys);
  }

  private Stream<ConfiguredValue> keysOfStartFiles() {
    return ConfiguredValue.of(started.value())
        .all()
        .filter(it -> it.applies() == Applies.AT_RESTART && it.file().isPresent());
  }
}
