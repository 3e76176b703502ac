package io.starling.transport.limits;

import io.starling.settings.ByteSize;
import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * How large a message of a client may be.
 *
 * @param messageSize before compression
 * @param nesting levels of lists and dictionaries
 */
public record MessageLimits(
    @Key(
            fallback = "4MiB",
            min = "1KiB",
            max = "64MiB",
            doc = "Maximum message size. Raw sockets announce a power of two, up to 16 MiB.")
        ByteSize messageSize,
    @Key(
            fallback = "512",
            min = "8",
            max = "1024",
            doc = "Maximum nesting depth of lists and dictionaries in a message.")
        int nesting) {

  /** The defaults. */
  public static final MessageLimits DEFAULT = Schema.defaults(MessageLimits.class);

  /** Returns the same limits with another size, in octets. */
  public MessageLimits withSize(int octets) {
    return new MessageLimits(new ByteSize(octets), nesting);
  }
}
