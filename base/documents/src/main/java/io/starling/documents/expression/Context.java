package io.starling.documents.expression;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The environment in which expressions are evaluated. A short expression can produce a large value,
 * so memory is charged before each allocation.
 *
 * @param names the values for the first name of a path, such as {@code request}
 * @param memory receives the bytes about to be allocated, and can throw anything to refuse them
 * @param isOptional accepts the paths that are null if they are missing, instead of an error
 */
public record Context(
    Map<String, ?> names, LongConsumer memory, Predicate<List<String>> isOptional) {

  /** The memory limit for a value that is not charged to any other account. */
  private static final long VALUE_MAX = 64 << 20;

  /** Creates a context in which every missing path is an error. */
  public Context(Map<String, ?> names, LongConsumer memory) {
    this(names, memory, _ -> false);
  }

  /** Returns a context in which no value is larger than 64 MiB. */
  public static Context of(Map<String, ?> names) {
    return new Context(names, new MemoryLimit(VALUE_MAX));
  }

  void take(long bytes) {
    memory.accept(bytes);
  }

  /**
   * Charges a value's serialized size, and returns the value. An expression can refer to one list
   * many times, which costs no memory until it is serialized.
   */
  public <T extends @Nullable Object> T written(T value) {
    take(Sizes.NUMBER);
    switch (value) {
      case Map<?, ?> object ->
          object.forEach(
              (name, member) -> {
                written(name);
                written(member);
              });
      case Collection<?> list -> list.forEach(this::written);
      case String text -> take(Sizes.encoded(text));
      case byte[] octets -> take(Sizes.encoded(octets));
      case EncodedJson json -> take(json.contentSize());
      case null, default -> {}
    }
    return value;
  }
}
