package io.starling.node.config;

import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.ParsedDocuments;
import io.starling.kit.secret.NamedSecrets;
import io.starling.security.model.RealmDefinition;
import io.starling.settings.ConfigException;
import io.starling.settings.ConfigProblem;
import io.starling.settings.Origin;
import io.starling.settings.Secret;
import io.starling.settings.binding.Bound;
import io.starling.transport.ProxySettings.Header;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A loaded configuration, which knows where each of its values was written. */
public final class EffectiveConfiguration {

  private static final ConfigProblem NO_REALM =
      new ConfigProblem(
          null, "realms", "no realm is defined, so no client can join unless one is stored");
  private final Bound<Configuration> bound;
  private final HostEnvironment hostEnvironment;
  private final @Nullable FirstUser firstUser;
  private final Map<String, String> environment;
  private final @Nullable Path file;
  private final List<ConfigProblem> unknownInRealms;
  private final List<ConfigProblem> mistakes;
  private final List<ConfigProblem> warnings;

  EffectiveConfiguration(
      Bound<Configuration> bound,
      HostEnvironment hostEnvironment,
      @Nullable FirstUser firstUser,
      Map<String, String> environment,
      @Nullable Path file) {
    this.file = file;
    this.environment = environment;
    this.bound = bound;
    this.hostEnvironment = hostEnvironment;
    this.firstUser = firstUser;
    Configuration.RealmProblems inRealms = bound.value().realmProblems();
    this.unknownInRealms = inRealms.warnings().stream().map(this::located).toList();
    this.mistakes =
        Stream.concat(bound.mistakes().stream(), inRealms.mistakes().stream().map(this::located))
            .toList();
    List<ConfigProblem> all = new ArrayList<>(bound.warnings());
    all.addAll(mistakes);
    all.addAll(unknownInRealms);
    warnOfClosedRealms(all);
    warnOfUninheritedKeys(all);
    warnOfUnnamedPages(all);
    warnOfGuessedProxies(all);
    warnOfPaddedSecrets(all);
    if (developmentMode()) {
      warnOfOpenListeners(all);
    } else if (bound.value().realms().isEmpty()) {
      all.add(NO_REALM);
    }
    this.warnings = List.copyOf(all);
  }

  public Configuration configuration() {
    return bound.value();
  }

  /**
   * Returns the configuration file, and the data folders, private keys and secret files that it
   * names.
   */
  public List<Path> privateFiles() {
    return Stream.concat(Stream.ofNullable(file), PrivateFiles.of(configuration()))
        .distinct()
        .toList();
  }

  /**
   * Reads the named secrets. Only a node and {@code config check} need their values.
   *
   * @throws ConfigException if a value is missing
   */
  public NamedSecrets readSecrets() {
    return NamedSecrets.read(configuration().secrets(), environment);
  }

  /**
   * Validates the documents that realms declare, for {@code config check}.
   *
   * @return warnings
   * @throws ConfigException with all errors
   */
  public List<ConfigProblem> checkDocuments() {
    List<ConfigProblem> errors = new ArrayList<>();
    List<ConfigProblem> doubts = new ArrayList<>();
    List<RealmEntry> realms = configuration().realms();
    for (DocumentKind<?> kind : configuration().features().kinds()) {
      for (int i = 0; i < realms.size(); i++) {
        List<Map<String, Object>> documents = realms.get(i).documents(kind.section());
        for (int j = 0; j < documents.size(); j++) {
          String key = "realms[" + i + "]." + kind.section() + "[" + j + "]";
          try {
            ParsedDocuments.offline(kind, documents.get(j), Uri.of(realms.get(i).uri()))
                .warnings()
                .forEach(warning -> doubts.add(new ConfigProblem(origin(key), key, warning)));
          } catch (IllegalArgumentException e) {
            errors.add(new ConfigProblem(origin(key), key, String.valueOf(e.getMessage())));
          }
        }
      }
    }
    if (!errors.isEmpty()) {
      throw new ConfigException(errors);
    }
    return doubts;
  }

  /**
   * Returns the drain timeout of a node whose clients have no other node to go to. They are refused
   * until it has restarted, so a supervisor's longer default does not apply.
   */
  public Duration loneDrainTimeout() {
    return origin("limits.drain-timeout") instanceof Origin.Default
        ? Duration.ofSeconds(LimitSettings.DRAIN_SECONDS)
        : configuration().limits().drainTimeout();
  }

  /** Returns whether no file was given: the realms are open to anonymous clients. */
  public boolean developmentMode() {
    return hostEnvironment == HostEnvironment.DEVELOPMENT;
  }

  /** Returns whether the node runs in a container, whose addresses are meaningless outside. */
  public boolean isInContainer() {
    return hostEnvironment == HostEnvironment.CONTAINER;
  }

  /** Returns whether the node needs {@link ConfigurationSources#withFirstUser}. */
  public boolean lacksFirstUser() {
    return isInContainer()
        && firstUser == null
        && configuration().realms().isEmpty()
        && origin("realms") instanceof Origin.Default;
  }

  /** Returns the generated user of a container without realms; otherwise null. */
  public @Nullable FirstUser firstUser() {
    return firstUser;
  }

  /** Returns the warnings about unknown keys and methods in realms. A strict check refuses them. */
  List<ConfigProblem> unknownInRealms() {
    return unknownInRealms;
  }

  /** Returns the problems that do not prevent a start. */
  public List<ConfigProblem> warnings() {
    return warnings;
  }

  /** Omits the warning about missing realms, because a starting node reports its stored ones. */
  public List<ConfigProblem> warningsAtStart() {
    return warnings.stream().filter(warning -> !warning.equals(NO_REALM)).toList();
  }

  /**
   * Returns the warnings that {@code config check} refuses, and that a node raises an alarm for.
   */
  public List<ConfigProblem> mistakes() {
    return mistakes;
  }

  private ConfigProblem located(ConfigProblem found) {
    return new ConfigProblem(origin(found.key()), found.key(), found.message());
  }

  /**
   * Returns where the value of a key comes from.
   *
   * @param key written like {@code listeners.http.bind}
   */
  public Origin origin(String key) {
    return bound.origin(key);
  }

  /**
   * Returns the effective configuration as YAML that can be loaded again. A comment shows the
   * origin of each value that is not a default. Secrets are hidden.
   */
  public String render() {
    return bound.render();
  }

  /**
   * Returns the values and their origins, except for {@code realms}. Realms can be large, and their
   * documents can contain secrets under any key.
   */
  public Bound<Configuration> withoutRealms() {
    return bound.without("realms", configuration().withoutRealms());
  }

  /** Returns the variables that named secrets are read from. */
  public Map<String, String> environment() {
    return environment;
  }

  private void warnOfUninheritedKeys(List<ConfigProblem> warnings) {
    List<RealmEntry> realms = configuration().realms();
    for (int i = 0; i < realms.size(); i++) {
      RealmEntry realm = realms.get(i);
      if (realm.keys().isPrototype()) {
        for (String name : realm.uninheritedKeys()) {
          String key = "realms[" + i + "]." + name;
          warnings.add(
              new ConfigProblem(origin(key), key, RealmDefinition.notInherited(realm.uri(), name)));
        }
      }
    }
  }

  /** Warns of realms that have security enabled, as is the default, but no source. */
  private void warnOfClosedRealms(List<ConfigProblem> warnings) {
    List<RealmEntry> realms = configuration().realms();
    for (int i = 0; i < realms.size(); i++) {
      RealmEntry realm = realms.get(i);
      boolean inherits =
          realm.keys().prototypeUri() != null
              || realm.keys().isPrototype()
              || realm.keys().isSsoRealm();
      if (!inherits && !realm.isOpen() && realm.keys().sources().isEmpty()) {
        String key = "realms[" + i + "]";
        warnings.add(
            new ConfigProblem(
                origin(key),
                key,
                realm.uri()
                    + " has no sources, so no client can join; add sources, or set"
                    + " security_enabled: false to allow everything"));
      }
    }
  }

  private void warnOfPaddedSecrets(List<ConfigProblem> warnings) {
    Map<String, Secret> named = new TreeMap<>();
    configuration()
        .secrets()
        .forEach((name, source) -> source.peek().ifPresent(it -> named.put(name, it)));
    SecretWarnings.of(configuration(), named)
        .forEach((key, warning) -> warnings.add(new ConfigProblem(origin(key), key, warning)));
  }

  private void warnOfGuessedProxies(List<ConfigProblem> warnings) {
    configuration()
        .listeners()
        .forEach(
            (name, listener) -> {
              if (listener.enabled() && listener.proxyProtocol() == Header.OPTIONAL) {
                String key = "listeners." + name + ".proxy-protocol";
                warnings.add(
                    new ConfigProblem(
                        origin(key),
                        key,
                        "with the value 'optional', a client can forge its address if"
                            + " its proxy writes no header; use required or off"));
              }
            });
  }

  private void warnOfUnnamedPages(List<ConfigProblem> warnings) {
    configuration()
        .listeners()
        .forEach(
            (name, listener) -> {
              String key = "listeners." + name + ".origins";
              if (listener.type() == ListenerSettings.Type.ADMIN_HTTP
                  && listener.origins().isEmpty()
                  && !(origin(key) instanceof Origin.Default)) {
                warnings.add(
                    new ConfigProblem(
                        origin(key),
                        key,
                        "lists no origin, so only this listener's own pages can use the"
                            + " administration API"));
              }
            });
  }

  private void warnOfOpenListeners(List<ConfigProblem> warnings) {
    configuration()
        .listeners()
        .forEach(
            (name, listener) -> {
              boolean isForClients = listener.type() != ListenerSettings.Type.CLUSTER;
              if (listener.enabled()
                  && isForClients
                  && !listener.bind().stream().allMatch(BindAddress::isLocal)) {
                String key = "listeners." + name + ".bind";
                warnings.add(
                    new ConfigProblem(
                        origin(key),
                        key,
                        "other machines can connect, and in development mode anyone may do"
                            + " anything; to require logins, start the node with a configuration"
                            + " file"));
              }
            });
  }
}
