package io.starling.documents.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.starling.documents.expression.BoundedWriter;
import io.starling.documents.expression.EncodedJson;
import io.starling.documents.expression.Sizes;
import io.starling.documents.expression.ValueText;
import io.starling.settings.SyntaxError;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Converts between JSON and WAMP application values, for requests and the command line. A binary
 * value is a string of U+0000 and base64, as in WAMP's JSON (WAMP, "Binary Data in JSON").
 */
public final class Json {
  private static final int NESTING_MAX = 512;

  /** A small initial capacity, because hash tables would dominate a document of small objects. */
  private static final int FEW = 4;

  private static final int DIGITS_MAX = 100;
  private static final int LENGTH_MAX = 64 << 20;
  private static final char BINARY = '\0';
  private static final String MARK = "\uFEFF";

  /** Shorter input is decoded at once, which costs less than allocating a reader. */
  private static final int READER_BUFFER = 8 << 10;

  private static final byte[] MARKED = MARK.getBytes(StandardCharsets.UTF_8);

  /** A factory keeps thousands of the keys that it has parsed, so each parser needs a copy. */
  private static final JsonFactory FACTORY = factory().build();

  /** Keeps no keys. For short input, copying a factory costs more than sharing keys saves. */
  private static final JsonFactory SHORT_TEXTS =
      factory().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

  /** Allows comments, for hand-written files. */
  private static final JsonFactory COMMENTED =
      factory().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

  private static JsonFactoryBuilder factory() {
    return (JsonFactoryBuilder)
        JsonFactory.builder()
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxNestingDepth(NESTING_MAX)
                    .maxNumberLength(DIGITS_MAX)
                    .maxStringLength(LENGTH_MAX)
                    .maxDocumentLength(LENGTH_MAX)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES); // Clients choose the names.
  }

  /** Serialized JSON that is embedded verbatim, for a value that has many receivers. */
  public record Written(String json) {}

  /** How to write values for which JSON has no type. */
  private enum Dialect {
    /** Bytes and floats keep their type when they are read again. */
    WAMP,
    /** Bytes are Base64 strings, and whole floats are integers. */
    PLAIN
  }

  private Json() {}

  /**
   * Reads exactly one value.
   *
   * @throws IllegalArgumentException when {@code text} is something else
   */
  public static @Nullable Object read(String text) {
    return read(text, _ -> {});
  }

  /**
   * Reads exactly one value.
   *
   * @param memory receives the estimated bytes before each allocation, and may throw; objects take
   *     many times the size of their JSON
   * @throws IllegalArgumentException when {@code text} is something else
   */
  public static @Nullable Object read(String text, LongConsumer memory) {
    return read(() -> parser(unmarked(text)), memory);
  }

  /**
   * Reads exactly one value in UTF-8, without copying the whole input.
   *
   * @param memory as in {@link #read(String, LongConsumer)}
   * @throws IllegalArgumentException when {@code octets} are something else
   */
  public static @Nullable Object read(byte[] octets, LongConsumer memory) {
    return read(opening(octets), memory);
  }

  /**
   * Like {@link #read(byte[], LongConsumer)}, for a sender that does not know WAMP. A string that
   * starts with U+0000 and is not a binary value becomes its UTF-8 bytes, because WAMP's JSON
   * cannot express it as a string.
   */
  public static @Nullable Object readLeniently(byte[] octets, LongConsumer memory) {
    return read(opening(octets), memory, true);
  }

  private static JsonParser parser(String text) throws IOException {
    return (text.length() <= READER_BUFFER ? SHORT_TEXTS : FACTORY.copy()).createParser(text);
  }

  private static Opening opening(byte[] octets) {
    int begin = Arrays.mismatch(octets, MARKED) == MARKED.length ? MARKED.length : 0;
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    int length = octets.length - begin;
    if (length <= READER_BUFFER) {
      ByteBuffer bytes = ByteBuffer.wrap(octets, begin, length);
      return () -> parser(decoder.decode(bytes).toString());
    }
    Reader text = new InputStreamReader(new ByteArrayInputStream(octets, begin, length), decoder);
    return () -> FACTORY.copy().createParser(text);
  }

  /** Like {@link #read(String, LongConsumer)}, for text that need not fit in memory. */
  public static @Nullable Object read(Reader text, LongConsumer memory) {
    return read(() -> FACTORY.copy().createParser(text), memory);
  }

  /** Reads one value as {@link #read(String, LongConsumer)} does, and allows Java's comments. */
  public static @Nullable Object readWithComments(String text, LongConsumer memory) {
    return read(() -> COMMENTED.copy().createParser(unmarked(text)), memory);
  }

  /** Returns the line on which each JSON pointer's value begins. The text must be valid JSON. */
  public static Map<String, Integer> linesOf(String text, Set<String> pointers) {
    try (JsonParser parser = COMMENTED.copy().createParser(unmarked(text))) {
      return PointerLines.find(parser, pointers);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Removes a leading byte-order mark. */
  private static String unmarked(String text) {
    return text.startsWith(MARK) ? text.substring(MARK.length()) : text;
  }

  private interface Opening {
    JsonParser open() throws IOException;
  }

  private static @Nullable Object read(Opening text, LongConsumer memory) {
    return read(text, memory, false);
  }

  private static @Nullable Object read(Opening text, LongConsumer memory, boolean isLenient) {
    try (JsonParser parser = text.open()) {
      if (parser.nextToken() == null) {
        throw new IllegalArgumentException("is not JSON: it is empty");
      }
      Object value = value(parser, memory, isLenient);
      if (parser.nextToken() != null) {
        throw malformed("there is more text after the first value", parser.currentTokenLocation());
      }
      return value;
    } catch (JsonProcessingException e) {
      throw malformed(SyntaxError.explain(e.getOriginalMessage()), e.getLocation());
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException("is not UTF-8", e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Parses a command-line argument as JSON, or else takes it as a literal string.
   *
   * @throws IllegalArgumentException if it begins with a bracket, brace or quote, but is not JSON
   */
  public static @Nullable Object readArgument(String text) {
    if (!text.isEmpty() && "[{\"".indexOf(text.charAt(0)) >= 0) {
      return read(text);
    }
    return readOrText(text);
  }

  /** Parses JSON, or returns the string itself if it is not valid JSON. */
  public static @Nullable Object readOrText(String text) {
    try {
      return read(text);
    } catch (IllegalArgumentException _) {
      return text;
    }
  }

  /** Returns the JSON object in a string, or the string itself if it is anything else. */
  public static Object readObjectOrText(String text) {
    return readOrText(text) instanceof Map<?, ?> object ? object : text;
  }

  /** Writes a value on one line. */
  public static String write(@Nullable Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator generator = FACTORY.createGenerator(text)) {
      write(value, generator, Dialect.WAMP);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  /** Writes a value on one line, in UTF-8; the stream stays open. */
  public static void write(@Nullable Object value, OutputStream out) throws IOException {
    try (JsonGenerator generator = FACTORY.createGenerator(out)) {
      generator.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
      write(value, generator, Dialect.WAMP);
    }
  }

  /** Returns a value in UTF-8, and charges the output to the memory before it grows. */
  public static byte[] write(@Nullable Object value, LongConsumer memory) {
    BoundedWriter out = new BoundedWriter(memory);
    write(value, out, Dialect.WAMP);
    return out.toByteArray();
  }

  /**
   * Returns a value in UTF-8 for a partner that does not speak WAMP. Bytes and floats are written
   * as {@link ValueText} says. The output is charged to the memory before it grows.
   *
   * @throws io.starling.documents.expression.ExpressionException for NaN and infinity
   */
  public static byte[] writePlain(@Nullable Object value, LongConsumer memory) {
    BoundedWriter out = new BoundedWriter(memory);
    writePlain(value, out);
    return out.toByteArray();
  }

  /** Appends a value as {@link #writePlain(Object, LongConsumer)} writes it. */
  public static void writePlain(@Nullable Object value, BoundedWriter out) {
    write(value, out, Dialect.PLAIN);
  }

  private static void write(@Nullable Object value, BoundedWriter out, Dialect dialect) {
    try (JsonGenerator generator = FACTORY.createGenerator(out)) {
      generator.disable(JsonGenerator.Feature.AUTO_CLOSE_JSON_CONTENT);
      write(value, generator, dialect);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static IllegalArgumentException malformed(String problem, @Nullable JsonLocation at) {
    String message = "is not JSON: " + problem;
    return at == null
        ? new IllegalArgumentException(message)
        : new SyntaxException(message, at.getLineNr(), at.getColumnNr());
  }

  private static @Nullable Object value(JsonParser parser, LongConsumer memory, boolean isLenient)
      throws IOException {
    JsonToken token = parser.currentToken();
    memory.accept(size(token, parser));
    return switch (token) {
      case START_OBJECT -> dict(parser, memory, isLenient);
      case START_ARRAY -> list(parser, memory, isLenient);
      case VALUE_STRING -> string(parser.getText(), isLenient);
      case VALUE_NUMBER_INT ->
          parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
              ? parser.getBigIntegerValue()
              : (Object) parser.getLongValue();
      case VALUE_NUMBER_FLOAT -> real(parser);
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> null;
      case END_ARRAY, END_OBJECT, FIELD_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
          throw new IllegalStateException("a value begins with " + token);
    };
  }

  /** Returns a value's shallow size. */
  private static long size(JsonToken token, JsonParser parser) throws IOException {
    return switch (token) {
      case START_OBJECT -> Sizes.object(0);
      case START_ARRAY -> Sizes.list(0);
      case VALUE_STRING -> Sizes.text(parser.getTextLength());
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> Sizes.NUMBER;
      default -> 0;
    };
  }

  private static double real(JsonParser parser) throws IOException {
    double value = parser.getDoubleValue();
    if (Double.isInfinite(value)) {
      throw new IllegalArgumentException("has a number that is out of range: " + parser.getText());
    }
    return value;
  }

  private static Map<String, @Nullable Object> dict(
      JsonParser parser, LongConsumer memory, boolean isLenient) throws IOException {
    Map<String, @Nullable Object> dict = new LinkedHashMap<>(FEW);
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String key = parser.currentName();
      parser.nextToken();
      memory.accept(Sizes.member(dict.size(), key.length()));
      dict.put(key, value(parser, memory, isLenient));
    }
    return dict;
  }

  private static List<@Nullable Object> list(
      JsonParser parser, LongConsumer memory, boolean isLenient) throws IOException {
    List<@Nullable Object> list = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      memory.accept(Sizes.ELEMENT);
      list.add(value(parser, memory, isLenient));
    }
    return list;
  }

  private static Object string(String text, boolean isLenient) {
    if (text.isEmpty() || text.charAt(0) != BINARY) {
      return text;
    }
    try {
      return Base64.getDecoder().decode(text.substring(1));
    } catch (IllegalArgumentException e) {
      if (isLenient) {
        return text.getBytes(StandardCharsets.UTF_8);
      }
      throw new IllegalArgumentException(
          "has a string that begins with U+0000 but is not followed by base64", e);
    }
  }

  private static void write(@Nullable Object value, JsonGenerator out, Dialect dialect)
      throws IOException {
    switch (value) {
      case null -> out.writeNull();
      case String text -> out.writeString(text);
      case Long integer -> out.writeNumber(integer);
      case Integer integer -> out.writeNumber(integer);
      case Map<?, ?> dict -> {
        out.writeStartObject();
        for (Map.Entry<?, ?> pair : dict.entrySet()) {
          out.writeFieldName(String.valueOf(pair.getKey()));
          write(pair.getValue(), out, dialect);
        }
        out.writeEndObject();
      }
      case Collection<?> list -> {
        out.writeStartArray();
        for (Object element : list) {
          write(element, out, dialect);
        }
        out.writeEndArray();
      }
      case Written(String json) -> out.writeRawValue(json);
      case EncodedJson json when out.getOutputTarget() instanceof OutputStream stream -> {
        out.writeRawValue(""); // Writes the separator. The generator takes no raw bytes.
        out.flush();
        stream.write(json.utf8());
      }
      case EncodedJson json -> out.writeRawValue(json.text());
      case byte[] bytes when dialect == Dialect.PLAIN -> out.writeBinary(bytes);
      case Number number when dialect == Dialect.PLAIN -> out.writeNumber(ValueText.of(number));
      case byte[] bytes -> out.writeString(BINARY + Base64.getEncoder().encodeToString(bytes));
      case Boolean bool -> out.writeBoolean(bool);
      case Double real when !Double.isFinite(real) -> out.writeNull();
      case Number number -> out.writeNumber(number.toString());
      default -> out.writeString(value.toString());
    }
  }
}
