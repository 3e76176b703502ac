package io.starling.wamp.serializer;

import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the parts of a result that its receiver could not read. The router's pages and lists
 * repeat what many clients have sent, and one such item must not spoil the others.
 *
 * <p>The fields {@code args} and {@code kwargs} are application data, and are never changed in
 * part. In an item of a list they become null, and elsewhere they stay as they are.
 *
 * <p>Threads: belongs to one thread.
 */
@SuppressWarnings("ReferenceEquality") // An unchanged value is the same object.
public final class ReadableValues {

  /** Leaves room for the message within the limits of common decoders, which start at 400. */
  private static final int DEPTH_MAX = 384;

  /** JSON needs six bytes for a control character. */
  private static final int GROWTH_MAX = 6;

  /** Room for the other fields of an item and its page. */
  private static final int ENVELOPE_BYTES = 2048;

  private final PayloadReader payloads;
  private final SerializerFormat format;
  private final int itemBytesMax;

  /**
   * Creates an instance for one receiver.
   *
   * @param format null for a receiver inside the cluster
   */
  public ReadableValues(
      PayloadReader payloads, @Nullable SerializerFormat format, int messageSizeMax) {
    this.payloads = payloads;
    this.format = format == null ? SerializerFormat.CBOR : format;
    this.itemBytesMax = Math.max(messageSizeMax / 2, messageSizeMax - ENVELOPE_BYTES);
  }

  /** Returns how many bytes of items fit a message in every format. */
  public static int pageBytes(int messageSizeMax) {
    return messageSizeMax / GROWTH_MAX;
  }

  /** Returns a result with readable positional values. */
  public Payload result(Payload result) {
    if (!(result instanceof ValuePayload values)) {
      return result;
    }
    Collection<?> args = list(values.args(), 0, false);
    return args == values.args() ? result : Payload.of(new ArrayList<>(args), values.kwargs());
  }

  /** Returns a readable item of a list. */
  public Map<?, ?> item(Map<?, ?> item) {
    return dict(item, 0, true);
  }

  private @Nullable Object value(@Nullable Object value, int depth, boolean isInList) {
    return switch (value) {
      case String text when isInvalidBinary(text) -> "\uFFFD" + text.substring(1);
      case Uri uri when isInvalidBinary(uri.text()) -> value(uri.text(), depth, isInList);
      case BigInteger integer when !fits(integer) -> null;
      case Collection<?> list -> depth < DEPTH_MAX ? list(list, depth + 1, true) : null;
      case Map<?, ?> dict -> depth < DEPTH_MAX ? dict(dict, depth + 1, isInList) : null;
      case null, default -> value;
    };
  }

  private boolean isInvalidBinary(String text) {
    if (format != SerializerFormat.JSON || !text.startsWith("\0")) {
      return false;
    }
    try {
      Base64.getDecoder().decode(text.substring(1));
      return false;
    } catch (IllegalArgumentException unreadable) {
      return true;
    }
  }

  private boolean fits(BigInteger integer) {
    return format == SerializerFormat.MSGPACK
        ? integer.bitLength() < Long.SIZE + (integer.signum() > 0 ? 1 : 0)
        : integer.bitLength() <= TokenReader.DIGITS_MAX * 33 / 10;
  }

  private Collection<?> list(Collection<?> list, int depth, boolean isInList) {
    List<@Nullable Object> copy = null;
    int index = 0;
    for (Object element : list) {
      Object readable = value(element, depth, isInList);
      if (readable != element) {
        copy = copy == null ? new ArrayList<>(list) : copy;
        copy.set(index, readable);
      }
      index++;
    }
    return copy == null ? list : copy;
  }

  private Map<?, ?> dict(Map<?, ?> dict, int depth, boolean isInList) {
    Map<Object, @Nullable Object> copy = null;
    for (Map.Entry<?, ?> field : dict.entrySet()) {
      Object readable = field.getValue();
      if (!"args".equals(field.getKey()) && !"kwargs".equals(field.getKey())) {
        readable = value(readable, depth, isInList);
      } else if (isInList && (!isReadable(readable, depth) || isTooLarge(dict))) {
        readable = null;
      }
      if (readable != field.getValue()) {
        copy = copy == null ? new LinkedHashMap<>(dict) : copy;
        copy.put(field.getKey(), readable);
      }
    }
    return copy == null ? dict : copy;
  }

  private boolean isTooLarge(Map<?, ?> item) {
    return size(item.get("args")) + size(item.get("kwargs")) > itemBytesMax;
  }

  /** Transcodes only arguments that could grow to half of the limit. */
  private long size(@Nullable Object arguments) {
    if (!(arguments instanceof EncodedValue encoded)) {
      return 0;
    }
    return encoded.payload().format() == format || 2L * GROWTH_MAX * encoded.length() < itemBytesMax
        ? encoded.length()
        : new ValueCodec(format).write(encoded).length;
  }

  private boolean isReadable(@Nullable Object arguments, int depth) {
    if (!(arguments instanceof EncodedValue encoded)) {
      return value(arguments, depth, true) == arguments;
    }
    if (encoded.length() == 0) {
      return true;
    }
    TokenReader in = payloads.reader(encoded.payload().format());
    in.begin(encoded.payload().buffer(), encoded.index(), encoded.length());
    try {
      return isNextReadable(in, depth);
    } catch (ProtocolViolation unreadable) {
      return false;
    } finally {
      in.end();
    }
  }

  private boolean isNextReadable(TokenReader in, int depth) {
    ValueKind kind = in.next();
    if (kind == ValueKind.LIST || kind == ValueKind.DICT) {
      boolean isReadable = depth < DEPTH_MAX;
      while (isReadable && in.more()) {
        if (kind == ValueKind.DICT) {
          ValueReader.key(in);
        }
        isReadable = isNextReadable(in, depth + 1);
      }
      return isReadable;
    }
    boolean isJson = format == SerializerFormat.JSON || in.format == SerializerFormat.JSON;
    if (isJson && kind == ValueKind.STRING && in.textLength > 0 && in.text[in.textStart] == 0) {
      ValueReader.base64(in);
    }
    return true;
  }
}
