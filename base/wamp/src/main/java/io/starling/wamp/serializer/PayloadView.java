package io.starling.wamp.serializer;

import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ValuePayload;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Shows a payload as read-only lists and maps, for code that inspects it and keeps nothing. A large
 * list or dict holds only the positions of its values, and decodes a value each time it is read. So
 * a payload takes little memory, however many small values it has.
 *
 * <p>Reading can throw {@link RepeatedKey} and {@code ProtocolViolation}.
 *
 * <p>Threads: belongs to the reader's thread, while the payload is retained.
 */
public final class PayloadView {

  /** A value of up to this many bytes is decoded at once. */
  static final int SMALL = 8 << 10;

  private static final int LARGE_VALUE_SIZE = 256;

  /** A dict has a key twice. Receivers disagree about which of the values counts. */
  public static final class RepeatedKey extends RuntimeException {
    private static final long serialVersionUID = 1;

    RepeatedKey() {
      super(null, null, false, false);
    }
  }

  private final PayloadReader readers;
  private final LongConsumer memory;
  private final LongConsumer work;

  /**
   * Creates a viewer. Both consumers can throw to end the inspection.
   *
   * @param memory is charged with the positions and keys of large values
   * @param work is charged with the encoded size of all that is scanned or decoded
   */
  public PayloadView(PayloadReader readers, LongConsumer memory, LongConsumer work) {
    this.readers = readers;
    this.memory = memory;
    this.work = work;
  }

  /** Returns the positional arguments. */
  public List<?> args(Payload payload) {
    return switch (payload) {
      case ValuePayload values -> values.args();
      case EncodedPayload encoded ->
          encoded.argsLength() > 0
                  && view(encoded, encoded.argsIndex(), encoded.argsLength())
                      instanceof List<?> args
              ? args
              : List.of();
    };
  }

  /** Returns the keyword arguments. */
  @SuppressWarnings("unchecked") // Keys are decoded as strings.
  public Map<String, ?> kwargs(Payload payload) {
    return switch (payload) {
      case ValuePayload values -> values.kwargs();
      case EncodedPayload encoded ->
          encoded.kwargsLength() > 0
                  && view(encoded, encoded.kwargsIndex(), encoded.kwargsLength())
                      instanceof Map<?, ?> kwargs
              ? (Map<String, ?>) kwargs
              : Map.of();
    };
  }

  /**
   * Returns all arguments as one map, given the names of the positional ones. It decodes nothing.
   */
  public static Map<String, @Nullable Object> named(
      List<String> names, List<?> args, Map<String, ?> kwargs) {
    Map<String, Integer> positions = new LinkedHashMap<>();
    for (int i = 0; i < Math.min(args.size(), names.size()); i++) {
      positions.put(names.get(i), i);
    }
    kwargs.keySet().forEach(key -> positions.put(key, -1));
    return new Fields(
        positions.keySet(),
        key -> {
          int position = positions.getOrDefault(key, -1);
          return position < 0 ? kwargs.get(key) : args.get(position);
        });
  }

  /** See {@link PayloadCursor#viewSize}. */
  static long size(int length, int entries, long keyBytes) {
    if (length <= SMALL) {
      return 0;
    }
    long keys = keyBytes < 0 ? 0 : entries * ValueReader.pair("") + keyBytes;
    return LARGE_VALUE_SIZE + (entries / Items.PAGE + 1L) * Items.PAGE * Integer.BYTES + keys;
  }

  /** Returns the value that is in a part of the buffer. */
  @Nullable Object view(EncodedPayload payload, int index, int length) {
    work.accept(length);
    TokenReader in = readers.reader(payload.format());
    in.begin(payload.buffer(), index, length);
    try {
      if (length > SMALL) {
        int start = in.at;
        ValueKind kind = in.next();
        if (kind == ValueKind.LIST) {
          return new Items(payload, in, null);
        }
        if (kind == ValueKind.DICT) {
          Map<String, Integer> keys = new LinkedHashMap<>();
          Items values = new Items(payload, in, keys);
          return new Fields(
              keys.keySet(), key -> values.get(Objects.requireNonNull(keys.get(key))));
        }
        in.reset(start, 0);
      }
      return ValueReader.UNAMBIGUOUS.read(in, size -> {});
    } finally {
      in.end();
    }
  }

  /** The values of a large list or dict. */
  private final class Items extends AbstractList<@Nullable Object> implements RandomAccess {
    private static final int PAGE = 256;

    private final EncodedPayload payload;

    /** Where each value starts, and where the last one ends. Pages grow without being copied. */
    private final List<int[]> positions = new ArrayList<>();

    private final Map<Integer, @Nullable Object> large = new HashMap<>();
    private int size;

    /** Scans the container just entered. For a dict, it adds each value's index to {@code keys}. */
    Items(EncodedPayload payload, TokenReader in, @Nullable Map<String, Integer> keys) {
      this.payload = payload;
      for (; in.more(); size++) {
        if (keys != null) {
          String key = ValueReader.key(in);
          memory.accept(ValueReader.pair(key));
          if (keys.put(key, size) != null) {
            throw new RepeatedKey();
          }
        }
        mark(in.index());
        in.skip();
      }
      mark(in.index());
    }

    private void mark(int position) {
      if (size % PAGE == 0) {
        memory.accept((long) PAGE * Integer.BYTES);
        positions.add(new int[PAGE]);
      }
      positions.getLast()[size % PAGE] = position;
    }

    private int position(int index) {
      return positions.get(index / PAGE)[index % PAGE];
    }

    @Override
    public int size() {
      return size;
    }

    @Override
    public @Nullable Object get(int index) {
      int start = position(Objects.checkIndex(index, size));
      int length = position(index + 1) - start;
      Object value = length > SMALL ? large.get(index) : null;
      if (value == null) {
        value = view(payload, start, length);
        if (value instanceof Items || value instanceof Fields) {
          memory.accept(LARGE_VALUE_SIZE);
          large.put(index, value);
        }
      }
      return value;
    }
  }

  /** A map that looks each value up when it is read. */
  private static final class Fields extends AbstractMap<String, @Nullable Object> {
    private final Set<String> keys;
    private final Function<Object, @Nullable Object> values;

    Fields(Set<String> keys, Function<Object, @Nullable Object> values) {
      this.keys = keys;
      this.values = values;
    }

    @Override
    public boolean containsKey(Object key) {
      return keys.contains(key);
    }

    @Override
    public Set<String> keySet() {
      return Collections.unmodifiableSet(keys);
    }

    @Override
    public @Nullable Object get(Object key) {
      return keys.contains(key) ? values.apply(key) : null;
    }

    @Override
    public Set<Entry<String, @Nullable Object>> entrySet() {
      return new AbstractSet<Entry<String, @Nullable Object>>() {
        @Override
        public int size() {
          return keys.size();
        }

        @Override
        public Iterator<Entry<String, @Nullable Object>> iterator() {
          Iterator<String> rest = keys.iterator();
          return new Iterator<Entry<String, @Nullable Object>>() {
            @Override
            public boolean hasNext() {
              return rest.hasNext();
            }

            @Override
            public Entry<String, @Nullable Object> next() {
              return entry(rest.next());
            }
          };
        }
      };
    }

    private Entry<String, @Nullable Object> entry(String key) {
      return new SimpleImmutableEntry<String, @Nullable Object>(key, get(key));
    }
  }
}
