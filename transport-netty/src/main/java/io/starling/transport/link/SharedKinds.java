package io.starling.transport.link;

import io.starling.router.port.SharedFrames;

/**
 * The keys under which links share encoded frames. Links with the same key send identical bytes. A
 * key stands for a serializer, a framing, and whether messages are compressed or batched.
 */
final class SharedKinds {

  private static final int RAW = 0;
  private static final int PLAIN = 3;
  private static final int DEFLATED = 6;
  private static final int BATCHED = 9;
  private static final int BARE = 12;
  private static final int FRAGMENTS = 15;
  private static final int DEFLATED_FRAGMENTS = 18;

  /** The payload of a {@link StreamProtocol}'s packet. */
  static final int STREAM_PAYLOAD = 21;

  /** Not shared. */
  static final int NONE = -1;

  static {
    if (STREAM_PAYLOAD >= SharedFrames.KINDS) {
      throw new IllegalStateException("more kinds of frames than SharedFrames can hold");
    }
  }

  private SharedKinds() {}

  static int rawSocket(int format) {
    return RAW + format;
  }

  static int webSocket(int format, boolean deflated) {
    return (deflated ? DEFLATED : PLAIN) + format;
  }

  static int fragments(int format, boolean deflated) {
    return (deflated ? DEFLATED_FRAGMENTS : FRAGMENTS) + format;
  }

  /** Only for formats whose batches look the same for all clients. */
  static int batched(int format) {
    return BATCHED + format;
  }

  /** For HTTP transports, where the response or the event is the frame. */
  static int bare(int format) {
    return BARE + format;
  }
}
