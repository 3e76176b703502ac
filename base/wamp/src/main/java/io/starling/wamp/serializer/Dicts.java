package io.starling.wamp.serializer;

import io.netty.buffer.Unpooled;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.ValuePayload;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serializes standalone dicts of application values, such as those stored in files. See {@link
 * ValuePayload} for the value types.
 *
 * <p>Threads: safe for all.
 */
public final class Dicts {

  /** The nesting that every release can read. */
  private static final int NESTING_MAX = 64;

  private Dicts() {}

  /**
   * Writes a dict in its iteration order. Equal dicts with the same order give equal bytes.
   *
   * @throws IllegalArgumentException if a value has an unsupported type
   * @throws UnrepresentableException if the format cannot represent a value
   */
  public static byte[] write(
      SerializerFormat format, Map<String, ? extends @Nullable Object> dict) {
    TokenWriter out = Formats.writer(format);
    ValueWriter.write(dict, out);
    return Arrays.copyOf(out.bytes, out.length);
  }

  /**
   * Parses bytes that are exactly one dict. The caller owns the map, which may hold nulls.
   *
   * @throws io.starling.wamp.message.ProtocolViolation if the bytes are anything else
   */
  public static Map<String, Object> read(SerializerFormat format, byte[] bytes) {
    try {
      return read(format, bytes, NESTING_MAX);
    } catch (ProtocolViolation unreadable) {
      // A stored dict can be deeper than a new one may be. Its reader costs more.
      return read(format, bytes, Serializers.NESTING_LIMIT);
    }
  }

  private static Map<String, Object> read(SerializerFormat format, byte[] bytes, int nestingMax) {
    return new PayloadReader(nestingMax).dict(format, Unpooled.wrappedBuffer(bytes), ignored -> {});
  }

  /**
   * Checks a dict before it is stored for other nodes.
   *
   * @throws IllegalArgumentException if not every release can read it
   */
  public static void requireStorable(SerializerFormat format, byte[] bytes) {
    try {
      parsedSize(format, bytes);
    } catch (ProtocolViolation unreadable) {
      throw new IllegalArgumentException(
          "a stored value is limited to "
              + NESTING_MAX
              + " levels of nesting, and numbers of "
              + TokenReader.DIGITS_MAX
              + " digits",
          unreadable);
    }
  }

  /**
   * Returns about how many bytes of memory {@link #read} would allocate, without creating values.
   *
   * @throws io.starling.wamp.message.ProtocolViolation if the bytes are not a dict
   */
  public static long parsedSize(SerializerFormat format, byte[] bytes) {
    EncodedPayload asKeywords =
        new EncodedPayload(format, Unpooled.wrappedBuffer(bytes), 0, 0, 0, bytes.length);
    return new PayloadReader(NESTING_MAX).parsedSize(asKeywords);
  }
}
