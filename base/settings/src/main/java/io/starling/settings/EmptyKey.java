package io.starling.settings;

import java.util.Map;
import java.util.Optional;

/**
 * Keys in the document of a realm that need a value. Whoever writes one begins to say whom they let
 * in; if the value is missing, as when a template had none, the default would let in more. {@code
 * null} is a value: somebody wants the default.
 */
public final class EmptyKey {

  private static final String ANY = "*";
  private static final String CLAIMS = "required_claims";
  private static final String FLAG = "true or false";
  private static final String MATCH = "exact, prefix or wildcard";

  /** What can be written: by the section, which is empty for the realm itself, and the key. */
  private static final Map<String, Map<String, String>> VALUES =
      Map.of(
          "",
          Map.of(
              "allow_connections",
              FLAG,
              "authmethods",
              "methods such as [wampcra]",
              "enabled", // Of a user who has a file of their own.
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
   * Says what to write for a key that has no value; empty when it needs none.
   *
   * @param section the key of the section that it is in, empty for the realm itself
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
