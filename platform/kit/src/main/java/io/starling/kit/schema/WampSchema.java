package io.starling.kit.schema;

import java.lang.ref.SoftReference;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON Schema 2020-12 for WAMP values. A string with {@code contentEncoding: base64} is a binary
 * value, and any other string is text. NaN and infinity have no type.
 *
 * <p>Threads: safe for all, while they have a {@link CheckBudget}.
 */
public final class WampSchema {

  private static final SoftReference<CompiledSchema> NOT_COMPILED = new SoftReference<>(null);

  private final Object written;
  private final SchemaSet set;
  private volatile SoftReference<CompiledSchema> compiled = NOT_COMPILED;

  WampSchema(Object written, SchemaSet set) {
    this.written = written;
    this.set = set;
  }

  /**
   * Returns a schema that is compiled when it is first used, and needs no budget until then.
   *
   * @param written has no {@linkplain ValueSchema#syntaxError syntax error}, and its references are
   *     JSON pointers
   */
  public static WampSchema of(Object written) {
    return new SchemaSet(_ -> null).schema(written);
  }

  /** Returns whether the type {@code string} means a binary value in a schema. */
  public static boolean isBinary(Map<?, ?> keywords) {
    return keywords.containsKey("type") && "base64".equals(keywords.get("contentEncoding"));
  }

  /** Returns whether the schema is compiled. The compiled form is dropped if memory is low. */
  public boolean isPrepared() {
    return compiled.get() != null;
  }

  /** Compiles the schema, so that a validation's budget does not have to cover that. */
  public WampSchema prepare() {
    CompiledSchema _ = compiled();
    return this;
  }

  /** Returns the first reason why a value does not match; null if it matches. */
  public @Nullable Violation violation(@Nullable Object value) {
    try {
      Failure failure = new Evaluation(CheckBudget.present()).check(compiled(), value);
      return failure == null ? null : ViolationText.of(failure);
    } catch (IllegalArgumentException failed) {
      return Violation.at("", Violation.brief("cannot be validated: it " + failed.getMessage()));
    }
  }

  private CompiledSchema compiled() {
    CompiledSchema present = compiled.get();
    if (present == null) {
      present = set.compile(written);
      compiled = new SoftReference<>(present);
    }
    return present;
  }
}
