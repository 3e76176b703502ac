package io.starling.store.log;

import java.io.IOException;

/**
 * Encrypts a journal's data key. That key is stored next to the entries, so rotating the store's
 * keys rewrites no entry.
 *
 * <p>Threads: safe for all.
 */
public interface JournalKeys {

  /** Encrypts nothing. */
  JournalKeys NONE =
      new JournalKeys() {
        @Override
        public boolean encrypt() {
          return false;
        }

        @Override
        public byte[] seal(byte[] key) {
          throw new IllegalStateException("there is no key to encrypt with");
        }

        @Override
        public byte[] open(byte[] sealed) throws IOException {
          throw new IOException("the data is encrypted, but no key is configured");
        }

        @Override
        public boolean isPresent(byte[] sealed) {
          return true;
        }
      };

  /** Returns whether new journals are encrypted. */
  boolean encrypt();

  /** Encrypts a data key. */
  byte[] seal(byte[] key);

  /**
   * Decrypts a data key.
   *
   * @throws IOException if it cannot be decrypted; the message names what is missing
   */
  byte[] open(byte[] sealed) throws IOException;

  /** Returns whether a data key is encrypted with the current key. */
  boolean isPresent(byte[] sealed);
}
