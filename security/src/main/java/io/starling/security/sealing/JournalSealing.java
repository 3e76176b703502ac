package io.starling.security.sealing;

import io.starling.store.Key;
import io.starling.store.log.JournalKeys;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Encrypts journal keys with the store's keys.
 *
 * <p>Threads: safe for all.
 */
public final class JournalSealing implements JournalKeys {

  private static final Key NAME = new Key("", "journal", "key");

  private final KeyRing keys;
  private final SealingCodec codec;

  /** With an empty key ring, new journals are plaintext and encrypted ones are unreadable. */
  public JournalSealing(KeyRing keys) {
    this.keys = keys;
    this.codec = new SealingCodec(keys);
  }

  @Override
  public boolean encrypt() {
    return !keys.isEmpty();
  }

  @Override
  public byte[] seal(byte[] key) {
    return codec.encode(NAME, "", key);
  }

  @Override
  public byte[] open(byte[] sealed) throws IOException {
    return codec.decode(NAME, "", sealed);
  }

  @Override
  public boolean isPresent(byte[] sealed) {
    return !keys.isEmpty() && ByteBuffer.wrap(sealed).getInt(1) == keys.current();
  }
}
