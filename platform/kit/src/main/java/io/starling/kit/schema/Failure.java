package io.starling.kit.schema;

import io.starling.kit.schema.CompiledSchema.Choice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a value does not match. It is cheap to create, because alternatives fail in valid messages
 * too.
 *
 * @param expected the failed keyword, or the types and values that a union's alternatives allow
 * @param missing the name of a required field
 * @param path the path to the value; null for the current value
 * @param rulesOut whether the value has another type or tag, so its sender meant another
 *     alternative
 * @param next another failure of the same value, if the evaluation lists several
 */
record Failure(
    List<Keyword> expected,
    ValueType found,
    @Nullable String missing,
    @Nullable Step path,
    boolean rulesOut,
    @Nullable Failure next) {

  /** A message is cut off before it has listed this many. */
  static final int EXPECTED_MAX = 50;

  /** Stands for the keyword of the schema {@code false}. */
  static final String NOTHING = "false";

  record Keyword(CompiledSchema schema, String name, @Nullable Object argument) {

    Keyword(CompiledSchema schema, String name) {
      this(schema, name, schema.written.get(name));
    }
  }

  /**
   * A path segment.
   *
   * @param key a field's name or an index; null if the value is a field's name
   * @param isPublic false for a name that only the payload contains
   */
  record Step(@Nullable Object key, boolean isPublic, int depth, @Nullable Step next) {}

  static Failure of(CompiledSchema schema, String keyword, ValueType found) {
    boolean rulesOut = keyword.equals("type") || keyword.equals("enum") || keyword.equals("const");
    return new Failure(List.of(new Keyword(schema, keyword)), found, null, null, rulesOut, null);
  }

  /** Reports a missing field. {@code cause} is the field that made it required, if any. */
  static Failure ofMissing(CompiledSchema schema, String name, @Nullable String cause) {
    return new Failure(
        List.of(new Keyword(schema, "required", cause)), ValueType.OBJECT, name, null, false, null);
  }

  static Failure ofTag(String field, List<Choice> tags) {
    List<Keyword> expected =
        tags.stream().limit(EXPECTED_MAX).map(it -> new Keyword(it.owner(), it.keyword())).toList();
    return new Failure(expected, ValueType.TEXT, null, new Step(field, true, 1, null), true, null);
  }

  static Failure ofAll(List<Failure> alternatives) {
    List<Keyword> expected =
        alternatives.stream().flatMap(it -> it.expected.stream()).limit(EXPECTED_MAX).toList();
    return new Failure(expected, alternatives.getFirst().found, null, null, true, null);
  }

  int depth() {
    return path == null ? 0 : path.depth;
  }

  /** Prefixes the path with a key of the enclosing object or array. */
  Failure under(@Nullable Object key, boolean isPublic) {
    return new Failure(
        expected,
        found,
        missing,
        new Step(key, isPublic, depth() + 1, path),
        false,
        next == null ? null : next.under(key, isPublic));
  }

  /** Returns the earlier failures, followed by this one. */
  Failure after(@Nullable Failure earlier) {
    return earlier == null
        ? this
        : new Failure(
            earlier.expected,
            earlier.found,
            earlier.missing,
            earlier.path,
            earlier.rulesOut,
            after(earlier.next));
  }
}
