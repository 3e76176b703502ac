package io.starling.kit.schema;

import io.starling.wamp.serializer.PayloadCursor;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A JSON Schema 2020-12 for WAMP values. A string with {@code contentEncoding: base64} is a binary
 * value, and any other string is text. NaN and infinity have no type.
 *
 * <p>Threads: safe for all, while they have a {@link CheckBudget}.
 */
public final class WampSchema {

  private static final int FAULTS_MAX = 10;
  private static final SoftReference<CompiledSchema> NOT_COMPILED = new SoftReference<>(null);

  private final Object written;

  /** Null for a description's schema. */
  private final @Nullable SchemaSet set;

  private volatile SoftReference<CompiledSchema> compiled = NOT_COMPILED;

  WampSchema(Object written, @Nullable SchemaSet set) {
    this.written = written;
    this.set = set;
  }

  /**
   * Returns a schema that is compiled when it is first used, and needs no budget until then.
   *
   * @param written has no {@linkplain SchemaSyntax syntax error}, and is in the {@link
   *     StandardForm}
   */
  public static WampSchema of(Object written) {
    return new SchemaSet(_ -> null).schema(written);
  }

  /**
   * Checks and compiles a description's schema, which can name any draft since the fourth.
   *
   * @throws IllegalArgumentException if it is invalid, or the budget is used up
   */
  public static WampSchema read(Object written) {
    Violation error = SchemaSyntax.error(written);
    if (error != null) {
      throw new IllegalArgumentException("is not a JSON Schema: " + error.text());
    }
    return new WampSchema(written, null).prepare();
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

  /**
   * Reads a cursor's next value, and returns true only if it has no {@link #violation}. This is
   * much faster than decoding the value, but it can also return false for a valid one.
   */
  public boolean confirms(PayloadCursor cursor) {
    return confirms(cursor, streamed -> streamed.confirms(compiled()));
  }

  /**
   * Like {@link #confirms(PayloadCursor)}, for the object that has all arguments of a payload.
   *
   * @param names of the positional arguments
   */
  public boolean confirmsArguments(PayloadCursor cursor, List<String> names) {
    return confirms(cursor, streamed -> streamed.confirmsArguments(compiled(), names));
  }

  private static boolean confirms(PayloadCursor cursor, Predicate<StreamedEvaluation> test) {
    try {
      return test.test(new StreamedEvaluation(cursor, CheckBudget.present()));
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /**
   * Returns several reasons why a value does not match, so that an agent can correct them at once.
   * There are none for a value without a {@link #violation}. Agents and MCP servers know only JSON,
   * so there are also none if the value matches in {@linkplain Evaluation#ofJson JSON's types}.
   */
  public List<String> faults(@Nullable Object value) {
    CheckBudget budget = CheckBudget.present();
    try {
      if (new Evaluation(budget).check(compiled(), value) == null) {
        return List.of();
      }
      List<String> faults = new ArrayList<>();
      Failure first = Evaluation.ofJson(budget, 4 * FAULTS_MAX).check(compiled(), value);
      for (Failure each = first; each != null && faults.size() < FAULTS_MAX; each = each.next()) {
        faults.add(ViolationText.of(each).text());
      }
      return faults;
    } catch (IllegalArgumentException failed) {
      return List.of(Violation.brief("the schema " + failed.getMessage()));
    }
  }

  private CompiledSchema compiled() {
    CompiledSchema present = compiled.get();
    if (present == null) {
      present = set == null ? SchemaCompiler.ofAnyDraft(written) : set.compile(written);
      compiled = new SoftReference<>(present);
    }
    return present;
  }
}
