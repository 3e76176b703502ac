package io.starling.router.heap;

import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.uri.Uri;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.security.Key;
import java.security.cert.Certificate;
import java.time.InstantSource;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the memory of an object and of everything that it refers to. It finds the fields by
 * reflection, so a new field of a message or document is counted without a change here.
 *
 * <p>The JDK's classes are closed to reflection. Strings and collections are measured through their
 * methods, and so are a few other types. Any other object with hidden references counts only its
 * own fields, and fails an assertion in tests. Sizes assume compact object headers, which the
 * launcher turns on. The object must not change while it is measured.
 */
public final class HeapSize {

  private static final int HEADER = 8;

  /**
   * HotSpot sets this property if it compresses references: not with ZGC, or from 32 GiB of heap.
   */
  private static final int REFERENCE =
      System.getProperty("java.vm.compressedOopsMode") == null ? 8 : 4;

  private static final int ARRAY = 16;
  private static final int NUMBER = 16;
  private static final int STRING = 24 + ARRAY;
  private static final int EMPTY_LIST = 24;
  private static final int EMPTY_MAP = 32 + 6 * REFERENCE;

  /** The smallest backing array of a non-empty list or map. */
  private static final int TABLE = 10 * REFERENCE;

  /** A reference, with the spare capacity of a growing list. */
  private static final int ELEMENT = REFERENCE * 3 / 2;

  private static final int ENTRY = 8 + 8 * REFERENCE;
  private static final int PAYLOAD = 128;
  private static final int PER_PATTERN_CHARACTER = 64;

  /** A parsed key or certificate of the usual size. */
  private static final int CREDENTIAL = 4 << 10;

  /** URIs, addresses and paths. They are matched by name, because the core must not import them. */
  private static final Pattern NAMES =
      Pattern.compile("java\\.net\\.(URI|Inet.*Address)|sun\\.nio\\.fs\\..*Path");

  /** Such a name keeps its text, its parts, and their decoded forms. */
  private static final int NAME_COPIES = 3;

  /** Deeper objects are measured from a queue, so that a long chain cannot overflow the stack. */
  private static final int DEPTH_MAX = 64;

  /** What these types hide is small, shared, or collected when memory is short. */
  private static final List<Class<?>> WITHOUT_INPUT =
      List.of(
          Reference.class,
          Lock.class,
          InstantSource.class,
          TemporalAccessor.class,
          RandomGenerator.class,
          Charset.class,
          Locale.class);

  /** The size of an instance, its readable references, and whether it has unreadable ones. */
  private record Layout(long size, List<Field> references, boolean isOpaque) {}

  private static final ClassValue<Layout> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
          return layoutOf(type);
        }
      };

  private final @Nullable Set<Object> seen;
  private final long limit;
  private @Nullable Deque<Object> deferred;
  private long size;

  private HeapSize(@Nullable Set<Object> seen, long limit) {
    this.seen = seen;
    this.limit = limit;
  }

  /**
   * Returns the size of a message or another decoded value, in bytes. It is faster than {@link
   * #ofGraph}, but can count a shared part several times.
   */
  public static long of(@Nullable Object value) {
    HeapSize tree = new HeapSize(null, Long.MAX_VALUE);
    tree.add(value, 0);
    return value != null && tree.mayHaveCycle() ? ofGraph(value, Long.MAX_VALUE) : tree.size;
  }

  /**
   * Returns the size of objects that can have cycles or shared parts. Each part counts once.
   *
   * @param limit the measurement stops as soon as the size exceeds it
   */
  public static long ofGraph(Object root, long limit) {
    return new HeapSize(Collections.newSetFromMap(new IdentityHashMap<>()), limit).measure(root);
  }

  /**
   * Returns whether a decoded value is larger than a limit, in a time that depends only on that
   * limit. It counts as {@link #of} does.
   */
  public static boolean exceeds(Object value, long limit) {
    HeapSize tree = new HeapSize(null, limit);
    tree.add(value, 0);
    return (tree.mayHaveCycle() ? ofGraph(value, limit) : tree.size) > limit;
  }

  private boolean mayHaveCycle() {
    return seen == null && deferred != null;
  }

  private long measure(@Nullable Object root) {
    add(root, 0);
    while (deferred != null && !deferred.isEmpty()) {
      add(deferred.pop(), 0);
    }
    return size;
  }

  private void add(@Nullable Object value, int depth) {
    if (value == null || isConstant(value) || size > limit || mayHaveCycle()) {
      return;
    }
    if (depth == DEPTH_MAX) {
      if (deferred == null) {
        deferred = new ArrayDeque<>();
      }
      deferred.push(value);
    } else if (seen == null || seen.add(value)) {
      addObject(value, depth + 1);
    }
  }

  @SuppressWarnings("ReferenceEquality") // Other empty collections do take memory.
  private static boolean isConstant(Object value) {
    return value instanceof Boolean
        || value instanceof Enum
        || value instanceof Class
        || value == Map.of()
        || value == List.of();
  }

  private void addObject(Object value, int depth) {
    switch (value) {
      case String text -> size += STRING + (text.length() > limit ? text.length() : bytesOf(text));
      case BigInteger number -> size += STRING + number.bitLength() / Byte.SIZE;
      case Number _ -> size += NUMBER;
      case byte[] bytes -> size += (long) ARRAY + bytes.length;
      case Uri uri -> size += 2L * (STRING + uri.byteLength());
      // The buffer belongs to a pool, which must not be followed.
      case EncodedPayload payload -> size += (long) PAYLOAD + payload.size();
      case Pattern pattern -> size += (long) PER_PATTERN_CHARACTER * pattern.pattern().length();
      case Optional<?> optional -> add(optional.orElse(null), depth);
      case AtomicReference<?> reference -> add(reference.get(), depth);
      case Map<?, ?> map -> {
        size += EMPTY_MAP + tableOf(map.size(), ENTRY);
        if (size <= limit) {
          map.forEach(
              (key, member) -> {
                add(key, depth);
                add(member, depth);
              });
        }
      }
      case Collection<?> items -> {
        size +=
            items instanceof Set
                ? EMPTY_MAP + tableOf(items.size(), ENTRY)
                : EMPTY_LIST + tableOf(items.size(), ELEMENT);
        if (size <= limit) {
          items.forEach(item -> add(item, depth));
        }
      }
      case Object[] items -> {
        size += ARRAY + (long) REFERENCE * items.length;
        for (Object item : items) {
          add(item, depth);
        }
      }
      case Object array when array.getClass().isArray() ->
          size += ARRAY + widthOf(array.getClass().componentType()) * Array.getLength(array);
      default -> addFields(value, depth);
    }
  }

  /** Estimates the closed types that documents contain. Returns 0 for any other type. */
  private static long hiddenBytesOf(Object value) {
    return switch (value) {
      case Key _, Certificate _ -> CREDENTIAL;
      default ->
          NAMES.matcher(value.getClass().getName()).matches()
              ? NAME_COPIES * (STRING + bytesOf(value.toString()))
              : 0;
    };
  }

  private void addFields(Object value, int depth) {
    Layout layout = LAYOUTS.get(value.getClass());
    if (layout.isOpaque) {
      long hidden = hiddenBytesOf(value);
      assert hidden > 0 : "HeapSize cannot see into " + value.getClass().getName();
      size += hidden;
    }
    size += layout.size;
    try {
      for (Field field : layout.references) {
        add(field.get(value), depth);
      }
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static long tableOf(int items, long each) {
    return items == 0 ? 0 : TABLE + items * each;
  }

  /** One character outside Latin-1 makes every character take two bytes. */
  private static long bytesOf(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > 0xFF) {
        return 2L * text.length();
      }
    }
    return text.length();
  }

  private static Layout layoutOf(Class<?> type) {
    long bytes = HEADER;
    boolean isOpaque = false;
    List<Field> references = new ArrayList<>();
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      for (Field field : owner.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          bytes += widthOf(field.getType());
          if (!field.getType().isPrimitive() && field.trySetAccessible()) {
            references.add(field);
          } else {
            isOpaque |= !field.getType().isPrimitive();
          }
        }
      }
    }
    return new Layout(
        Math.ceilDiv(bytes, Long.BYTES) * Long.BYTES,
        List.copyOf(references),
        isOpaque && WITHOUT_INPUT.stream().noneMatch(known -> known.isAssignableFrom(type)));
  }

  private static long widthOf(Class<?> type) {
    if (!type.isPrimitive()) {
      return REFERENCE;
    }
    return type == long.class || type == double.class ? Long.BYTES : Integer.BYTES;
  }
}
