package io.starling.kit.secret;

import io.starling.settings.ConfigException;
import io.starling.settings.Secret;
import io.starling.settings.Suggestion;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The secrets that a node's configuration defines, and the realms that can use them.
 *
 * <p>Threads: safe for all. The node {@linkplain #replaceWith replaces} all values at once.
 */
public final class NamedSecrets {

  /** The secrets of a node that defines none. */
  public static final NamedSecrets NONE = new NamedSecrets(Map.of(), List.of());

  private static final int WITHDRAWN_MAX = 64;

  private record Defined(Secret value, List<Uri> realms) {}

  private final AtomicLong version = new AtomicLong();
  private volatile Map<String, Defined> byName;

  /** The latest secrets that were removed, or taken from a realm. They are still redacted. */
  private volatile List<Defined> withdrawn;

  private NamedSecrets(Map<String, Defined> byName, List<Defined> withdrawn) {
    this.byName = byName;
    this.withdrawn = withdrawn;
  }

  /**
   * Reads the values of the section {@code secrets}.
   *
   * @throws io.starling.settings.ConfigException if a value is missing or empty
   */
  public static NamedSecrets read(
      Map<String, SecretSettings> section, Map<String, String> environment) {
    Map<String, Defined> byName = new HashMap<>();
    section.forEach(
        (name, entry) ->
            byName.put(
                name, new Defined(entry.read("secrets." + name, environment), entry.realms())));
    return new NamedSecrets(Map.copyOf(byName), List.of());
  }

  /**
   * Reads the values again, without putting them into effect. A secret keeps its value if the new
   * one is unusable.
   *
   * @param rejected gets the key of each such secret, and the reason
   */
  public NamedSecrets reread(
      Map<String, SecretSettings> section,
      Map<String, String> environment,
      BiConsumer<String, String> rejected) {
    Map<String, Defined> next = new HashMap<>();
    section.forEach(
        (name, entry) -> {
          String key = "secrets." + name;
          Defined old = byName.get(name);
          Secret value = old == null ? null : old.value();
          try {
            value =
                value == null
                    ? entry.read(key, environment)
                    : entry.reread(key, environment, value);
          } catch (ConfigException unusable) {
            unusable.problems().forEach(it -> rejected.accept(it.key(), it.message()));
          }
          if (value != null) {
            next.put(name, new Defined(value, entry.realms()));
          }
        });
    return new NamedSecrets(Map.copyOf(next), List.of());
  }

  /** Puts other values into effect, and returns the names of the secrets that differ. */
  public synchronized Set<String> replaceWith(NamedSecrets next) {
    Set<String> changed = new HashSet<>(byName.keySet());
    changed.addAll(next.byName.keySet());
    changed.removeIf(name -> Objects.equals(byName.get(name), next.byName.get(name)));
    List<Defined> gone = new ArrayList<>(withdrawn);
    byName.forEach(
        (name, old) -> {
          Defined successor = next.byName.get(name);
          if (successor == null || !successor.realms().containsAll(old.realms())) {
            gone.addFirst(old);
          }
        });
    withdrawn = gone.stream().limit(WITHDRAWN_MAX).toList();
    byName = next.byName;
    if (!changed.isEmpty()) {
      version.incrementAndGet();
    }
    return changed;
  }

  /** Returns a number that changes with the values. */
  public long version() {
    return version.get();
  }

  /** Returns the values by name. */
  public Map<String, Secret> values() {
    return byName.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().value()));
  }

  /** Returns the secrets that list any of some realms now. */
  public NamedSecrets usableBy(List<Uri> realms) {
    Predicate<Defined> isUsable = secret -> !Collections.disjoint(secret.realms(), realms);
    Map<String, Defined> usable = new HashMap<>(byName);
    usable.values().removeIf(isUsable.negate());
    return new NamedSecrets(usable, withdrawn.stream().filter(isUsable).toList());
  }

  /**
   * Returns a secret. The error is the same for an undefined name and for another realm's secret.
   *
   * @throws IllegalArgumentException if there is none
   */
  public Secret get(String name) {
    Defined secret = byName.get(name);
    if (secret == null) {
      throw new IllegalArgumentException(
          "this node has no secret '"
              + name
              + "' for this realm; "
              + Suggestion.of(name, byName.keySet())
                  .orElse(
                      "define secrets."
                          + name
                          + " in the node's configuration, and add this realm to the secret's"
                          + " 'realms'"));
    }
    return secret.value();
  }

  /**
   * Returns a secret's value as a user's password.
   *
   * @throws IllegalArgumentException if there is none
   */
  public String password(String name) {
    requireDefined(name, byName.keySet());
    return get(name).reveal();
  }

  /** Throws {@link IllegalArgumentException} unless the section {@code secrets} has a name. */
  public static void requireDefined(String name, Set<String> names) {
    if (!names.contains(name)) {
      throw new IllegalArgumentException(
          "this node has no secret '"
              + name
              + "'; "
              + Suggestion.of(name, names)
                  .orElse("define secrets." + name + " in the node's configuration"));
    }
  }

  /** Returns whether a secret is defined. */
  public boolean has(String name) {
    return byName.containsKey(name);
  }

  /** Returns a message, such as a partner's error, without the values of these secrets. */
  public String redact(String message) {
    Stream<Defined> all = Stream.concat(byName.values().stream(), withdrawn.stream());
    return SecretMask.of(all.map(Defined::value).toList()).hide(message);
  }
}
