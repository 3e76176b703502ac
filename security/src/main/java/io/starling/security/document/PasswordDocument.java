package io.starling.security.document;

import io.starling.security.model.AuthMethod;
import io.starling.security.model.Kdf;
import io.starling.security.model.PasswordRecord;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.OddCharacter;
import io.starling.settings.Placeholder;
import io.starling.settings.Severity;
import io.starling.settings.binding.Binder;
import io.starling.settings.binding.Location;
import io.starling.wamp.auth.DeviceSecret;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Password records as documents: {@code {version, protocol: cra|scram, params, data}}. Bondy's
 * records of versions 1.1 and 1.2 are read unchanged.
 */
public final class PasswordDocument {

  @DocumentKeys(
      unknown = Unknown.WARNING,
      ignored = {"type", "auto_correct"})
  record Keys(
      @Key(
              fallback = VERSION,
              choices = {"1.1", "1.2"})
          String version,
      @Key(
              unset = "none",
              choices = {"cra", "scram"})
          @Nullable String protocol,
      @Key(unset = "none") @Nullable Location params,
      @Key(unset = "none") @Nullable Location data,
      @Key(unset = "none", doc = "The named secret that contains the password.")
          @Nullable String secret) {}

  /** More iterations would take minutes. */
  @DocumentKeys(unknown = Unknown.WARNING, ignored = "salt_length")
  record Params(
      @Key(choices = {"pbkdf2", "argon2id13", PasswordRecord.AutobahnScram.KDF}) String kdf,
      @Key(fallback = "1", min = "1", max = "10000000") int iterations,
      @Key(fallback = "sha256", choices = "sha256") String hashFunction,
      @Key(unset = "none") @Nullable Object memory,
      @Key(unset = "none") @Nullable Object hashLength) {}

  /** Bondy's records can have any value for a parameter that their function does not use. */
  @DocumentKeys(unknown = Unknown.ALLOWED)
  record Argon2Params(@Key(fallback = "8", min = "8", max = "4194304") int memory) {}

  @DocumentKeys(unknown = Unknown.ALLOWED)
  record CraParams(@Key(fallback = "32", min = "16", max = "1024") int hashLength) {}

  private static final String VERSION = "1.2";
  static final String SECRET = "secret";

  private PasswordDocument() {}

  /** Writes a record. */
  public static Map<String, Object> write(PasswordRecord record) {
    return record instanceof PasswordRecord.Cra cra && !cra.isSalted()
        ? writeUnsalted(cra.saltedPassword())
        : writeDerived(record);
  }

  private static Map<String, Object> writeUnsalted(String secret) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("version", VERSION);
    document.put("protocol", "cra");
    document.put("data", Map.of(SECRET, secret));
    return document;
  }

  private static Map<String, Object> writeDerived(PasswordRecord record) {
    Map<String, Object> params = new LinkedHashMap<>();
    params.put(
        "kdf",
        record instanceof PasswordRecord.AutobahnScram
            ? PasswordRecord.AutobahnScram.KDF
            : record.kdf().wireName());
    switch (record.kdf()) {
      case Kdf.Pbkdf2 pbkdf2 -> {
        params.put("iterations", pbkdf2.iterations());
        params.put("hash_function", "sha256");
      }
      case Kdf.Argon2id argon2 -> {
        params.put("iterations", argon2.iterations());
        params.put("memory", argon2.memory());
      }
    }
    Map<String, Object> data = new LinkedHashMap<>();
    String protocol =
        switch (record) {
          case PasswordRecord.Cra cra -> {
            params.put("hash_length", cra.keyLength());
            data.put("salt", cra.salt());
            data.put("salted_password", cra.saltedPassword());
            yield "cra";
          }
          case PasswordRecord.Scram scram -> {
            params.put("hash_length", 32);
            data.put("salt", scram.salt());
            data.put("stored_key", scram.storedKey());
            data.put("server_key", scram.serverKey());
            yield "scram";
          }
          case PasswordRecord.AutobahnScram scram -> {
            params.put("hash_length", 32);
            data.put("salt", scram.salt());
            data.put("stored_key", scram.storedKey());
            data.put("server_key", scram.serverKey());
            yield "scram";
          }
        };
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("version", VERSION);
    document.put("protocol", protocol);
    document.put("params", params);
    document.put("data", data);
    return document;
  }

  /** Reads a password: a plain string, a named secret, a record, or a list of its records. */
  static List<PasswordRecord> read(
      Location user, String key, List<AuthMethod> methods, PasswordMaker maker) {
    return switch (user.child(key).value()) {
      case null -> List.of();
      case String text -> made(user, key, text, methods, maker);
      case Number _, Boolean _, byte[] _ -> {
        user.error(key, Binder.mismatch("a string", user.child(key).value()));
        yield List.of();
      }
      case Object like when isLikeYaml(like) -> {
        user.error(key, Binder.mismatch("a string", like) + "; put it in quotes");
        yield List.of();
      }
      case Map<?, ?> map when map.size() == 1 && map.get(SECRET) instanceof String name ->
          attempt(user, key, () -> maker.makeFromSecret(name, methods));
      case Map<?, ?> _ -> single(record(user.child(key)));
      default ->
          user.child(key).children().stream()
              .map(PasswordDocument::record)
              .flatMap(record -> single(record).stream())
              .toList();
    };
  }

  /** Returns whether YAML has parsed an unquoted password in brackets or braces as a collection. */
  private static boolean isLikeYaml(Object value) {
    return switch (value) {
      case Map<?, ?> map -> map.isEmpty();
      case List<?> list -> list.stream().anyMatch(item -> !(item instanceof Map));
      default -> false;
    };
  }

  private static List<PasswordRecord> single(@Nullable PasswordRecord record) {
    return record == null ? List.of() : List.of(record);
  }

  private static List<PasswordRecord> made(
      Location user, String key, String text, List<AuthMethod> methods, PasswordMaker maker) {
    OddCharacter.in(text).ifPresent(odd -> user.report(Severity.REMARK, key, odd));
    DeviceSecret.warningAbout(text)
        .ifPresent(warning -> user.report(Severity.REMARK, key, warning));
    Placeholder.in(text).ifPresent(message -> user.error(key, message));
    return attempt(user, key, () -> maker.make(text, methods));
  }

  private static List<PasswordRecord> attempt(
      Location user, String key, Supplier<List<PasswordRecord>> making) {
    try {
      return making.get();
    } catch (IllegalArgumentException e) {
      user.error(key, String.valueOf(e.getMessage()));
      return List.of();
    }
  }

  private static @Nullable PasswordRecord record(Location record) {
    Location params = record.child("params").orEmpty();
    Location data = record.child("data");
    Keys keys = record.bind(Keys.class);
    record.require(keys.secret() == null, SECRET, "must be the password's only key");
    record.require(record.has("protocol"), "protocol", "missing; write cra or scram");
    return switch (keys.protocol()) {
      case "cra" -> cra(params, data);
      case "scram" -> scram(params, data);
      case null, default -> null;
    };
  }

  private static String text(Location data, String key) {
    String text = data.child(key).value() instanceof String given ? given : "";
    data.require(!text.isEmpty(), key, data.has(key) ? "expected a non-empty string" : "missing");
    return text;
  }

  private static @Nullable PasswordRecord cra(Location params, Location data) {
    if (data.has(SECRET)) {
      String secret = text(data, SECRET);
      return secret.isEmpty() ? null : PasswordRecord.Cra.unsalted(secret);
    }
    Kdf kdf = kdf(params);
    int length = params.bind(CraParams.class).hashLength();
    String salt = text(data, "salt");
    byte[] salted = bytes(data, "salted_password", length);
    if (salted == null || salt.isEmpty() || kdf == null) {
      return null;
    }
    if (kdf instanceof Kdf.Pbkdf2 pbkdf2) {
      return new PasswordRecord.Cra(
          pbkdf2, length, salt, Base64.getEncoder().encodeToString(salted));
    }
    params.error("kdf", "must be pbkdf2 for wampcra");
    return null;
  }

  private static @Nullable PasswordRecord scram(Location params, Location data) {
    Kdf kdf = kdf(params);
    byte[] salt = bytes(data, "salt", 0);
    byte[] storedKey = bytes(data, "stored_key", 32);
    byte[] serverKey = bytes(data, "server_key", 32);
    if (kdf == null || salt == null || storedKey == null || serverKey == null) {
      return null;
    }
    Base64.Encoder base64 = Base64.getEncoder();
    String saltText = base64.encodeToString(salt);
    String storedText = base64.encodeToString(storedKey);
    String serverText = base64.encodeToString(serverKey);
    return kdf instanceof Kdf.Argon2id argon2
            && params.bind(Params.class).kdf().equals(PasswordRecord.AutobahnScram.KDF)
        ? new PasswordRecord.AutobahnScram(argon2, saltText, storedText, serverText)
        : new PasswordRecord.Scram(kdf, saltText, storedText, serverText);
  }

  private static @Nullable Kdf kdf(Location params) {
    Params keys = params.bind(Params.class);
    return switch (keys.kdf()) {
      case "" -> null;
      case "pbkdf2" -> new Kdf.Pbkdf2(keys.iterations());
      default -> new Kdf.Argon2id(keys.iterations(), params.bind(Argon2Params.class).memory());
    };
  }

  /**
   * Decodes exactly {@code length} bytes from Base64, or at least 8 if that is 0; null on error.
   */
  private static byte @Nullable [] bytes(Location data, String key, int length) {
    String text = text(data, key);
    try {
      byte[] bytes = Base64.getDecoder().decode(text);
      if (bytes.length == length || (length == 0 && bytes.length >= 8)) {
        return bytes;
      }
      data.error(key, "has " + bytes.length + " bytes; expected " + (length == 0 ? 16 : length));
    } catch (IllegalArgumentException _) {
      data.error(key, "is not Base64");
    }
    return null;
  }
}
