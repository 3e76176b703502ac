package io.starling.kit.secret;

import io.starling.settings.Secret;
import io.starling.settings.Suggestion;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The secrets that a node's configuration defines, and the realms that can use them. */
public final class NamedSecrets {

  /** The secrets of a node that defines none. */
  public static final NamedSecrets NONE = new NamedSecrets(Map.of());

  private record Defined(Secret value, List<Uri> realms) {}

  private final Map<String, Defined> byName;

  private NamedSecrets(Map<String, Defined> byName) {
    this.byName = byName;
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
    return new NamedSecrets(Map.copyOf(byName));
  }

  /** Returns the secrets that a realm can use. */
  public NamedSecrets usableBy(Uri realm) {
    Map<String, Defined> usable = new HashMap<>(byName);
    usable.values().removeIf(secret -> !secret.realms().contains(realm));
    return new NamedSecrets(usable);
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

  /** Returns a message, such as a partner's error, without the values of these secrets. */
  public String redact(String message) {
    return SecretMask.of(byName.values().stream().map(Defined::value).toList()).hide(message);
  }
}
