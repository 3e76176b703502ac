package io.starling.gateway.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.expression.EncodedJson;
import io.starling.documents.expression.Sizes;
import io.starling.documents.json.Json;
import io.starling.kit.endpoint.ApiError;
import io.starling.kit.endpoint.ContentCodings;
import io.starling.kit.files.MediaTypes;
import io.starling.kit.secret.SecretMask;
import io.starling.kit.session.PassedJson;
import io.starling.router.port.ValueMemory;
import io.starling.transport.http.UrlEncoded;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.ValueCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Parses and serializes HTTP bodies. */
public final class Bodies {

  public static final String JSON = "application/json";
  public static final String MESSAGE_PACK = "application/msgpack";
  public static final String FORM = "application/x-www-form-urlencoded";
  private static final String FORM_WITH_FILES = "multipart/form-data";

  /** The memory overhead of a form field, assuming that each has a different name. */
  private static final long FIELD = Sizes.MEMBER + Sizes.list(1) + 2 * Sizes.text(0);

  private static final ThreadLocal<ValueCodec> PACKED =
      ThreadLocal.withInitial(() -> new ValueCodec(SerializerFormat.MSGPACK));

  private Bodies() {}

  /** Returns whether a media type is JSON or has the suffix {@code +json}. */
  public static boolean isJson(String mediaType) {
    return mediaType.equals(JSON) || mediaType.endsWith("+json");
  }

  // ---------------------------------------------------------------------------- requests

  /**
   * Parses a body.
   *
   * @param contentType the header; empty for JSON
   * @param memory is charged for the values
   * @throws ApiError if it is malformed
   */
  public static @Nullable Object read(byte[] octets, String contentType, LongConsumer memory) {
    String mediaType = MediaTypes.withoutParameters(contentType);
    memory.accept(octets.length); // For the decoded string, or for a copy.
    if (mediaType.isEmpty() || isJson(mediaType)) {
      return sound("the body ", () -> Json.read(octets, memory));
    }
    return switch (mediaType) {
      case MESSAGE_PACK, "application/x-msgpack" ->
          sound("the body is not MessagePack: ", () -> PACKED.get().read(octets, memory));
      case FORM -> form(octets, memory);
      case FORM_WITH_FILES ->
          sound("the form ", () -> fields(MultipartForm.read(octets, contentType, memory)));
      default -> textOrOctets(octets);
    };
  }

  /** Like {@link #read}, for a body that is only passed on. It may stay an {@link EncodedJson}. */
  public static @Nullable Object readPassed(
      byte[] octets, String contentType, LongConsumer memory) {
    String mediaType = MediaTypes.withoutParameters(contentType);
    EncodedJson passed =
        mediaType.isEmpty() || isJson(mediaType)
            ? PassedJson.ofDocument(octets, SecretMask.NONE, memory)
            : null;
    if (passed == null) {
      return read(octets, contentType, memory);
    }
    memory.accept(octets.length);
    return passed;
  }

  /** Reads a verified webhook's body. Its sender cannot avoid strings that start with U+0000. */
  public static @Nullable Object readWebhook(
      byte[] octets, String contentType, LongConsumer memory) {
    String mediaType = MediaTypes.withoutParameters(contentType);
    if (!mediaType.isEmpty() && !isJson(mediaType)) {
      return read(octets, contentType, memory);
    }
    memory.accept(octets.length);
    return sound("the body ", () -> Json.readLeniently(octets, memory));
  }

  /** Returns the field {@code payload} of a form. */
  public static byte[] formPayload(byte[] octets, LongConsumer memory) {
    if (!(form(octets, memory).get("payload") instanceof String json)) {
      throw ApiError.invalid("the form must have one field named payload");
    }
    memory.accept(octets.length);
    return json.getBytes(StandardCharsets.UTF_8);
  }

  private static @Nullable Object sound(String what, Supplier<@Nullable Object> reading) {
    try {
      return reading.get();
    } catch (ValueMemory.Refusal full) {
      throw full;
    } catch (IllegalArgumentException malformed) {
      throw ApiError.invalid(what + malformed.getMessage());
    } catch (ProtocolViolation malformed) {
      throw ApiError.invalid(what + malformed.text());
    }
  }

  /**
   * Decompresses and parses a forwarded body. A malformed one is returned as a string or as bytes.
   */
  public static Object readOrText(byte[] packed, HttpHeaders headers, LongConsumer memory) {
    byte[] octets = packed;
    try {
      octets =
          ContentCodings.unpacked(
              packed, headers.get(HttpHeaderNames.CONTENT_ENCODING, ""), Long.MAX_VALUE, memory);
      String type = headers.get(HttpHeaderNames.CONTENT_TYPE, "");
      Object value = octets.length == 0 ? "" : read(octets, type, memory);
      return value == null ? "" : value;
    } catch (ApiError malformed) {
      return textOrOctets(octets);
    }
  }

  private static Object textOrOctets(byte[] octets) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(octets)).toString();
    } catch (CharacterCodingException binary) {
      return octets;
    }
  }

  /**
   * Parses a URL-encoded form, with any number of fields.
   *
   * @param memory is charged for the fields
   * @throws ApiError if it is malformed
   */
  public static Map<String, @Nullable Object> form(byte[] octets, LongConsumer memory) {
    long separators = IntStream.range(0, octets.length).filter(at -> octets[at] == '&').count();
    memory.accept(octets.length + FIELD * (separators + 1));
    try {
      return fields(UrlEncoded.fields(octets));
    } catch (IllegalArgumentException malformed) {
      throw ApiError.invalid("the form is not UTF-8");
    }
  }

  /** Returns the fields as an object. A repeated field becomes a list. */
  private static Map<String, @Nullable Object> fields(Map<String, ? extends List<?>> all) {
    Map<String, @Nullable Object> fields = LinkedHashMap.newLinkedHashMap(all.size());
    all.forEach(
        (name, values) -> fields.put(name, values.size() == 1 ? values.getFirst() : values));
    return fields;
  }

  // ---------------------------------------------------------------------------- responses

  /** Writes a value as JSON. */
  public static byte[] json(@Nullable Object value) {
    if (value instanceof EncodedJson passed) {
      return passed.utf8();
    }
    ByteArrayOutputStream octets = new ByteArrayOutputStream(256);
    try {
      Json.write(value, octets);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return octets.toByteArray();
  }

  /** Writes a value as MessagePack. */
  public static byte[] messagePack(@Nullable Object value) {
    return PACKED
        .get()
        .write(value instanceof EncodedJson passed ? PassedJson.forWamp(passed) : value);
  }
}
