package io.starling.wamp.serializer;

import static io.starling.wamp.serializer.JsonScanner.STOP;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks and measures a list or dict without creating its values, and returns the JSON that parsing
 * and writing it would give.
 *
 * <p>It declines whatever is malformed, and whatever readers or writers treat differently: repeated
 * or long keys, deep nesting, binary values, rare control characters, lone surrogates, and extreme
 * numbers. The caller then parses the input, and so gets its usual result or error.
 *
 * <p>Threads: belongs to one thread.
 */
public final class JsonSurvey {

  /** Is told the parts of the input. A size is that of a string's content in the worst format. */
  public interface Meter {

    void list();

    void dict();

    void element();

    /** Counts a pair without its value. The position is the number of pairs before it. */
    void pair(int position, int keyChars, long keySize);

    void string(int chars, long size);

    void number();

    /** Returns whether a string or key may be passed on. The supplier creates it. */
    boolean admits(int chars, Supplier<String> text);
  }

  /** Leaves room for any message or document around the value. */
  private static final int DEPTH_MAX = 64;

  /** Bounds the hashes of the open dicts' keys, which are not charged. */
  private static final int KEYS_MAX = 64 << 10;

  /** Other parsers have limits somewhat above these. */
  private static final int LENGTH_MAX = 32 << 20;

  private static final int KEY_LENGTH_MAX = 1024;
  private static final int NUMBER_LENGTH_MAX = 32;

  /** Every integer of this many digits fits 64 bits. */
  private static final int LONG_DIGITS = 18;

  /** A double keeps every decimal of 15 digits and a point. */
  private static final int DECIMAL_LENGTH_MAX = 16;

  /** With more digits before the point, {@link Double#toString} uses an exponent. */
  private static final int WHOLE_DIGITS_MAX = 7;

  /** The reader puts U+FFFD in the place of a lone surrogate, which other parsers refuse. */
  private static final byte[] REPLACEMENT = "\uFFFD".getBytes(StandardCharsets.UTF_8);

  private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;

  private static final class Declined extends RuntimeException {

    private static final long serialVersionUID = 1;

    Declined() {
      super(null, null, false, false);
    }
  }

  private final EncodedPayload source;
  private final TokenReader in;
  private final Meter meter;
  private final Supplier<String> lastString;
  private long[] keyHashes = new long[16];
  private int keys;

  /** The scanner, which is several times as fast as the reader, may start before this index. */
  private int scanLimit;

  private int start;
  private int end;
  private long parsedSize;

  /** White space and needless escapes make JSON longer than this. */
  private long compactLength;

  private boolean needsRewriting;

  /** Of the string that was measured last. */
  private int chars;

  private long size;

  private JsonSurvey(EncodedPayload source, Meter meter) {
    this.source = source;
    this.in = Formats.reader(source.format(), DEPTH_MAX);
    this.meter = meter;
    this.lastString = in::string;
    this.needsRewriting = source.format() != SerializerFormat.JSON;
  }

  /** Surveys a JSON text. Returns null if it declines. */
  public static @Nullable JsonSurvey ofDocument(byte[] text, Meter meter) {
    EncodedPayload source =
        new EncodedPayload(
            SerializerFormat.JSON, Unpooled.wrappedBuffer(text), 0, text.length, 0, 0);
    return new JsonSurvey(source, meter).run(false);
  }

  /** Surveys the only argument of a payload. Returns null if it declines, or there are others. */
  public static @Nullable JsonSurvey ofSoleArgument(Payload payload, Meter meter) {
    return payload instanceof EncodedPayload encoded
            && encoded.argsLength() > 0
            && encoded.kwargsLength() <= (encoded.format() == SerializerFormat.JSON ? 2 : 1)
        ? new JsonSurvey(encoded, meter).run(true)
        : null;
  }

  /** Returns what {@link PayloadReader#args} charges for the sole argument. */
  public long parsedSize() {
    return ValueReader.ELEMENT + parsedSize;
  }

  /** Returns the value as compact JSON. The payload must not have been released. */
  public byte[] json() {
    if (!needsRewriting && compactLength == end - start) {
      return ByteBufUtil.getBytes(source.buffer(), start, end - start, false);
    }
    JsonWriter out = new JsonWriter();
    out.ensure(Math.toIntExact(compactLength + NUMBER_LENGTH_MAX));
    new Transcoder(in, out, () -> {}).write(source, start, end - start);
    return Arrays.copyOf(out.bytes, out.length);
  }

  private @Nullable JsonSurvey run(boolean isArgument) {
    in.begin(source.buffer(), source.argsIndex(), source.argsLength());
    scanLimit =
        in instanceof JsonReader ? Math.min(in.end, in.bytes.length - JsonScanner.READ_AHEAD) : 0;
    try {
      require(source.argsLength() <= LENGTH_MAX);
      require(!isArgument || (in.next() == ValueKind.LIST && in.more()));
      start = in.index();
      ValueKind kind = in.next();
      require(kind == ValueKind.LIST || kind == ValueKind.DICT);
      if (kind == ValueKind.LIST) {
        list();
      } else {
        dict();
      }
      end = in.index();
      require(!isArgument || !in.more());
      in.finish();
      return this;
    } catch (Declined | ProtocolViolation ignored) {
      return null;
    } finally {
      in.end();
    }
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new Declined();
    }
  }

  private void list() {
    parsedSize += ValueReader.LIST;
    meter.list();
    int elements = 0;
    for (; in.more(); elements++) {
      parsedSize += ValueReader.ELEMENT;
      meter.element();
      if (!scanScalar()) {
        readValue();
      }
    }
    compactLength += 1 + Math.max(1, elements);
  }

  private void dict() {
    parsedSize += ValueReader.DICT;
    meter.dict();
    int firstKey = keys;
    long hashBits = 0;
    int pairs = 0;
    for (; in.more(); pairs++) {
      if (!scanKey()) {
        require(in.nextKey() == ValueKind.STRING && in.textLength <= KEY_LENGTH_MAX);
        measureString();
      }
      hashBits |= 1L << (pushKey() >>> (Long.SIZE - 6));
      parsedSize += ValueReader.pair(chars);
      require(meter.admits(chars, lastString));
      meter.pair(pairs, chars, size);
      if (!scanScalar()) {
        readValue();
      }
    }
    if (Long.bitCount(hashBits) < pairs) {
      requireDistinctKeys(firstKey);
    }
    keys = firstKey;
    compactLength += 1 + Math.max(1, 2L * pairs);
  }

  // ---------------------------------------------------------------------------- with the scanner

  /** Passes a short ASCII key and its colon, or returns false. */
  private boolean scanKey() {
    byte[] bytes = in.bytes;
    int from = in.at;
    int to = from < scanLimit && bytes[from] == '"' ? JsonScanner.text(bytes, from) : STOP;
    if (to == STOP || bytes[to] != ':' || bytes[to + 1] <= ' ') {
      return false;
    }
    setPlainString(from, to);
    in.at = to + 1;
    return true;
  }

  /** Passes a short ASCII string, or a number that cannot be out of range, or returns false. */
  private boolean scanScalar() {
    byte[] bytes = in.bytes;
    int from = in.at;
    if (from >= scanLimit) {
      return false;
    }
    byte first = bytes[from];
    int to =
        first == '"'
            ? JsonScanner.text(bytes, from)
            : first > '9' ? JsonScanner.literal(bytes, from) : scanNumber(from);
    if (to == STOP) {
      return false;
    }
    if (first == '"') {
      setPlainString(from, to);
      string();
    } else {
      compactLength += to - from;
    }
    in.at = to;
    return true;
  }

  private void setPlainString(int from, int to) {
    chars = to - from - 2;
    size = chars;
    compactLength += to - from;
    in.setText(in.bytes, from + 1, chars);
  }

  private int scanNumber(int from) {
    byte[] bytes = in.bytes;
    int to = JsonScanner.number(bytes, from);
    if (to == STOP || to - from > NUMBER_LENGTH_MAX || (bytes[to] | 0x20) == 'e') {
      return STOP;
    }
    int first = bytes[from] == '-' ? from + 1 : from;
    int point = JsonScanner.digits(bytes, first);
    if (point == STOP || point - first > LONG_DIGITS) {
      return STOP;
    }
    needsRewriting |=
        point >= to ? first > from && bytes[first] == '0' : !isShortestDecimal(first, point, to);
    number();
    return to;
  }

  /** Returns true only if {@link Double#toString} writes the digits of a decimal in this way. */
  private boolean isShortestDecimal(int first, int point, int to) {
    byte[] bytes = in.bytes;
    int decimals = to - point - 1;
    boolean isTiny =
        bytes[first] == '0'
            && decimals > 3
            && (bytes[point + 1] | bytes[point + 2] | bytes[point + 3]) == '0';
    return to - first <= DECIMAL_LENGTH_MAX
        && point - first <= WHOLE_DIGITS_MAX
        && (decimals == 1 || bytes[to - 1] != '0')
        && !isTiny;
  }

  // ---------------------------------------------------------------------------- with the reader

  private void readValue() {
    int from = in.at;
    ValueKind kind = in.next();
    switch (kind) {
      case DICT -> dict();
      case LIST -> list();
      case STRING -> {
        measureString();
        string();
      }
      case NULL, BOOL -> compactLength += in.at - from;
      case INTEGER, FLOAT -> {
        require(
            in.at - from <= NUMBER_LENGTH_MAX
                && (kind == ValueKind.INTEGER || Double.isFinite(in.real)));
        needsRewriting = needsRewriting || !isWrittenAlike(kind, from);
        compactLength += in.at - from;
        number();
      }
      case BIG_INTEGER, BINARY, EXTENSION -> throw new Declined();
    }
  }

  private boolean isWrittenAlike(ValueKind kind, int from) {
    String written =
        kind == ValueKind.INTEGER ? Long.toString(in.integer) : Double.toString(in.real);
    return written.equals(new String(in.bytes, from, in.at - from, StandardCharsets.US_ASCII));
  }

  private void measureString() {
    chars = in.textLength;
    size = in.textLength;
    compactLength += in.textLength + 2;
    int to = in.textStart + in.textLength;
    int i = JsonStrings.plainEnd(in.text, in.textStart, to);
    while (i < to) {
      i = JsonStrings.plainEnd(in.text, i + measureSpecial(i), to);
    }
  }

  /**
   * Measures an escaped or non-ASCII character, and returns its length. Each UTF-16 unit of the
   * latter has a size of 3.
   */
  private int measureSpecial(int at) {
    byte first = in.text[at];
    if (first >= 0) {
      require(first == '"' || first == '\\' || first == '\n' || first == '\r' || first == '\t');
      size++;
      compactLength++;
      return 1;
    }
    int length = Integer.numberOfLeadingZeros(~first << 24);
    require(!Arrays.equals(in.text, at, at + length, REPLACEMENT, 0, REPLACEMENT.length));
    int units = length == Utf8.LENGTH_MAX ? 2 : 1;
    chars += units - length;
    size += 3L * units - length;
    return length;
  }

  // ---------------------------------------------------------------------------- with both

  private void string() {
    parsedSize += ValueReader.TEXT + in.textLength;
    require(meter.admits(chars, lastString));
    meter.string(chars, size);
  }

  private void number() {
    parsedSize += ValueReader.NUMBER;
    meter.number();
  }

  private long pushKey() {
    long hash = in.textLength * HASH_FACTOR;
    int i = in.textStart;
    int left = in.textLength;
    for (; left >= Long.BYTES; left -= Long.BYTES, i += Long.BYTES) {
      hash = Long.rotateLeft((hash + Utf8.word(in.text, i)) * HASH_FACTOR, Integer.SIZE);
    }
    long last =
        i + Long.BYTES <= in.text.length
            ? Utf8.word(in.text, i)
            : Utf8.word(Arrays.copyOfRange(in.text, i, i + Long.BYTES), 0);
    hash = (hash + (last & ~(-1L << (left * Byte.SIZE)))) * HASH_FACTOR;
    if (keys == keyHashes.length) {
      require(keys < KEYS_MAX);
      keyHashes = Arrays.copyOf(keyHashes, 2 * keys);
    }
    keyHashes[keys++] = hash;
    return hash;
  }

  /** Different keys with equal hashes only cost the shortcut. */
  private void requireDistinctKeys(int firstKey) {
    Arrays.sort(keyHashes, firstKey, keys);
    for (int i = firstKey + 1; i < keys; i++) {
      require(keyHashes[i] != keyHashes[i - 1]);
    }
  }
}
