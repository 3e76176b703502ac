package io.starling.crossbar.convert;

import io.starling.settings.ProcessText;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the credentials of static principals. */
final class Principals {

  private static final int PASSWORD_MAX = 254;
  private static final int ITERATIONS_MAX = 10_000_000;

  private final ImportedNode node;

  Principals(ImportedNode node) {
    this.node = node;
  }

  /** Returns the user for a principal, or null after reporting why there is none. */
  @Nullable ImportedUser read(String method, String name, String role, Section principal) {
    return switch (method) {
      case "ticket" -> ticket(name, role, secret(principal, "ticket"));
      case "wampcra" -> wampcra(name, role, principal);
      case "scram" -> scram(name, role, principal);
      default -> new ImportedUser(name, role, null, null, null, keys(principal));
    };
  }

  private @Nullable String secret(Section principal, String key) {
    String written = principal.text(key);
    String secret = node.expand(written);
    if (secret == null) {
      principal.omit(
          "a principal whose " + key + " is the variable " + written + ", which is not set",
          "Set the variable, and import again.");
      return null;
    }
    Optional<String> undecoded =
        secret.equals(written) ? Optional.empty() : ProcessText.problem(secret);
    if (undecoded.isPresent()) {
      principal.omit(
          "a principal whose " + key + " " + written + " cannot be decoded: " + undecoded.get(),
          "Correct that, and import again.");
      return null;
    }
    if (secret.isEmpty() || secret.length() > PASSWORD_MAX) {
      principal.omit(
          "a principal whose " + key + " is empty or longer than " + PASSWORD_MAX + " characters",
          "Give it another " + key + ".");
      return null;
    }
    if (!secret.equals(written)) {
      principal.note("the output contains the current value of " + written);
    }
    return secret;
  }

  private @Nullable ImportedUser ticket(String name, String role, @Nullable String password) {
    if (password == null) {
      return null;
    }
    node.allowPassword(password);
    return new ImportedUser(name, role, password, null, null, List.of());
  }

  private @Nullable ImportedUser wampcra(String name, String role, Section principal) {
    String secret = secret(principal, "secret");
    if (secret == null) {
      return null;
    }
    if (!principal.has("salt")) {
      principal.skip("iterations", "keylen");
      return new ImportedUser(name, role, null, null, secret, List.of());
    }
    String salt = principal.text("salt");
    int iterations =
        principal.has("iterations") ? principal.number("iterations", 1, ITERATIONS_MAX) : 1000;
    int length = principal.has("keylen") ? principal.number("keylen", 1, 1024) : 32;
    if (length < 16 || salt.isEmpty()) {
      principal.omit(
          "a wampcra user with an empty salt, or a keylen below 16",
          "Derive a new secret with a salt, and a keylen of at least 16.");
      return null;
    }
    // Before 25.12, Crossbar.io expects the derived key as the secret. Later it derives the key.
    if (isBase64Of(secret, length)) {
      principal.note("the secret is read as a derived key, as in Crossbar.io before 25.12");
      Mapping record = PasswordRecords.salted(secret, salt, iterations, length);
      return new ImportedUser(name, role, null, record, null, List.of());
    }
    Mapping record = PasswordRecords.derived(secret, salt, iterations, length);
    return new ImportedUser(name, role, secret, record, null, List.of());
  }

  private static boolean isBase64Of(String text, int length) {
    try {
      byte[] bytes = Base64.getDecoder().decode(text);
      return bytes.length == length && Base64.getEncoder().encodeToString(bytes).equals(text);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private static @Nullable ImportedUser scram(String name, String role, Section principal) {
    String kdf = principal.text("kdf");
    if (!kdf.equals("argon2id-13")) {
      principal.omit("a scram principal with the kdf " + kdf, "Derive its keys with argon2id-13.");
      return null;
    }
    Mapping params =
        Mapping.of("kdf", kdf)
            .with("iterations", principal.number("iterations", 1, ITERATIONS_MAX))
            .with("memory", principal.number("memory", 8, 4 << 20));
    Mapping data =
        Mapping.of("salt", hexAsBase64(principal, "salt"))
            .with("stored_key", hexAsBase64(principal, "stored-key"))
            .with("server_key", hexAsBase64(principal, "server-key"));
    Mapping record = Mapping.of("protocol", "scram").with("params", params).with("data", data);
    return new ImportedUser(name, role, null, record, null, List.of());
  }

  private static String hexAsBase64(Section principal, String key) {
    try {
      return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(principal.text(key)));
    } catch (IllegalArgumentException _) {
      throw principal.invalid(key, "must be hexadecimal");
    }
  }

  private static List<String> keys(Section principal) {
    List<String> keys = principal.texts("authorized_keys");
    if (!keys.stream().allMatch(key -> key.matches("\\p{XDigit}{64}"))) {
      throw principal.invalid("authorized_keys", "must have keys of 64 hexadecimal digits");
    }
    return keys.stream().map(key -> key.toLowerCase(Locale.ROOT)).sorted().distinct().toList();
  }
}
