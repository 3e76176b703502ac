package io.starling.wamp.message;

import io.starling.wamp.message.EncodedPayload.Transcodings.Part;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Arguments that were received, as one value among those of a {@link ValuePayload}: a router
 * repeats what somebody else said, without having looked into it. A serializer copies or transcodes
 * them. Absent arguments are empty ones; those that its format cannot express become null.
 *
 * @param payload whose arguments; its bytes must be there until the message is written
 * @param part which of its arguments
 */
public record EncodedValue(EncodedPayload payload, Part part) {

  /** Returns the arguments of any payload as a value, without a look into them. */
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

  /** Returns where they begin in the payload's buffer. */
  public int index() {
    return part == Part.ARGS ? payload.argsIndex() : payload.kwargsIndex();
  }

  /** Returns the number of their bytes; 0 when the payload has none. */
  public int length() {
    return part == Part.ARGS ? payload.argsLength() : payload.kwargsLength();
  }
}
