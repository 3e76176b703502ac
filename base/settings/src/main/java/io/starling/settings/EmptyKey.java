package io.starling.settings;

import java.util.Map;
import java.util.Optional;

/**
 * The keys of a realm document that must not be blank. They restrict access, so the default would
 * allow more than intended if, for example, a template left the value out. An explicit {@code null}
 * selects the default.
 */
public final class EmptyKey {

  private static final String ANY = "*";
  private static final String CLAIMS = "required_claims";
  private static final String FLAG = "true or false";
  private static final String MATCH = "exact, prefix or wildcard";

  /** The expected values, by section (empty for the realm itself) and key. */
  private static final Map<String, Map<String, String>> VALUES =
      Map.of(
          "",
          Map.of(
              "allow_connections",
              FLAG,
              "authmethods",
              "methods such as [wampcra]",
              "enabled", // In a user's own file.
              FLAG,
              "prototype_uri",
              "the URI of a prototype",
              "ticket_close_on_expiry",
              FLAG),
          "limits",
          Map.of(ANY, "a limit"),
          "oauth2_issuers",
          Map.of("algorithms", "names such as [ES256]", CLAIMS, "claims with their values"),
          CLAIMS,
          Map.of(ANY, "the value that tokens must have"),
          "users",
          Map.of("enabled", FLAG),
          "sources",
          Map.of("cidr", "addresses such as 10.0.0.0/8"),
          "grants",
          Map.of("effect", "allow or deny", "match", MATCH),
          "resources",
          Map.of("match", MATCH));

  private EmptyKey() {}

  /** Returns whether there may be keys in a section that need a value. */
  public static boolean mayBeIn(String section) {
    return VALUES.containsKey(section);
  }

  /**
   * Returns the error for a key without a value; empty if the key needs none.
   *
   * @param section the key of the enclosing section, empty for the realm itself
   * @param isNull whether {@code null} is written
   */
  public static Optional<String> advice(String section, String key, boolean isNull) {
    Map<String, String> values = VALUES.getOrDefault(section, Map.of());
    String value = values.getOrDefault(key, values.get(ANY));
    boolean hasDefault = !section.equals(CLAIMS); // Without its value, a claim is not required.
    return value == null || (isNull && hasDefault)
        ? Optional.empty()
        : Optional.of(
            "has no value; write " + value + (hasDefault ? ", or null for the default" : ""));
  }
}
