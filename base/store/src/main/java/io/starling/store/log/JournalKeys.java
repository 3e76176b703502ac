package io.starling.store.log;

import java.io.IOException;

/**
 * Encrypts the key that a journal has for its entries. It lies beside them, so when the keys of the
 * store change, no entry needs to be written anew.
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

  /** Returns a key encrypted. */
  byte[] seal(byte[] key);

  /**
   * Returns the key that something was made of.
   *
   * @throws IOException when it cannot be decrypted; the message tells what is missing
   */
  byte[] open(byte[] sealed) throws IOException;

  /** Returns whether a key is encrypted as new ones are. */
  boolean isPresent(byte[] sealed);
}
