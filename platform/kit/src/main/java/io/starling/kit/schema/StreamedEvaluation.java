package io.starling.kit.schema;

import io.starling.wamp.serializer.PayloadCursor;
import io.starling.wamp.serializer.PayloadCursor.Token;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that an encoded value is valid, without creating its maps, lists and plain strings. It
 * follows only {@linkplain CompiledSchema#isPlain plain} schemas. For any other schema, it decodes
 * that part of the value, and asks an {@link Evaluation}.
 *
 * <p>It does not explain a refusal, and can refuse a valid value. An {@code Evaluation} of the
 * whole value then decides. Large lists and dicts are charged as their views would be, so a memory
 * limit refuses the same values in both.
 */
final class StreamedEvaluation {

  /** Leaves nearly all of the stack to the {@link Evaluation}. */
  private static final int DEPTH_MAX = 32;

  private final PayloadCursor cursor;
  private final CheckBudget budget;
  private final Evaluation evaluation;
  private final LongConsumer memory;
  private final LongConsumer work;

  StreamedEvaluation(PayloadCursor cursor, CheckBudget budget) {
    this.cursor = cursor;
    this.budget = budget;
    this.evaluation = new Evaluation(budget);
    this.memory = budget::take;
    this.work = budget::spend;
  }

  /** Reads the next value, and returns whether it is certainly valid. */
  boolean confirms(CompiledSchema schema) {
    return confirms(schema, 0);
  }

  /** Like {@link #confirms}, for the object of all arguments, given the positional ones' names. */
  boolean confirmsArguments(CompiledSchema applied, List<String> names) {
    if (!cursor.toArguments()) {
      return cursor.toKeywords() && confirms(applied);
    }
    CompiledSchema schema = resolved(applied);
    PlainFields fields = schema.plainFields;
    if (fields == null) {
      return false;
    }
    long present = 0;
    int position = 0;
    do {
      int index = position < names.size() ? fields.indexOf(names.get(position++)) : -1;
      if (index < 0 || (present & (1L << index)) != 0 || !confirms(fields.schema(index), 1)) {
        return false;
      }
      present |= 1L << index;
    } while (cursor.more());
    return cursor.toKeywords()
        ? cursor.next() == Token.DICT
            && confirmsFields(fields, present, schema.additionalProperties, 1)
        : fields.hasAllRequired(present);
  }

  private static CompiledSchema resolved(CompiledSchema applied) {
    return applied.isReference ? applied.allOf[0] : applied;
  }

  private boolean confirms(@Nullable CompiledSchema applied, int depth) {
    budget.spend(Evaluation.STEP);
    Token token = cursor.next();
    if (applied == null) {
      Object _ = cursor.value(memory, work); // Fails for a value that is malformed or ambiguous.
      return true;
    }
    CompiledSchema schema = resolved(applied);
    if (schema.isPlain && depth < DEPTH_MAX) {
      if (token == Token.TEXT) {
        return schema.types.contains(ValueType.TEXT);
      }
      if (token == Token.LIST && schema.items != null) {
        return schema.types.contains(ValueType.ARRAY) && confirmsItems(schema, depth + 1);
      }
      if (token == Token.DICT && schema.plainFields != null) {
        return confirmsFields(schema.plainFields, 0, schema.additionalProperties, depth + 1);
      }
    }
    return evaluation.check(schema, cursor.value(memory, work)) == null;
  }

  private boolean confirmsItems(CompiledSchema schema, int depth) {
    int start = cursor.start();
    int count = 0;
    for (; cursor.more(); count++) {
      if (!confirms(schema.items, depth)) {
        return false;
      }
    }
    budget.take(cursor.viewSize(start, count, -1));
    return count >= schema.minItems && count <= schema.maxItems;
  }

  /** The bits of {@code given} are the declared fields that were read before the dict. */
  private boolean confirmsFields(
      PlainFields fields, long given, @Nullable CompiledSchema additional, int depth) {
    long present = given;
    long held = 0;
    long keyBytes = 0;
    int start = cursor.start();
    int count = 0;
    Set<String> undeclared = null;
    int index = -1;
    for (; cursor.more(); count++) {
      if (!cursor.nextKey()) {
        return false;
      }
      keyBytes += cursor.keyBytes();
      index = fields.indexOf(cursor, index + 1);
      boolean isNew;
      if (index < 0) {
        String key = cursor.key();
        budget.take(Canonical.ENTRY_SIZE + key.length());
        held += Canonical.ENTRY_SIZE + key.length();
        undeclared = undeclared == null ? new HashSet<>() : undeclared;
        isNew = undeclared.add(key);
      } else {
        isNew = (present & (1L << index)) == 0;
        present |= 1L << index;
      }
      if (!isNew || !confirms(index < 0 ? additional : fields.schema(index), depth)) {
        return false;
      }
    }
    budget.release(held);
    budget.take(cursor.viewSize(start, count, keyBytes));
    return fields.hasAllRequired(present);
  }
}
