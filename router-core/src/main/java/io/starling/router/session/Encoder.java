package io.starling.router.session;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.router.port.SharedFrames;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.UnrepresentableException;
import org.jspecify.annotations.Nullable;

/**
 * Encodes messages that are sent more than once or by another loop. A message with many receivers
 * is encoded once per format.
 *
 * <p>Threads: belongs to one loop.
 */
final class Encoder {

  private static final int SCRATCH_MAX = 1 << 20;

  private final Runnable onRounded;
  private @Nullable Serializers serializers;
  private ByteBuf scratch = Unpooled.EMPTY_BUFFER;

  /**
   * Creates an encoder.
   *
   * @param onRounded see {@link Serializers#Serializers(int, Runnable)}
   */
  Encoder(Runnable onRounded) {
    this.onRounded = onRounded;
  }

  /**
   * Returns the bytes of a message.
   *
   * @param frames of the message's other receivers; null if it has none
   * @throws UnrepresentableException when the format cannot express its payload
   */
  EncodedMessage encode(Message message, SerializerFormat format, @Nullable SharedFrames frames) {
    if (message instanceof EncodedMessage encoded) {
      return encoded;
    }
    return frames == null
        ? encode(message, format)
        : frames.onHeap().computeIfAbsent(format, _ -> encode(message, format));
  }

  /** Returns this loop's serializer. */
  Serializer serializer(SerializerFormat format) {
    Serializers present = serializers;
    if (present == null) {
      present = new Serializers(Serializers.NESTING_LIMIT, onRounded);
      serializers = present;
    }
    return present.of(format);
  }

  private EncodedMessage encode(Message message, SerializerFormat format) {
    if (scratch.capacity() == 0 || scratch.capacity() > SCRATCH_MAX) {
      scratch = Unpooled.buffer();
    }
    scratch.clear();
    serializer(format).write(message, scratch);
    return new EncodedMessage(message.type(), format, scratch);
  }
}
