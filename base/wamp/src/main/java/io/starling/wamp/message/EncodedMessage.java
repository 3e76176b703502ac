package io.starling.wamp.message;

import io.netty.buffer.ByteBuf;

/**
 * An already serialized message, kept for replay or for sending from another thread. Serializers
 * copy it unchanged, and never return one.
 *
 * <p>Immutable; safe for all threads.
 */
public final class EncodedMessage implements Message {

  private final MessageType type;
  private final SerializerFormat format;
  private final byte[] bytes;

  /**
   * Creates a message from a copy of its encoded bytes.
   *
   * @param encoded its readable bytes are exactly one message
   */
  public EncodedMessage(MessageType type, SerializerFormat format, ByteBuf encoded) {
    this.type = type;
    this.format = format;
    this.bytes = new byte[encoded.readableBytes()];
    encoded.getBytes(encoded.readerIndex(), bytes);
  }

  @Override
  public MessageType type() {
    return type;
  }

  /** Returns the only format in which it can be written. */
  public SerializerFormat format() {
    return format;
  }

  /** Returns the length in bytes. */
  public int length() {
    return bytes.length;
  }

  /** Returns the bytes without copying them; the caller must not change them. */
  public byte[] bytes() {
    return bytes;
  }

  /** Appends the message to a buffer. */
  public void writeTo(ByteBuf out) {
    out.writeBytes(bytes);
  }
}
