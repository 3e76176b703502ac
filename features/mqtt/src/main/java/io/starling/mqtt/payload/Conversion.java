package io.starling.mqtt.payload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.kit.files.MediaTypes;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.EncodedPayload.Transcodings.Part;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.UnrepresentableException;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.uri.Uri;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the bytes of an MQTT message and WAMP arguments.
 *
 * <p>A <i>document</i> is one value in the format that the content type names, by default JSON. It
 * becomes the only argument without being re-encoded. Other bytes become a string or a binary
 * value. In the other direction, a single string or binary argument is sent bare. That rule would
 * strip the quotes from a document that is itself a string, so such a message is marked.
 */
public final class Conversion {

  private static final int CBOR_LIST_OF_ONE = 0x81;
  private static final int CBOR_BYTES = 2 << 5;
  private static final int CBOR_TEXT = 3 << 5;
  private static final int CBOR_INDEFINITE = 31;
  private static final String JSON_STARTS = "{[\"-0123456789tfn";
  private static final int OVERFLOW_EXPONENT_DIGITS = 3;
  private static final int OVERFLOW_DIGITS = 200;

  private static final ThreadLocal<Map<SerializerFormat, ValueCodec>> CODECS =
      ThreadLocal.withInitial(() -> new EnumMap<>(SerializerFormat.class));
  private static final ThreadLocal<PayloadReader> READERS =
      ThreadLocal.withInitial(() -> new PayloadReader(Serializers.NESTING_LIMIT));

  private Conversion() {}

  /** Returns the format of documents with a content type. */
  static SerializerFormat formatOf(@Nullable String contentType) {
    if (contentType == null) {
      return SerializerFormat.JSON;
    }
    String type = MediaTypes.withoutParameters(contentType);
    if (type.equals("application/cbor") || type.endsWith("+cbor")) {
      return SerializerFormat.CBOR;
    }
    return type.startsWith("application/") && type.endsWith("msgpack")
        ? SerializerFormat.MSGPACK
        : SerializerFormat.JSON;
  }

  /** Returns a content type if it names CBOR or MessagePack, and otherwise null. */
  public static @Nullable String binaryType(@Nullable String contentType) {
    return formatOf(contentType) == SerializerFormat.JSON ? null : contentType;
  }

  // To WAMP.

  /** Returns the arguments for a message's bytes: none for no bytes, and otherwise one. */
  static EncodedPayload toArguments(byte[] bytes, @Nullable String contentType) {
    if (bytes.length == 0) {
      return new EncodedPayload(SerializerFormat.CBOR, Unpooled.EMPTY_BUFFER, 0, 0, 0, 0);
    }
    EncodedPayload document = asDocument(bytes, formatOf(contentType));
    if (document != null) {
      return document;
    }
    ByteBuffer list = ByteBuffer.allocate(2 + Integer.BYTES + bytes.length);
    int major = isText(bytes) ? CBOR_TEXT : CBOR_BYTES;
    putCborHead(list.put((byte) CBOR_LIST_OF_ONE), major, bytes.length);
    int length = list.put(bytes).position();
    return new EncodedPayload(
        SerializerFormat.CBOR, Unpooled.wrappedBuffer(list.array()), 0, length, length, 0);
  }

  /** Returns a message's bytes as a string or a binary value, even if they are a document. */
  public static Object verbatim(byte[] bytes) {
    return isText(bytes) ? new String(bytes, UTF_8) : bytes;
  }

  /** WAMP's JSON cannot express a string that starts with U+0000. */
  private static boolean isText(byte[] bytes) {
    return (bytes.length == 0 || bytes[0] != 0)
        && ByteBufUtil.isText(Unpooled.wrappedBuffer(bytes), UTF_8);
  }

  private static void putCborHead(ByteBuffer out, int major, int length) {
    if (length < 24) {
      out.put((byte) (major | length));
    } else if (length <= 0xFF) {
      out.put((byte) (major | 24)).put((byte) length);
    } else if (length <= 0xFFFF) {
      out.put((byte) (major | 25)).putShort((short) length);
    } else {
      out.put((byte) (major | 26)).putInt(length);
    }
  }

  /** Returns whether bytes are a document that consists of one string or binary value. */
  static boolean isStringDocument(byte[] bytes, @Nullable String contentType) {
    SerializerFormat format = formatOf(contentType);
    return bytes.length > 0 && startsString(bytes, format) && asDocument(bytes, format) != null;
  }

  private static @Nullable EncodedPayload asDocument(byte[] bytes, SerializerFormat format) {
    if (format == SerializerFormat.JSON && JSON_STARTS.indexOf(firstOfJson(bytes)) < 0) {
      return null;
    }
    try {
      EncodedPayload document = (EncodedPayload) codec(format).argument(bytes);
      // A receiver with a binary serializer would miss a document that does not convert.
      boolean overflows =
          format == SerializerFormat.JSON
              && mayOverflow(bytes)
              && onlyArgument(document, SerializerFormat.MSGPACK) == null;
      return overflows ? null : document;
    } catch (ProtocolViolation | UnrepresentableException _) {
      return null;
    }
  }

  /** A number beyond the range of float64 has an exponent of three digits, or very many digits. */
  private static boolean mayOverflow(byte[] json) {
    int digits = 0;
    boolean isExponent = false;
    for (byte next : json) {
      if (next < '0' || next > '9') {
        digits = 0;
        isExponent = next == 'e' || next == 'E' || (next == '+' && isExponent);
      } else if (++digits >= (isExponent ? OVERFLOW_EXPONENT_DIGITS : OVERFLOW_DIGITS)) {
        return true;
      }
    }
    return false;
  }

  // To MQTT.

  /**
   * Returns the bytes for WAMP arguments, or null if their format cannot express them.
   *
   * @param isDocument whether a single string or binary argument is encoded, instead of sent bare
   */
  public static byte @Nullable [] toBytes(
      Payload payload, @Nullable String contentType, boolean isDocument) {
    if (payload.isEmpty()) {
      return new byte[0];
    }
    SerializerFormat target = formatOf(contentType);
    try {
      return READERS.get().isOneArgument(payload)
          ? ofOnlyArgument(payload, target, isDocument)
          : codec(target).write(asOneValue(payload));
    } catch (ProtocolViolation | UnrepresentableException _) {
      return null;
    }
  }

  /** Returns the JSON document that reports a failed call. */
  public static byte[] ofError(Uri error, Payload payload) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("error", error.text());
    document.putAll(bothParts(payload));
    return codec(SerializerFormat.JSON).write(document);
  }

  private static byte @Nullable [] ofOnlyArgument(
      Payload payload, SerializerFormat target, boolean isDocument) {
    SerializerFormat source =
        payload instanceof EncodedPayload encoded ? encoded.format() : SerializerFormat.CBOR;
    byte[] value = onlyArgument(payload, source);
    if (value != null && !isDocument && startsString(value, source)) {
      Object string = codec(source).read(value, _ -> {});
      return string instanceof byte[] binary ? binary : String.valueOf(string).getBytes(UTF_8);
    }
    return source == target ? value : onlyArgument(payload, target);
  }

  /** Encodes the list of arguments, and strips the list. Null if the format cannot express it. */
  private static byte @Nullable [] onlyArgument(Payload payload, SerializerFormat format) {
    byte[] list = codec(format).write(EncodedValue.of(payload, Part.ARGS));
    int first = list[0] & 0xFF;
    int head =
        switch (format) {
          case JSON -> first == '[' ? 1 : 0;
          case MSGPACK -> first == 0x91 ? 1 : first == 0xDC ? 3 : first == 0xDD ? 5 : 0;
          case CBOR -> first >> 5 == CBOR_LIST_OF_ONE >> 5 ? cborHeadSize(first & 31) : 0;
        };
    boolean hasEnd =
        format == SerializerFormat.JSON
            || (format == SerializerFormat.CBOR && (first & 31) == CBOR_INDEFINITE);
    return head == 0 ? null : Arrays.copyOfRange(list, head, list.length - (hasEnd ? 1 : 0));
  }

  private static int cborHeadSize(int info) {
    return info < 24 || info == CBOR_INDEFINITE ? 1 : 1 + (1 << (info - 24));
  }

  /** Several positional arguments are a list, keyword arguments a dict, and both a pair. */
  private static Object asOneValue(Payload payload) {
    boolean hasArgs;
    boolean hasKwargs;
    switch (payload) {
      case ValuePayload values -> {
        hasArgs = !values.args().isEmpty();
        hasKwargs = !values.kwargs().isEmpty();
      }
      case EncodedPayload encoded -> {
        hasArgs = encoded.argsLength() > 0;
        hasKwargs = encoded.kwargsLength() > 0;
      }
    }
    return hasArgs && hasKwargs
        ? bothParts(payload)
        : EncodedValue.of(payload, hasArgs ? Part.ARGS : Part.KWARGS);
  }

  private static Map<String, Object> bothParts(Payload payload) {
    Map<String, Object> both = new LinkedHashMap<>();
    both.put("args", EncodedValue.of(payload, Part.ARGS));
    both.put("kwargs", EncodedValue.of(payload, Part.KWARGS));
    return both;
  }

  /** Returns whether an encoded value starts like a string or a binary value. */
  private static boolean startsString(byte[] value, SerializerFormat format) {
    int first = value[0] & 0xFF;
    return switch (format) {
      case JSON -> firstOfJson(value) == '"';
      case CBOR -> first >= CBOR_BYTES && first < CBOR_TEXT + 32;
      case MSGPACK ->
          (first >= 0xA0 && first <= 0xBF)
              || (first >= 0xC4 && first <= 0xC6)
              || (first >= 0xD9 && first <= 0xDB);
    };
  }

  /** Returns the first byte that is not white space, or 0. */
  private static int firstOfJson(byte[] bytes) {
    for (byte next : bytes) {
      if (next != ' ' && next != '\n' && next != '\r' && next != '\t') {
        return next & 0xFF;
      }
    }
    return 0;
  }

  private static ValueCodec codec(SerializerFormat format) {
    return CODECS.get().computeIfAbsent(format, ValueCodec::new);
  }
}
