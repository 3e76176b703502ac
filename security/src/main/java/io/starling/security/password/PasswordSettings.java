package io.starling.security.password;

import io.starling.security.model.Kdf;
import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * How new passwords are hashed.
 *
 * @param argonMemory bytes
 * @param lengthMin characters
 */
public record PasswordSettings(
    @Key(
            fallback = "100000",
            min = "4096",
            max = "10000000",
            doc = "PBKDF2 iterations for new `wampcra` password records.")
        int pbkdfIterations,
    @Key(
            fallback = "argon2id",
            doc = "Key derivation function for new `wamp-scram` password records.")
        ScramKdf scramKdf,
    @Key(fallback = "2", min = "1", max = "100", doc = "Argon2id passes for new passwords.")
        int argonIterations,
    @Key(
            bytes = true,
            fallback = "19MiB",
            min = "8KiB",
            max = "1GiB",
            doc = "Argon2id memory for new passwords.")
        long argonMemory,
    @Key(
            name = "password-length-minimum",
            fallback = "6",
            min = "1",
            max = "254",
            doc = "Minimum length of a password in the configuration, in characters.")
        int lengthMin) {

  /** The maximum length of a new password, in characters. */
  static final int LENGTH_MAX = 254;

  /** The least that Argon2id needs, in bytes. */
  private static final int MEMORY_MIN = 8 << 10;

  public static final PasswordSettings DEFAULT = Schema.defaults(PasswordSettings.class);

  /** Functions that derive keys from passwords. */
  public enum ScramKdf {
    /** Argon2id, which costs memory as well. */
    ARGON2ID,
    /** PBKDF2 with HMAC-SHA-256. */
    PBKDF2
  }

  /** Returns a copy with PBKDF2 for all methods that support it. */
  public PasswordSettings withPbkdf2(int iterations) {
    return new PasswordSettings(
        iterations, ScramKdf.PBKDF2, argonIterations, argonMemory, lengthMin);
  }

  public PasswordSettings withLengthMin(int characters) {
    return new PasswordSettings(
        pbkdfIterations, scramKdf, argonIterations, argonMemory, characters);
  }

  /** Returns the function and cost of a new form. */
  public Kdf cost(Passwords.Form form) {
    return switch (form) {
      case CRA -> cra();
      case SCRAM -> scram();
      case AUTOBAHN_SCRAM -> autobahnScram();
    };
  }

  /** Returns the cost of the form that {@code wampcra} needs. */
  Kdf.Pbkdf2 cra() {
    return new Kdf.Pbkdf2(pbkdfIterations);
  }

  /** Returns the function and cost of the form that {@code wamp-scram} needs. */
  Kdf scram() {
    return switch (scramKdf) {
      case ARGON2ID -> autobahnScram();
      case PBKDF2 -> cra();
    };
  }

  /** Returns settings that allow the same passwords, with the least cost. */
  PasswordSettings withoutCost() {
    return new PasswordSettings(1, ScramKdf.PBKDF2, 1, MEMORY_MIN, lengthMin);
  }

  /** Returns the cost for Autobahn's {@code scram}, which supports only Argon2id. */
  Kdf.Argon2id autobahnScram() {
    return new Kdf.Argon2id(argonIterations, (int) (argonMemory >> 10));
  }
}
