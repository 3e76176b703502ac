package io.starling.kit.schema;

import io.starling.wamp.serializer.PayloadCursor;
import io.starling.wamp.serializer.PayloadCursor.Token;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that an encoded value is valid, without creating its maps, lists and plain strings. It
 * follows only {@linkplain CompiledSchema#isPlain plain} schemas. For any other schema, it decodes
 * that part of the value, and asks an {@link Evaluation}.
 *
 * <p>It does not explain a refusal, and can refuse a valid value. An {@code Evaluation} of the
 * whole value then decides.
 */
final class StreamedEvaluation {

  /** Leaves nearly all of the stack to the {@link Evaluation}. */
  private static final int DEPTH_MAX = 32;

  private final PayloadCursor cursor;
  private final CheckBudget budget;
  private final Evaluation evaluation;

  StreamedEvaluation(PayloadCursor cursor, CheckBudget budget) {
    this.cursor = cursor;
    this.budget = budget;
    this.evaluation = new Evaluation(budget);
  }

  /** Reads the next value, and returns whether it is certainly valid. */
  boolean confirms(CompiledSchema schema) {
    return confirms(schema, 0);
  }

  private boolean confirms(@Nullable CompiledSchema applied, int depth) {
    budget.spend(Evaluation.STEP);
    Token token = cursor.next();
    if (applied == null) {
      Object _ = cursor.value(); // Fails for a value that is malformed or ambiguous.
      return true;
    }
    CompiledSchema schema = applied.isReference ? applied.allOf[0] : applied;
    if (schema.isPlain && depth < DEPTH_MAX) {
      if (token == Token.TEXT) {
        return schema.types.contains(ValueType.TEXT);
      }
      if (token == Token.LIST) {
        return schema.types.contains(ValueType.ARRAY) && confirmsItems(schema, depth + 1);
      }
      if (token == Token.DICT && schema.plainFields != null) {
        return confirmsFields(schema.plainFields, schema.additionalProperties, depth + 1);
      }
    }
    return evaluation.check(schema, cursor.value()) == null;
  }

  private boolean confirmsItems(CompiledSchema schema, int depth) {
    while (cursor.more()) {
      if (!confirms(schema.items, depth)) {
        return false;
      }
    }
    return true;
  }

  private boolean confirmsFields(
      PlainFields fields, @Nullable CompiledSchema additional, int depth) {
    long present = 0;
    Set<String> undeclared = null;
    int index = -1;
    while (cursor.more()) {
      if (!cursor.nextKey()) {
        return false;
      }
      index = fields.indexOf(cursor, index + 1);
      boolean isNew;
      if (index < 0) {
        undeclared = undeclared == null ? new HashSet<>() : undeclared;
        isNew = undeclared.add(cursor.key());
      } else {
        isNew = (present & (1L << index)) == 0;
        present |= 1L << index;
      }
      if (!isNew || !confirms(index < 0 ? additional : fields.schema(index), depth)) {
        return false;
      }
    }
    return fields.hasAllRequired(present);
  }
}
