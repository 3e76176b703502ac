package io.starling.wamp.message;

import io.starling.wamp.message.EncodedPayload.Transcodings.Part;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Received arguments, embedded unparsed as one value of a {@link ValuePayload}. A serializer copies
 * or transcodes them. Absent arguments are written as empty, and those that its format cannot
 * represent as null.
 *
 * @param payload the source, whose bytes must stay valid until the message is written
 * @param part the positional or the keyword arguments
 */
public record EncodedValue(EncodedPayload payload, Part part) {

  /** Returns the arguments of any payload as a value, without parsing them. */
  public static Object of(Payload payload, Part part) {
    return switch (payload) {
      case EncodedPayload encoded -> new EncodedValue(encoded, part);
      case ValuePayload values when part == Part.ARGS -> values.args();
      case ValuePayload values -> values.kwargs();
    };
  }

  /** Returns whether a value is or contains one, so that only a WAMP serializer can write it. */
  public static boolean occursIn(@Nullable Object value) {
    if (value instanceof Collection<?> elements) {
      for (Object element : elements) {
        if (occursIn(element)) {
          return true;
        }
      }
    }
    return value instanceof Map<?, ?> map ? occursIn(map.values()) : value instanceof EncodedValue;
  }

  /** Returns the arguments' index in the payload's buffer. */
  public int index() {
    return part == Part.ARGS ? payload.argsIndex() : payload.kwargsIndex();
  }

  /** Returns the arguments' length in bytes, or 0 if the payload has none. */
  public int length() {
    return part == Part.ARGS ? payload.argsLength() : payload.kwargsLength();
  }
}
