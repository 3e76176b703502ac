package io.starling.security.sealing;

import io.starling.wamp.auth.Hashes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The keys for encryption at rest. The first one encrypts, and all of them decrypt. To rotate, put
 * a new key first, and keep the old ones until nothing needs them.
 *
 * <p>Threads: immutable. Never shows a key in {@code toString}.
 */
public final class KeyRing {

  /** No keys: nothing is encrypted. */
  public static final KeyRing EMPTY = new KeyRing(List.of());

  static final int KEY_BYTES = 32;
  static final int ID_BYTES = 4;

  private final Map<Integer, SecretKey> keys = new LinkedHashMap<>();
  private final List<Integer> ids = new ArrayList<>();

  private KeyRing(List<byte[]> secrets) {
    for (byte[] secret : secrets) {
      int id = idOf(secret);
      if (keys.put(id, new SecretKeySpec(secret, "AES")) != null) {
        throw new IllegalArgumentException(
            "the key " + HexFormat.of().toHexDigits(id) + " appears twice");
      }
      ids.add(id);
    }
  }

  /**
   * Parses one key per line, each 32 random bytes in Base64. Empty lines and lines that start with
   * {@code #} are ignored.
   *
   * @throws IllegalArgumentException with the number of the invalid line, but not its content
   */
  public static KeyRing parse(String text) {
    List<byte[]> secrets = new ArrayList<>();
    int number = 0;
    for (String line : text.lines().map(String::strip).toList()) {
      number++;
      if (!line.isEmpty() && !line.startsWith("#")) {
        secrets.add(secret(line, number));
      }
    }
    if (secrets.isEmpty()) {
      throw new IllegalArgumentException("contains no key");
    }
    return new KeyRing(secrets);
  }

  private static byte[] secret(String line, int number) {
    byte[] secret;
    try {
      secret = Base64.getDecoder().decode(line);
    } catch (IllegalArgumentException _) {
      secret = new byte[0];
    }
    if (secret.length != KEY_BYTES) {
      throw new IllegalArgumentException(
          "line " + number + " is not the Base64 of " + KEY_BYTES + " bytes");
    }
    return secret;
  }

  /** Returns a key's public id: the first bytes of its SHA-256. */
  private static int idOf(byte[] secret) {
    byte[] hash = Hashes.sha256().digest(secret);
    return ByteBuffer.wrap(hash).getInt();
  }

  /** Returns whether there is no key. */
  public boolean isEmpty() {
    return ids.isEmpty();
  }

  /** Returns the id of the key that encrypts; empty without keys. */
  public String currentId() {
    return isEmpty() ? "" : HexFormat.of().toHexDigits(ids.getFirst());
  }

  int current() {
    return ids.getFirst();
  }

  @Nullable SecretKey key(int id) {
    return keys.get(id);
  }

  @Override
  public String toString() {
    return ids.stream().map(id -> HexFormat.of().toHexDigits(id)).toList().toString();
  }
}
