package io.starling.security.authentication;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.starling.security.token.SecretStore;
import io.starling.wamp.auth.Hashes;
import io.starling.wamp.auth.RandomBytes;
import io.starling.wamp.uri.Uri;
import java.text.ParseException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The secret from which decoys and lock-out keys are derived. A new secret would change the salts
 * of decoys, but not of real users. It therefore survives restarts, and is the same on all nodes
 * that share their users.
 *
 * <p>Threads: safe for all.
 */
public final class LoginSecret {

  /** The minimum length. */
  public static final int BYTES = 32;

  /** Its kind in a {@link SecretStore}. */
  public static final String KIND = "login_secret";

  private static final Uri NO_REALM = Uri.of("");

  private volatile byte[] key;
  private volatile byte[] previousKey;
  private volatile boolean isStored;

  private LoginSecret(byte[] secret) {
    this.key = keyOf(secret);
    this.previousKey = key;
  }

  private static byte[] keyOf(byte[] secret) {
    if (secret.length < BYTES) {
      throw new IllegalArgumentException("the secret has " + secret.length + " bytes");
    }
    return secret.clone();
  }

  /**
   * Wraps secret bytes.
   *
   * @param secret at least {@value #BYTES} bytes
   */
  public static LoginSecret of(byte[] secret) {
    return new LoginSecret(secret);
  }

  /**
   * Returns the stored secret. A node that joins a cluster adopts the cluster's.
   *
   * @param made supplies the secret if none is stored
   */
  public static LoginSecret in(SecretStore secrets, Supplier<byte[]> made) {
    LoginSecret secret = following(secrets);
    secret.storeIfAbsent(secrets, made);
    return secret;
  }

  /** Stores a first secret, unless the store that this one follows has one. */
  public void storeIfAbsent(SecretStore secrets, Supplier<byte[]> made) {
    if (!isStored) {
      String text = JSONObjectUtils.toJSONString(Map.of(KIND, encode(made.get())));
      secrets.change(
          writing -> {
            writing.put(new SecretStore.Entry(NO_REALM, KIND, "", text, null));
            return true;
          });
    }
  }

  /**
   * Returns the stored secret, which is random until the store has one. It stores none, because the
   * earlier of two secrets wins, and an early start or a slow clock would replace the cluster's.
   */
  public static LoginSecret following(SecretStore secrets) {
    LoginSecret secret = new LoginSecret(RandomBytes.of(BYTES));
    secrets.follow(
        KIND,
        together ->
            together.forEach(
                kept -> {
                  SecretStore.Entry entry = kept.after();
                  if (entry != null) {
                    secret.adopt(keyOf(decode(entry.value())));
                  }
                }));
    return secret;
  }

  private void adopt(byte[] stored) {
    if (!Arrays.equals(stored, key)) {
      previousKey = key;
      key = stored;
    }
    isStored = true; // Last, because its readers then rely on the key.
  }

  /** Returns the secret that this process had before it took its cluster's, or else a copy. */
  public LoginSecret previous() {
    return of(previousKey);
  }

  /** Returns false while a secret from {@link #following} is still random. */
  public boolean isStored() {
    return isStored;
  }

  private static String encode(byte[] secret) {
    return Base64.getEncoder().encodeToString(secret);
  }

  private static byte[] decode(String text) {
    try {
      return Base64.getDecoder()
          .decode(JSONObjectUtils.getString(JSONObjectUtils.parse(text), KIND));
    } catch (ParseException e) {
      throw new IllegalArgumentException("this is not a login secret", e);
    }
  }

  /** Returns the 32-byte HMAC-SHA256 of a string. */
  public byte[] hmac(String text) {
    return Hashes.hmacSha256(key, text);
  }
}
