package io.starling.store;

import java.io.IOException;

/**
 * Converts values between their form in memory and on disk, for example to encrypt them. It must be
 * able to decode everything that it has ever encoded in a directory. A checkpoint re-encodes all
 * values.
 *
 * <p>Threads: any, several at once.
 */
public interface ValueCodec {

  /** Leaves values as they are. */
  ValueCodec PLAIN =
      new ValueCodec() {
        @Override
        public byte[] encode(Key key, String field, byte[] value) {
          return value;
        }

        @Override
        public byte[] decode(Key key, String field, byte[] stored) {
          return stored;
        }
      };

  /** Returns the stored form of a value. */
  byte[] encode(Key key, String field, byte[] value);

  /**
   * Returns the value for a stored form.
   *
   * @throws IOException if it cannot be decoded; the store then does not open
   */
  byte[] decode(Key key, String field, byte[] stored) throws IOException;
}
