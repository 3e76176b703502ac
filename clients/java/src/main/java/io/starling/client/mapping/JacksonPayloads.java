package io.starling.client.mapping;

import static io.netty.buffer.ByteBufUtil.getBytes;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.serializer.MessagePackInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads objects from the bytes of a payload, and writes objects as such bytes. */
final class JacksonPayloads {

  private static final JsonFactory JSON = new JsonFactory();
  private static final JsonFactory CBOR = cbor();

  private final ObjectMapper mapper;

  private JacksonPayloads(ObjectMapper mapper) {
    this.mapper = mapper;
  }

  /** By default, Jackson's negative big integers are off by one. The features exist since 2.20. */
  private static JsonFactory cbor() {
    Predicate<Enum<?>> isStandard = feature -> feature.name().contains("STANDARD_NEGATIVE_BIGINT");
    CBORFactory factory = new CBORFactory();
    Stream.of(CBORGenerator.Feature.values()).filter(isStandard).forEach(factory::enable);
    Stream.of(CBORParser.Feature.values()).filter(isStandard).forEach(factory::enable);
    return factory;
  }

  static JacksonPayloads of(Optional<ObjectMapper> custom) {
    return new JacksonPayloads(custom.map(Jackson3Guard::around).orElseGet(() -> Defaults.MAPPER));
  }

  /** All clients share this mapper, and its cache of introspected classes. */
  private static final class Defaults {
    static final ObjectMapper MAPPER =
        JsonMapper.builder()
            .findAndAddModules()
            .addModule(WholeFloats.module())
            .addModule(Jackson3Guard.module())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();
  }

  static Type listOf(Type element) {
    TypeFactory types = TypeFactory.defaultInstance();
    return types.constructCollectionType(List.class, types.constructType(element));
  }

  static Type mapOf(Type value) {
    TypeFactory types = TypeFactory.defaultInstance();
    return types.constructMapType(
        Map.class, types.constructType(String.class), types.constructType(value));
  }

  JsonSchemas schemas() {
    return new JsonSchemas(mapper);
  }

  Map<String, Object> propertiesOf(Object value) {
    return mapper.convertValue(value, mapper.constructType(mapOf(Object.class)));
  }

  /** See {@link Mapper#convert}. */
  @Nullable Object convert(@Nullable Object value, Type type) {
    JavaType target = mapper.constructType(type);
    ValuePayload values = new ValuePayload(Collections.singletonList(value), Map.of());
    try {
      return read(write(values, SerializerFormat.CBOR), 0, target);
    } catch (IOException e) {
      throw new IllegalArgumentException("not a valid " + name(target) + ": " + reason(e), e);
    }
  }

  EncodedPayload write(ValuePayload values, SerializerFormat format) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      if (!values.args().isEmpty()) {
        append(values.args(), format, out);
      }
      int argsLength = out.size();
      if (!values.kwargs().isEmpty()) {
        append(values.kwargs(), format, out);
      }
      byte[] bytes = out.toByteArray();
      return new EncodedPayload(
          format,
          Unpooled.wrappedBuffer(bytes),
          0,
          argsLength,
          argsLength,
          bytes.length - argsLength);
    } catch (IOException e) {
      throw new IllegalArgumentException("an argument cannot be encoded: " + reason(e), e);
    }
  }

  private void append(Object value, SerializerFormat format, ByteArrayOutputStream out)
      throws IOException {
    JsonGenerator encoder =
        switch (format) {
          case JSON -> JSON.createGenerator(out);
          case CBOR -> CBOR.createGenerator(out);
          case MSGPACK -> new MessagePackGenerator(out);
        };
    try (JsonGenerator generator = new WampGenerator(encoder, format)) {
      generator.setCodec(mapper);
      writeContainer(value, generator);
    }
  }

  /**
   * Writes each element of a list or map as a root value. Otherwise Jackson would treat it as an
   * {@code Object}, and omit the type name that {@code @JsonTypeInfo} asks for.
   */
  private void writeContainer(Object container, JsonGenerator generator) throws IOException {
    if (container instanceof Map<?, ?> map) {
      generator.writeStartObject();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        writeKey(entry.getKey(), generator);
        writeElement(entry.getValue(), generator);
      }
      generator.writeEndObject();
    } else {
      generator.writeStartArray();
      for (Object element : (Collection<?>) container) {
        writeElement(element, generator);
      }
      generator.writeEndArray();
    }
  }

  private void writeKey(@Nullable Object key, JsonGenerator generator) throws IOException {
    if (key instanceof String name) {
      generator.writeFieldName(name);
      return;
    }
    SerializerProvider serializers = mapper.getSerializerProviderInstance();
    JsonSerializer<Object> serializer =
        key == null
            ? serializers.getDefaultNullKeySerializer()
            : serializers.findKeySerializer(key.getClass(), null);
    serializer.serialize(key, generator, serializers);
  }

  private void writeElement(@Nullable Object value, JsonGenerator generator) throws IOException {
    if (value instanceof Optional<?> optional) {
      writeElement(optional.orElse(null), generator);
    } else if ((value instanceof Collection<?> || value instanceof Map<?, ?>)
        // An application's own collection class can have a serializer of its own.
        && value.getClass().getName().startsWith("java.")) {
      writeContainer(value, generator);
    } else {
      mapper.writeValue(generator, value);
    }
  }

  /** See {@link Mapper#read}. */
  @Nullable Object read(Payload payload, int index, Type type) {
    EncodedPayload encoded =
        switch (payload) {
          case EncodedPayload bytes -> bytes;
          case ValuePayload values -> write(values, SerializerFormat.CBOR);
        };
    JavaType target = mapper.constructType(type);
    try {
      return read(encoded, index, target);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "argument " + index + " is not a valid " + name(target) + ": " + reason(e), e);
    }
  }

  private @Nullable Object read(EncodedPayload payload, int index, JavaType type)
      throws IOException {
    if (payload.argsLength() > 0) {
      try (JsonParser args = open(payload, payload.argsIndex(), payload.argsLength())) {
        int skipped = 0;
        for (args.nextToken(); args.nextToken() != JsonToken.END_ARRAY; skipped++) {
          if (skipped == index) {
            return readValue(args, type);
          }
          args.skipChildren();
        }
        if (skipped > 0) {
          return absent(type);
        }
      }
    }
    if (index > 0 || payload.kwargsLength() == 0) {
      return absent(type);
    }
    try (JsonParser kwargs = open(payload, payload.kwargsIndex(), payload.kwargsLength())) {
      return readValue(kwargs, type);
    }
  }

  private @Nullable Object readValue(JsonParser parser, JavaType type) throws IOException {
    if (!mapper.isEnabled(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)) {
      return mapper.readValue(parser, type);
    }
    // Jackson would refuse the later arguments as trailing tokens.
    return mapper
        .readerFor(type)
        .without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .readValue(parser);
  }

  private static @Nullable Object absent(JavaType type) throws IOException {
    if (type.isPrimitive()) {
      throw new IOException("it is missing");
    }
    return type.hasRawClass(Optional.class) ? Optional.empty() : null;
  }

  private JsonParser open(EncodedPayload payload, int index, int length) throws IOException {
    ByteBuf buffer = payload.buffer();
    JsonParser parser =
        switch (payload.format()) {
          case JSON ->
              new WampJsonParser(JSON.createParser(getBytes(buffer, index, length, false)));
          case CBOR -> CBOR.createParser(getBytes(buffer, index, length, false));
          case MSGPACK -> new MessagePackParser(new MessagePackInput(buffer, index, length));
        };
    parser.setCodec(mapper);
    return parser;
  }

  private static String name(JavaType type) {
    return type.getRawClass().getSimpleName();
  }

  /** Returns Jackson's message with the field's path, and without the byte offset. */
  private static String reason(IOException failure) {
    String text =
        failure instanceof JsonProcessingException known
            ? known.getOriginalMessage()
            : String.valueOf(failure.getMessage());
    if (failure instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()) {
      return mapping.getPath().stream()
          .map(step -> step.getFieldName() == null ? "" + step.getIndex() : step.getFieldName())
          .collect(Collectors.joining(".", "at ", ": " + text));
    }
    return text;
  }
}
