package io.starling.security.authentication;

import io.starling.router.port.Authenticator.RealmChoice;
import io.starling.router.port.CallOutcome;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.Kdf;
import io.starling.security.model.PasswordRecord;
import io.starling.security.token.Ed25519;
import io.starling.wamp.message.Copies;
import io.starling.wamp.uri.Uri;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A dynamic authenticator's decision: the admitted identity, with the credentials that a proof must
 * match, or the reason for a refusal.
 *
 * @param admitted null if the client is refused
 * @param passwords password records
 * @param keys Ed25519 keys in lower-case hexadecimal
 * @param whyNot for the operator; empty if the client is admitted
 */
record DynamicDecision(
    @Nullable Admitted admitted, List<PasswordRecord> passwords, Set<String> keys, String whyNot) {

  private static final int KEY_DIGITS = 2 * Ed25519.KEY_BYTES;
  private static final int KEY_LENGTH_DEFAULT = 32;
  private static final int KEY_LENGTH_MAX = 1024;
  private static final int ITERATIONS_DEFAULT = 1000;
  private static final int ITERATIONS_MAX = 10_000_000;
  private static final int MEMORY_MIN = 8;
  private static final int MEMORY_MAX = 4 << 20;

  private static final Set<String> IDENTITY_KEYS =
      Set.of("realm", "authid", "role", "roles", "extra");

  /**
   * What the router checks a challenge's response against. One result may serve several methods.
   */
  private static final Set<String> PROOF_KEYS =
      Set.of(
          "secret",
          "salt",
          "iterations",
          "keylen",
          "kdf",
          "memory",
          "stored_key",
          "stored-key",
          "server_key",
          "server-key",
          "pubkey",
          "authorized_keys");

  /** The identity and realm that the authenticator assigns. */
  record Admitted(Uri realm, String authid, Set<String> roles, Map<String, Object> extra) {

    /** Returns the {@code authextra} of WELCOME, with what the proof adds. */
    Map<String, Object> extraWith(Map<String, Object> authextra) {
      Map<String, Object> all = new LinkedHashMap<>(extra);
      all.putAll(authextra);
      return all;
    }
  }

  static DynamicDecision refused(String why) {
    return new DynamicDecision(null, List.of(), Set.of(), why);
  }

  /**
   * Parses an authenticator's result. Nothing in it is ignored, because any part may have been
   * meant to restrict access.
   *
   * @throws IllegalArgumentException if the result is invalid; the message names the problem, but
   *     no values
   */
  static DynamicDecision of(Claim claim, CallOutcome outcome) {
    AuthMethod method = claim.method();
    if (outcome.args().size() > 1 || !outcome.kwargs().isEmpty()) {
      throw new IllegalArgumentException("keyword results or several results; return one value");
    }
    Object first = outcome.args().isEmpty() ? null : outcome.args().getFirst();
    Map<?, ?> found =
        switch (first) {
          case Map<?, ?> map -> map;
          case String role -> Map.of("role", role);
          case null, default -> Map.of();
        };
    Admitted admitted =
        first instanceof Map || first instanceof String ? admitted(claim, found) : null;
    if (admitted == null) {
      throw new IllegalArgumentException(
          "a result that is neither a role name nor a dict with authid, role or roles, and extra: "
              + kind(first));
    }
    if (!claim.realm().compatibility().ignoresUnknownResultKeys()) {
      found.forEach((key, value) -> checkKey(method, String.valueOf(key), value));
    }
    if (found.get("role") != null
        && !(found.get("role") instanceof String role && admitted.roles().contains(role))) {
      throw new IllegalArgumentException("a 'role' that is not in the returned list 'roles'");
    }
    if (found.get("realm") == null
        && claim.attempt().choice() == RealmChoice.DEFAULT
        && claim.realm().compatibility().requiresAssignedRealm()) {
      throw new IllegalArgumentException("no realm for a client whose HELLO names none");
    }

    return new DynamicDecision(
        admitted,
        passwords(method, found),
        method == AuthMethod.CRYPTOSIGN ? keys(found) : Set.of(),
        "");
  }

  private static void checkKey(AuthMethod method, String key, @Nullable Object value) {
    if (value == null || IDENTITY_KEYS.contains(key)) {
      return;
    }
    if (!PROOF_KEYS.contains(key)) {
      throw new IllegalArgumentException(
          "the unknown key " + key + "; put data for the client under the key 'extra'");
    }
    if (!checksProof(method)) {
      throw new IllegalArgumentException(
          "the key "
              + key
              + ", which the router does not check for the method "
              + method
              + "; the authenticator must verify the login itself, and omit that key");
    }
  }

  private static boolean checksProof(AuthMethod method) {
    return switch (method) {
      case WAMPCRA, WAMP_SCRAM, SCRAM, CRYPTOSIGN -> true;
      case ANONYMOUS, TRUST, PASSWORD, TICKET, OAUTH2, TLS, COOKIE, OIDCRP -> false;
    };
  }

  private static String kind(@Nullable Object first) {
    return switch (first) {
      case null -> "nothing";
      case Map<?, ?> found -> found.keySet().toString();
      default -> "no dictionary";
    };
  }

  private static @Nullable Admitted admitted(Claim claim, Map<?, ?> found) {
    Object authid = found.get("authid") == null ? claim.authid() : found.get("authid");
    Object realm = found.get("realm");
    Object roles = found.get("roles") != null ? found.get("roles") : found.get("role");
    Object extra = found.get("extra");
    Set<String> names =
        switch (roles == null ? claim.defaultRole() : roles) {
          case String role -> Set.of(role);
          case List<?> list when list.stream().allMatch(String.class::isInstance) ->
              Copies.ofSet(list.stream().map(String.class::cast).toList());
          case null, default -> Set.of();
        };
    if (names.isEmpty()
        || names.contains("")
        || !(authid instanceof String name)
        || name.isEmpty()
        || !(extra == null || extra instanceof Map<?, ?>)) {
      return null;
    }
    Uri assigned = realm == null ? claim.realm().uri() : Uri.of(realm.toString());
    return new Admitted(assigned, name, names, withoutNulls(extra));
  }

  private static Map<String, Object> withoutNulls(@Nullable Object extra) {
    Map<String, Object> kept = new LinkedHashMap<>();
    if (extra instanceof Map<?, ?> entries) {
      entries.forEach(
          (key, value) -> {
            if (value != null) {
              kept.put(String.valueOf(key), value);
            }
          });
    }
    return kept;
  }

  // ---------------------------------------------------------------------------- credentials

  private static List<PasswordRecord> passwords(AuthMethod method, Map<?, ?> found) {
    return switch (method) {
      case WAMPCRA -> List.of(cra(found));
      case WAMP_SCRAM, SCRAM -> List.of(scram(method, found));
      case ANONYMOUS, TRUST, PASSWORD, TICKET, CRYPTOSIGN, OAUTH2, TLS, COOKIE, OIDCRP -> List.of();
    };
  }

  /**
   * As in Crossbar.io, a secret with a salt is the derived key in Base64; otherwise it is plain.
   */
  private static PasswordRecord.Cra cra(Map<?, ?> found) {
    String secret = text(found, "secret");
    if (found.get("salt") == null) {
      return PasswordRecord.Cra.unsalted(secret);
    }
    return new PasswordRecord.Cra(
        new Kdf.Pbkdf2(number(found, "iterations", 1, ITERATIONS_MAX, ITERATIONS_DEFAULT)),
        number(found, "keylen", 1, KEY_LENGTH_MAX, KEY_LENGTH_DEFAULT),
        text(found, "salt"),
        secret);
  }

  private static PasswordRecord scram(AuthMethod method, Map<?, ?> found) {
    String kdf = text(found, "kdf");
    String stored = found.get("stored_key") == null ? "stored-key" : "stored_key";
    String server = found.get("server_key") == null ? "server-key" : "server_key";
    boolean isHex = text(found, stored).length() == 2 * Ed25519.KEY_BYTES;
    String storedKey = octets(found, stored, isHex, 32);
    String serverKey = octets(found, server, isHex, 32);
    String salt = octets(found, "salt", isHex, 0);
    int iterations = number(found, "iterations", 1, ITERATIONS_MAX, 0);
    if (kdf.equals("pbkdf2") && method == AuthMethod.WAMP_SCRAM) {
      return new PasswordRecord.Scram(new Kdf.Pbkdf2(iterations), salt, storedKey, serverKey);
    }
    boolean isAutobahns = method == AuthMethod.SCRAM;
    if (!kdf.equals(isAutobahns ? PasswordRecord.AutobahnScram.KDF : "argon2id13")) {
      throw new IllegalArgumentException("a kdf that " + method + " does not support");
    }
    Kdf.Argon2id argon2 =
        new Kdf.Argon2id(iterations, number(found, "memory", MEMORY_MIN, MEMORY_MAX, 0));
    return isAutobahns
        ? new PasswordRecord.AutobahnScram(argon2, salt, storedKey, serverKey)
        : new PasswordRecord.Scram(argon2, salt, storedKey, serverKey);
  }

  /** Converts a hexadecimal or Base64 value to Base64. */
  private static String octets(Map<?, ?> found, String key, boolean isHex, int length) {
    String text = text(found, key);
    byte[] octets;
    try {
      octets = isHex ? HexFormat.of().parseHex(text) : Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          key + " that is not " + (isHex ? "hexadecimal" : "Base64"), e);
    }
    if (length > 0 ? octets.length != length : octets.length == 0) {
      throw new IllegalArgumentException(key + " of " + octets.length + " bytes");
    }
    return Base64.getEncoder().encodeToString(octets);
  }

  private static Set<String> keys(Map<?, ?> found) {
    Object keys = found.get("authorized_keys");
    List<?> all =
        keys instanceof List<?> list
            ? list
            : found.get("pubkey") instanceof String key ? List.of(key) : List.of();
    Set<String> read = new HashSet<>();
    for (Object key : all) {
      if (!(key instanceof String text)
          || text.length() != KEY_DIGITS
          || !text.chars().allMatch(HexFormat::isHexDigit)) {
        throw new IllegalArgumentException("a key that is not 64 hexadecimal digits");
      }
      read.add(text.toLowerCase(Locale.ROOT));
    }
    if (read.isEmpty()) {
      throw new IllegalArgumentException("no public key; return pubkey or authorized_keys");
    }
    return read;
  }

  private static String text(Map<?, ?> found, String key) {
    if (found.get(key) instanceof String text && !text.isEmpty()) {
      return text;
    }
    throw new IllegalArgumentException("no text " + key);
  }

  private static int number(Map<?, ?> found, String key, int min, int max, int absent) {
    Object value = found.get(key);
    if (value == null && absent > 0) {
      return absent;
    }
    if (value instanceof Number number && number.longValue() >= min && number.longValue() <= max) {
      return number.intValue();
    }
    throw new IllegalArgumentException(key + " that is not a number from " + min + " to " + max);
  }
}
