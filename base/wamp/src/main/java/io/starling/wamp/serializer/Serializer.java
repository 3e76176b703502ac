package io.starling.wamp.serializer;

import io.netty.buffer.ByteBuf;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes WAMP messages in one format (WAMP, "Serializations").
 *
 * <p>Only the envelope is parsed. The payload is fully validated, but stays in its buffer.
 *
 * <p>An instance reuses its state, so it belongs to one thread. Get one from {@link Serializers}.
 */
public interface Serializer {

  /** Returns the format. */
  SerializerFormat format();

  /**
   * Reads one message from all readable bytes of a buffer. The message's payload borrows the
   * buffer; no reference is taken and the buffer's indexes are not moved.
   *
   * @throws ProtocolViolation when the bytes are not exactly one well-formed message
   */
  default Message read(ByteBuf frame) {
    return read(frame, Conformance.STRICT);
  }

  /**
   * Like {@link #read(ByteBuf)}, with a conformance level.
   *
   * @throws ProtocolViolation if the bytes are not a valid message; in lenient mode, it identifies
   *     the request if that can be answered
   */
  Message read(ByteBuf frame, Conformance conformance);

  /**
   * Appends one message. A payload in this format is copied, and any other is transcoded.
   *
   * @throws IllegalArgumentException if a {@link io.starling.wamp.message.ValuePayload} has an
   *     object that is not an application value; nothing is written
   * @throws UnrepresentableException if this format cannot represent a value of the payload; the
   *     buffer's writer index is unchanged
   */
  void write(Message message, ByteBuf out);

  /**
   * Appends a message up to its arguments, if the received bytes can supply the rest. This avoids
   * copying large payloads.
   *
   * @return the rest of the message, which the caller must release; or null if nothing was written
   */
  @Nullable ByteBuf writeBeginning(Message message, ByteBuf out);

  /**
   * Returns the positional arguments of a payload as application values; mutable, may be empty.
   *
   * <p>This method and {@link #kwargs} do not limit memory, and are for client applications. Code
   * that runs in a node uses {@link PayloadReader}.
   *
   * @param payload a payload of any format
   * @throws ProtocolViolation when a value is well-formed but cannot be an application value: a
   *     binary value in JSON that is not base64, a key that is neither string nor integer, an
   *     integer of more than 1000 digits
   */
  List<Object> args(Payload payload);

  /**
   * Returns the keyword arguments of a payload as application values; mutable, may be empty.
   *
   * @throws ProtocolViolation as {@link #args}
   */
  Map<String, Object> kwargs(Payload payload);

  /**
   * Parses a buffer's readable bytes as a dict of application values, for documents that are not
   * WAMP messages.
   *
   * @throws ProtocolViolation if the bytes are not exactly one well-formed dict
   */
  Map<String, Object> dict(ByteBuf document);
}
