package io.starling.node.admin;

import io.starling.kit.Condition;
import io.starling.node.config.Configuration;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.host.Logging;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.binding.Differences;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes up what has changed in the configuration while a node runs: realms, log settings and
 * certificates. Of the rest it tells what waits for the next start.
 *
 * <p>Threads: safe for all; one reload happens at a time.
 */
public final class Reload {
  private static final Logger LOG = LoggerFactory.getLogger("io.starling.node.Reload");
  private static final Logger NODE_LOG = LoggerFactory.getLogger("io.starling.node.Node");
  private static final String LOG_SECTION = "log";

  private final Configuration running;
  private final NodeParts node;
  private Supplier<@Nullable EffectiveConfiguration> source = () -> null;
  private volatile List<ConfigProblem> mistakes;
  private final Supplier<Map<String, String>> startedSections;
  private Supplier<Map<String, String>> latestSections;
  private List<String> restart = List.of();

  Reload(EffectiveConfiguration started, NodeParts node) {
    this.node = node;
    this.running = started.configuration().withoutRealms();
    this.mistakes = started.mistakes();
    this.startedSections = started.sections();
    this.latestSections = startedSections;
  }

  /** Returns the alarm for mistakes in the configuration that was read last. */
  Condition condition() {
    return new Condition(
        "config_mistake",
        Condition.Severity.WARNING,
        () ->
            mistakes.stream()
                .collect(Collectors.toMap(ConfigProblem::key, ConfigProblem::toString)));
  }

  /** Returns the sections that are in effect, and the changed keys that need a restart. */
  synchronized Map<String, Object> describe() {
    Map<String, String> sections = startedSections.get();
    sections.put(LOG_SECTION, latestSections.get().get(LOG_SECTION));
    return Map.of("yaml", String.join("", sections.values()), "restart", restart);
  }

  /** Says where the configuration is read again; before that only certificates are. */
  public synchronized void from(Supplier<@Nullable EffectiveConfiguration> written) {
    source = written;
  }

  /** Reloads the listeners' certificates. One that cannot be used leaves the old one in place. */
  synchronized void certificates() {
    try {
      node.listeners().transport().reloadCertificates();
      NODE_LOG.atInfo().log("certificates were reloaded");
    } catch (IOException e) {
      NODE_LOG
          .atWarn()
          .addKeyValue("error", e.getMessage())
          .log("a certificate could not be reloaded");
    }
  }

  /**
   * Reloads.
   *
   * @return {@code restart}: the keys whose new values count after a restart
   * @throws ConfigException when the configuration is wrong; then all stays as it was
   */
  public synchronized Map<String, Object> run() {
    EffectiveConfiguration loaded = source.get();
    certificates();
    if (loaded == null) {
      return Map.of("restart", List.of());
    }
    Configuration written = loaded.configuration();
    Logging.apply(written.log());
    node.storage().administration().declare(written);
    node.cluster().gate().whenJoined(() -> node.features().documents().declare(written));
    node.listeners().router().logSlowCalls(written.log().slowCalls());
    mistakes = loaded.mistakes();
    latestSections = loaded.sections();
    restart =
        Differences.between(running, written.withoutRealms()).stream()
            .filter(key -> !key.startsWith(LOG_SECTION + "."))
            .toList();
    if (restart.isEmpty()) {
      LOG.atInfo().log("the configuration was reloaded");
    } else {
      LOG.atWarn()
          .addKeyValue("keys", restart)
          .log("the configuration was reloaded; some keys require a restart");
    }
    return Map.of("restart", restart);
  }
}
