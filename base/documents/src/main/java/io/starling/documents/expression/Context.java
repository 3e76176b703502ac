package io.starling.documents.expression;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Where expressions have their values. A short one can make much of little, so all that is made is
 * counted before.
 *
 * @param names what the first words of paths stand for, such as {@code request}
 * @param memory is told the bytes that are about to be taken, and throws what it likes when there
 *     are too many
 * @param isOptional accepts the paths that are null if they are missing, instead of an error
 */
public record Context(
    Map<String, ?> names, LongConsumer memory, Predicate<List<String>> isOptional) {

  /** The most that one value takes which nobody else counts. */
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
   * Counts a value that is about to be written, and returns it. An expression may have put the same
   * list into many places, where it takes nothing until each of them is written.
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
