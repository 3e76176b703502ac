package io.starling.security.password;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.security.model.Kdf;
import io.starling.security.model.PasswordRecord;
import io.starling.wamp.auth.DeviceSecret;
import io.starling.wamp.auth.Hashes;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;

/**
 * The SHA-256 hash of a {@link DeviceSecret}. It is stored as a WAMP-CRA record whose salt names
 * the scheme. It only verifies a secret that the client sends, and is never used for a challenge.
 */
public final class DeviceSecretHash {

  private static final String SCHEME = "device-secret$sha256";
  private static final int HASH_BYTES = 32;

  private DeviceSecretHash() {}

  static PasswordRecord of(String secret) {
    return new PasswordRecord.Cra(new Kdf.Pbkdf2(1), HASH_BYTES, SCHEME, hash(secret));
  }

  /** Returns whether a record holds such a hash. */
  public static boolean isIn(PasswordRecord record) {
    return record instanceof PasswordRecord.Cra cra && cra.salt().equals(SCHEME);
  }

  /** Checks a secret against a user's records. It is hashed even if the user has none. */
  public static boolean verify(String secret, List<PasswordRecord> records) {
    byte[] presented = hash(secret).getBytes(UTF_8);
    return records.stream()
        .filter(DeviceSecretHash::isIn)
        .map(record -> ((PasswordRecord.Cra) record).saltedPassword().getBytes(UTF_8))
        .anyMatch(stored -> MessageDigest.isEqual(presented, stored));
  }

  private static String hash(String secret) {
    return Base64.getEncoder().encodeToString(Hashes.sha256(secret));
  }
}
