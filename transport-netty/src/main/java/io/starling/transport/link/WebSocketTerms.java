package io.starling.transport.link;

import io.starling.wamp.message.SerializerFormat;

/**
 * The parameters negotiated in the WebSocket handshake.
 *
 * @param format the serializer
 * @param batched whether WebSocket messages hold batches of WAMP messages
 * @param compression whether messages may be compressed, and how the client does it
 * @param deflateMin the smallest message that the router compresses
 * @param deflateMax the largest one: the client's window size, because such a message cannot refer
 *     beyond the window
 */
public record WebSocketTerms(
    SerializerFormat format,
    boolean batched,
    Compression compression,
    int deflateMin,
    int deflateMax) {

  /** How the client compresses messages. The router never uses context takeover. */
  public enum Compression {
    /** No compression. */
    NONE,
    /** Each message is compressed independently. */
    EACH_MESSAGE,
    /** A message may refer to earlier ones (context takeover). */
    CONTINUED
  }

  /** Returns whether messages may be compressed. */
  boolean deflate() {
    return compression != Compression.NONE;
  }
}
