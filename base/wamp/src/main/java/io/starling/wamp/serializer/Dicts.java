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
 * Dicts of application values as bytes of their own, apart from messages: what is kept in files.
 * See {@link ValuePayload} for the values.
 *
 * <p>Threads: safe for all.
 */
public final class Dicts {

  /** What every release can read. */
  private static final int NESTING_MAX = 64;

  private Dicts() {}

  /**
   * Writes a dict, in the order of its keys; equal dicts of equal order make equal bytes.
   *
   * @throws IllegalArgumentException when a value is not of one of the types
   * @throws UnrepresentableException when the format cannot express it
   */
  public static byte[] write(
      SerializerFormat format, Map<String, ? extends @Nullable Object> dict) {
    TokenWriter out = Formats.writer(format);
    ValueWriter.write(dict, out);
    return Arrays.copyOf(out.bytes, out.length);
  }

  /**
   * Reads a dict, which all of the bytes have to be; it may hold nulls, and is the caller's.
   *
   * @throws io.starling.wamp.message.ProtocolViolation when they are something else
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
