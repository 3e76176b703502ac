package io.starling.transport.limits;

import io.starling.settings.ByteSize;
import io.starling.settings.Key;
import io.starling.settings.Schema;

/**
 * Limits on the size of a client's message.
 *
 * @param messageSize the uncompressed size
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

  public static final MessageLimits DEFAULT = Schema.defaults(MessageLimits.class);

  public MessageLimits withSize(int octets) {
    return new MessageLimits(new ByteSize(octets), nesting);
  }
}
