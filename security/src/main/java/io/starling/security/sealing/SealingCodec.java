package io.starling.security.sealing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.store.Key;
import io.starling.store.ValueCodec;
import io.starling.wamp.auth.RandomBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the values of a store with AES-256-GCM (NIST SP 800-38D). A value is bound to its entry
 * and field, so it cannot be decrypted in another place. Entry names are not encrypted.
 *
 * <p>Layout: the byte 1, the key id (4 bytes), a random nonce (12 bytes), the value with its tag.
 * Any other value is plaintext, written without a key. Plaintext must therefore never begin with
 * the byte 1; CBOR maps and printable text do not. With random nonces a key is safe for 2^32
 * values, and each checkpoint encrypts all values again: rotate the key long before.
 *
 * <p>Threads: safe for all.
 */
public final class SealingCodec implements ValueCodec {

  private static final byte SEALED = 1;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final int HEAD_BYTES = 1 + KeyRing.ID_BYTES + NONCE_BYTES;

  private final KeyRing keys;

  /** Creates a codec. Without keys, it writes plaintext and cannot read encrypted values. */
  public SealingCodec(KeyRing keys) {
    this.keys = keys;
  }

  @Override
  public byte[] encode(Key key, String field, byte[] value) {
    if (keys.isEmpty()) {
      return value;
    }
    byte[] nonce = RandomBytes.of(NONCE_BYTES);
    SecretKey secret = keys.key(keys.current());
    try {
      Cipher cipher = cipher(Cipher.ENCRYPT_MODE, secret, nonce, key, field);
      ByteBuffer sealed = ByteBuffer.allocate(HEAD_BYTES + value.length + TAG_BITS / Byte.SIZE);
      sealed.put(SEALED).putInt(keys.current()).put(nonce);
      cipher.doFinal(ByteBuffer.wrap(value), sealed);
      return sealed.array();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support AES/GCM", e);
    }
  }

  @Override
  public byte[] decode(Key key, String field, byte[] stored) throws IOException {
    if (stored.length < HEAD_BYTES || stored[0] != SEALED) {
      return stored;
    }
    ByteBuffer sealed = ByteBuffer.wrap(stored);
    sealed.get();
    int id = sealed.getInt();
    byte[] nonce = new byte[NONCE_BYTES];
    sealed.get(nonce);
    SecretKey secret = keys.key(id);
    if (secret == null) {
      throw new IOException(
          key
              + " is encrypted with the key "
              + HexFormat.of().toHexDigits(id)
              + ", but store.keys has only "
              + keys
              + "; add the missing key to store.keys");
    }
    try {
      Cipher cipher = cipher(Cipher.DECRYPT_MODE, secret, nonce, key, field);
      return cipher.doFinal(stored, sealed.position(), sealed.remaining());
    } catch (AEADBadTagException e) {
      throw new IOException(
          key
              + " cannot be decrypted: the stored value is damaged, or was copied from another"
              + " entry",
          e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support AES/GCM", e);
    }
  }

  private static Cipher cipher(
      int mode, @Nullable SecretKey secret, byte[] nonce, Key key, String field)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, secret, new GCMParameterSpec(TAG_BITS, nonce));
    for (String name : new String[] {key.realm(), key.type(), key.id(), field}) {
      byte[] bytes = name.getBytes(UTF_8);
      cipher.updateAAD(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
      cipher.updateAAD(bytes);
    }
    return cipher;
  }
}
