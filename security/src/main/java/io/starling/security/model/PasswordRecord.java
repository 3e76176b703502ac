package io.starling.security.model;

/**
 * A password hash, from which the password can only be guessed. {@code toString} never shows its
 * secrets.
 */
public sealed interface PasswordRecord {

  /** Returns whether this is an {@linkplain Cra#unsalted unsalted secret}. */
  default boolean isPlainSecret() {
    return this instanceof Cra cra && !cra.isSalted();
  }

  /** Returns how the key was derived. */
  Kdf kdf();

  /**
   * The record for {@code wampcra}. With that method, it is as good as the password.
   *
   * @param kdf the cost
   * @param keyLength bytes of the derived key, usually 32
   * @param salt a string whose UTF-8 bytes are the salt; empty for none
   * @param saltedPassword the derived key in Base64, or the plain secret if there is no salt
   */
  record Cra(Kdf.Pbkdf2 kdf, int keyLength, String salt, String saltedPassword)
      implements PasswordRecord {

    /**
     * Wraps a plain secret, for clients that cannot derive a key. It serves only {@code wampcra}.
     */
    public static Cra unsalted(String secret) {
      return new Cra(new Kdf.Pbkdf2(1), 1, "", secret);
    }

    /** Returns whether the key is derived from the password. */
    public boolean isSalted() {
      return !salt.isEmpty();
    }

    @Override
    public String toString() {
      return "cra " + kdf;
    }
  }

  /**
   * The record for {@code wamp-scram} (RFC 5802, section 3). It is not enough to log in.
   *
   * @param kdf the function and its cost
   * @param salt Base64 of the salt, usually 16 bytes
   * @param storedKey Base64 of 32 bytes
   * @param serverKey Base64 of 32 bytes
   */
  record Scram(Kdf kdf, String salt, String storedKey, String serverKey) implements PasswordRecord {

    @Override
    public String toString() {
      return "scram " + kdf;
    }
  }

  /**
   * The record for Autobahn's {@code scram}. Its keys come from the unpadded Base64 string of the
   * derived key, so it is not interchangeable with a {@code wamp-scram} record.
   *
   * @param kdf the cost
   * @param salt Base64 of the salt, usually 16 bytes
   * @param storedKey Base64 of 32 bytes
   * @param serverKey Base64 of 32 bytes
   */
  record AutobahnScram(Kdf.Argon2id kdf, String salt, String storedKey, String serverKey)
      implements PasswordRecord {

    /** The function's name in documents and in CHALLENGE. */
    public static final String KDF = "argon2id-13";

    @Override
    public String toString() {
      return "autobahn scram " + kdf;
    }
  }
}
