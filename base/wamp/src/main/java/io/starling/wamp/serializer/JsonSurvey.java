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

  /** Receives the parts of the input. */
  public interface Meter {

    void list(int elements);

    void dict(int pairs);

    /** Counts a key. The position is the number of pairs before it. */
    void key(int position, int chars);

    void string(int chars);

    void number();

    /** Returns whether a string or key may be passed on. The supplier creates it. */
    boolean admits(int chars, Supplier<String> text);
  }

  /** Leaves room for any message or document around the value. */
  private static final int DEPTH_MAX = 64;

  /** Bounds the hashes of the open dicts' keys, which are not charged. */
  private static final int KEYS_MAX = 64 << 10;

  /** Up to this many keys, comparing their hashes is faster than sorting them. */
  private static final int FEW_KEYS = 32;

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

  /** The reader replaces a lone surrogate with U+FFFD, whereas other parsers refuse it. */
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

  /** The UTF-8 bytes of all keys and strings. */
  private long textLength;

  /** What {@link #textSize} adds to those bytes. */
  private long textGrowth;

  /** All other bytes of compact JSON, which has no white space and no needless escapes. */
  private long syntaxLength;

  private boolean needsRewriting;

  /** The UTF-16 units of the string that was measured last. */
  private int chars;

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

  /**
   * Returns the size of all keys and strings in the worst format: 2 for an escaped character, and 3
   * for each UTF-16 unit outside ASCII.
   */
  public long textSize() {
    return textLength + textGrowth;
  }

  /** Returns the value as compact JSON. The payload must not have been released. */
  public byte[] json() {
    long compactLength = syntaxLength + textLength;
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
    int elements = 0;
    for (int at = readEntry(); at != STOP; elements++) {
      at = nextEntry(value(at));
    }
    meter.list(elements);
    parsedSize += ValueReader.LIST + (long) elements * ValueReader.ELEMENT;
    syntaxLength += 1 + Math.max(1, elements);
  }

  private void dict() {
    int firstKey = keys;
    long hashBits = 0;
    int pairs = 0;
    for (int at = readEntry(); at != STOP; pairs++) {
      at = key(at);
      long hashBit = 1L << (pushKey() >>> (Long.SIZE - 6));
      if ((hashBits & hashBit) != 0 && pairs < FEW_KEYS) {
        requireNewKey(firstKey);
      }
      hashBits |= hashBit;
      parsedSize += ValueReader.pair(chars);
      require(meter.admits(chars, lastString));
      meter.key(pairs, chars);
      at = nextEntry(value(at));
    }
    if (pairs > FEW_KEYS) {
      requireDistinctKeys(firstKey);
    }
    keys = firstKey;
    meter.dict(pairs);
    parsedSize += ValueReader.DICT;
    syntaxLength += 1 + Math.max(1, 4L * pairs);
  }

  // ---------------------------------------------------------------------------- with the scanner

  // Each step returns the next index, because passing it through the reader's field is slower.

  /** Returns the start of a container's next entry, or leaves the container and returns STOP. */
  private int nextEntry(int from) {
    int next = from < scanLimit && in.bytes[from] == ',' ? tokenAt(from + 1) : STOP;
    if (next != STOP) {
      return next;
    }
    in.at = from;
    return readEntry();
  }

  /** Passes at most one space. */
  private int tokenAt(int from) {
    byte[] bytes = in.bytes;
    if (bytes[from] > ' ') {
      return from;
    }
    return bytes[from] == ' ' && bytes[from + 1] > ' ' ? from + 1 : STOP;
  }

  /** Passes a key and its colon. It scans a short ASCII key, and reads any other. */
  private int key(int from) {
    byte[] bytes = in.bytes;
    int to = from < scanLimit && bytes[from] == '"' ? JsonScanner.text(bytes, from) : STOP;
    int next = to != STOP && bytes[to] == ':' ? tokenAt(to + 1) : STOP;
    if (next == STOP) {
      return readKey(from);
    }
    setPlainString(from, to);
    return next;
  }

  /** Scans a short ASCII string, or a number that cannot be out of range, and reads all else. */
  private int value(int from) {
    if (from >= scanLimit) {
      return readValue(from);
    }
    byte[] bytes = in.bytes;
    byte first = bytes[from];
    int to =
        first == '"'
            ? JsonScanner.text(bytes, from)
            : first > '9' ? JsonScanner.literal(bytes, from) : scanNumber(from);
    if (to == STOP) {
      return readValue(from);
    }
    if (first == '"') {
      setPlainString(from, to);
      string();
    } else {
      syntaxLength += to - from;
    }
    return to;
  }

  private void setPlainString(int from, int to) {
    chars = to - from - 2;
    textLength += chars;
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

  private int readEntry() {
    return in.more() ? in.at : STOP;
  }

  private int readValue(int from) {
    in.at = from;
    ValueKind kind = in.next();
    switch (kind) {
      case DICT -> dict();
      case LIST -> list();
      case STRING -> {
        measureString();
        string();
      }
      case NULL, BOOL -> syntaxLength += in.at - from;
      case INTEGER, FLOAT -> {
        require(
            in.at - from <= NUMBER_LENGTH_MAX
                && (kind == ValueKind.INTEGER || Double.isFinite(in.real)));
        needsRewriting = needsRewriting || !isWrittenAlike(kind, from);
        syntaxLength += in.at - from;
        number();
      }
      case BIG_INTEGER, BINARY, EXTENSION -> throw new Declined();
    }
    return in.at;
  }

  private boolean isWrittenAlike(ValueKind kind, int from) {
    String written =
        kind == ValueKind.INTEGER ? Long.toString(in.integer) : Double.toString(in.real);
    return written.equals(new String(in.bytes, from, in.at - from, StandardCharsets.US_ASCII));
  }

  private int readKey(int from) {
    in.at = from;
    require(in.nextKey() == ValueKind.STRING && in.textLength <= KEY_LENGTH_MAX);
    measureString();
    return in.at;
  }

  private void measureString() {
    chars = in.textLength;
    textLength += in.textLength;
    int to = in.textStart + in.textLength;
    int i = JsonStrings.plainEnd(in.text, in.textStart, to);
    while (i < to) {
      byte first = in.text[i];
      int length = first >= 0 ? 1 : Integer.numberOfLeadingZeros(~first << 24);
      if (first >= 0) {
        require(first == '"' || first == '\\' || first == '\n' || first == '\r' || first == '\t');
        textGrowth++;
        syntaxLength++;
      } else {
        require(!Arrays.equals(in.text, i, i + length, REPLACEMENT, 0, REPLACEMENT.length));
        int units = length == Utf8.LENGTH_MAX ? 2 : 1;
        chars += units - length;
        textGrowth += 3L * units - length;
      }
      i = JsonStrings.plainEnd(in.text, i + length, to);
    }
  }

  // ---------------------------------------------------------------------------- with both

  private void string() {
    parsedSize += ValueReader.TEXT + in.textLength;
    syntaxLength += 2;
    require(meter.admits(chars, lastString));
    meter.string(chars);
  }

  private void number() {
    parsedSize += ValueReader.NUMBER;
    meter.number();
  }

  private long pushKey() {
    byte[] text = in.text;
    int from = in.textStart;
    int length = in.textLength;
    long hash = length * HASH_FACTOR;
    if (length < Long.BYTES) {
      long word =
          from + Long.BYTES <= text.length
              ? Utf8.word(text, from)
              : Utf8.word(Arrays.copyOfRange(text, from, from + Long.BYTES), 0);
      hash = mix(hash, word & ~(-1L << (length * Byte.SIZE)));
    } else {
      // Most keys need no loop, which costs more to enter than to run.
      int last = from + length - Long.BYTES;
      hash = mix(mix(hash, Utf8.word(text, from)), Utf8.word(text, last));
      for (int i = from + Long.BYTES; i < last; i += Long.BYTES) {
        hash = mix(hash, Utf8.word(text, i));
      }
    }
    if (keys == keyHashes.length) {
      require(keys < KEYS_MAX);
      keyHashes = Arrays.copyOf(keyHashes, 2 * keys);
    }
    keyHashes[keys++] = hash;
    return hash;
  }

  private static long mix(long hash, long word) {
    return (Long.rotateLeft(hash, Integer.SIZE) + word) * HASH_FACTOR;
  }

  private void requireNewKey(int firstKey) {
    for (int i = firstKey; i < keys - 1; i++) {
      require(keyHashes[i] != keyHashes[keys - 1]);
    }
  }

  /** A hash collision only makes the survey decline. */
  private void requireDistinctKeys(int firstKey) {
    Arrays.sort(keyHashes, firstKey, keys);
    for (int i = firstKey + 1; i < keys; i++) {
      require(keyHashes[i] != keyHashes[i - 1]);
    }
  }
}
