package io.starling.wamp.serializer;

import io.netty.buffer.ByteBuf;
import io.starling.wamp.message.ProtocolViolation;
import org.jspecify.annotations.Nullable;

/**
 * Reads MessagePack token by token for an object mapper. Keys and scalars equal those of a {@link
 * PayloadReader}, and the methods throw the same {@link ProtocolViolation}s.
 *
 * <p>Threads: belongs to one thread.
 */
public final class MessagePackInput {

  private static final int CACHED_KEY_BYTES = 2 * Long.BYTES;
  private static final int SLOT_BITS = 11;
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  /** Recent short keys, by hash. Threads share it without locks, because entries are immutable. */
  private static final @Nullable CachedKey[] KEYS = new CachedKey[1 << SLOT_BITS];

  /** A key, with its UTF-8 bytes in two words. */
  private record CachedKey(long first, long second, int length, String text) {}

  private final TokenReader in;
  private ValueKind kind = ValueKind.NULL;

  /** Creates an input for the one value in a part of a buffer. */
  public MessagePackInput(ByteBuf buffer, int index, int length) {
    in = new MessagePackReader(Serializers.nestingOf(length), BinaryScanner.MESSAGE_PACK);
    in.begin(buffer, index, length);
  }

  /** Reads a scalar, or enters a list or dict. */
  public ValueKind next() {
    kind = in.next();
    return kind;
  }

  /** Returns whether the current list or dict has another entry. If it has none, leaves it. */
  public boolean more() {
    return in.more();
  }

  /** Reads the key of the next entry. */
  public String nextKey() {
    if (next() != ValueKind.STRING
        || in.textLength > CACHED_KEY_BYTES
        || in.textStart + CACHED_KEY_BYTES > in.text.length) {
      return ValueReader.key(kind, in);
    }
    int length = in.textLength;
    long first = word(0, length);
    long second = word(Long.BYTES, length - Long.BYTES);
    int slot = (int) (((31 * first + second) * GOLDEN_RATIO) >>> (Long.SIZE - SLOT_BITS));
    CachedKey key = KEYS[slot];
    if (key == null || key.first != first || key.second != second || key.length != length) {
      key = new CachedKey(first, second, length, in.string());
      KEYS[slot] = key;
    }
    return key.text;
  }

  /** Returns up to eight bytes of the string that was just read. */
  private long word(int offset, int count) {
    long mask = count >= Long.BYTES ? -1 : (1L << (Byte.SIZE * Math.max(count, 0))) - 1;
    return Utf8.word(in.text, in.textStart + offset) & mask;
  }

  /** Returns the {@link ValueKind#STRING} that was just read. */
  public String string() {
    return in.string();
  }

  /** Returns the {@link ValueKind#BOOL} that was just read. */
  public boolean bool() {
    return in.bool;
  }

  /** Returns the {@link ValueKind#INTEGER} that was just read. */
  public long integer() {
    return in.integer;
  }

  /** Returns the {@link ValueKind#FLOAT} that was just read. */
  public double real() {
    return in.real;
  }

  /** Returns any scalar that was just read. */
  public @Nullable Object scalar() {
    return ValueReader.PAYLOAD.valueOf(kind, in, size -> {});
  }
}
