package io.starling.security.password;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.security.model.Kdf;
import io.starling.security.model.PasswordRecord;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * A hash from Mosquitto's password file. It is stored as a WAMP-CRA record whose salt names the
 * scheme. It only verifies a password that the client sends, and the first such login replaces it
 * with a real record.
 */
public final class MosquittoHash {

  private static final int HASH_BYTES = 64;
  private static final String BASE64 =
      "(?:[A-Za-z0-9+/]{4})+(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?";

  /** Scheme 6 is one round of SHA-512, and scheme 7 is PBKDF2 with HMAC-SHA-512. */
  private static final Pattern IN_FILE =
      Pattern.compile("\\$(?:6|7\\$([1-9][0-9]{0,6}))\\$(" + BASE64 + ")\\$([A-Za-z0-9+/]{86}==)");

  private static final Pattern SALT = Pattern.compile("mosquitto\\$([67])\\$(" + BASE64 + ")");

  /** Longer salts are refused before a regular expression sees them. */
  private static final int LENGTH_MAX = 512;

  private MosquittoHash() {}

  /**
   * Reads the part of a line after the user name.
   *
   * @throws IllegalArgumentException if it is not a hash. The message does not show it
   */
  public static PasswordRecord parse(String text) {
    Matcher hash = IN_FILE.matcher(text);
    if (text.length() > LENGTH_MAX || !hash.matches()) {
      throw new IllegalArgumentException(
          text.startsWith("$")
              ? "the hash is damaged, or is not sha512 or sha512-pbkdf2; set the password again"
                  + " with mosquitto_passwd -H sha512-pbkdf2"
              : "the password is not hashed; convert the file with mosquitto_passwd -U");
    }
    String iterations = hash.group(1);
    return new PasswordRecord.Cra(
        new Kdf.Pbkdf2(iterations == null ? 1 : Integer.parseInt(iterations)),
        HASH_BYTES,
        "mosquitto$" + (iterations == null ? 6 : 7) + "$" + hash.group(2),
        hash.group(3));
  }

  /** Returns whether a record holds such a hash. */
  static boolean isIn(PasswordRecord record) {
    return record instanceof PasswordRecord.Cra cra
        && cra.salt().length() <= LENGTH_MAX
        && SALT.matcher(cra.salt()).matches();
  }

  /** Checks a password against a record for which {@link #isIn} is true. */
  static boolean verify(String password, PasswordRecord.Cra record) {
    Matcher scheme = SALT.matcher(record.salt());
    if (!scheme.matches() || password.isEmpty()) {
      return false;
    }
    byte[] salt = Base64.getDecoder().decode(scheme.group(2));
    try {
      byte[] hash =
          scheme.group(1).equals("6")
              ? sha512(password, salt)
              : pbkdf2(password, salt, record.kdf().iterations());
      return MessageDigest.isEqual(
          Base64.getEncoder().encode(hash), record.saltedPassword().getBytes(US_ASCII));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has SHA-512", e);
    }
  }

  private static byte[] sha512(String password, byte[] salt) throws GeneralSecurityException {
    MessageDigest digest = MessageDigest.getInstance("SHA-512");
    digest.update(password.getBytes(UTF_8));
    return digest.digest(salt);
  }

  private static byte[] pbkdf2(String password, byte[] salt, int iterations)
      throws GeneralSecurityException {
    PBEKeySpec spec =
        new PBEKeySpec(password.toCharArray(), salt, iterations, HASH_BYTES * Byte.SIZE);
    return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512").generateSecret(spec).getEncoded();
  }
}
