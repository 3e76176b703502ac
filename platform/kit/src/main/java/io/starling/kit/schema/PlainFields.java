package io.starling.kit.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.wamp.serializer.PayloadCursor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A schema's properties in their written order, numbered so that a set of them fits in a long. */
final class PlainFields {

  private final List<String> names;
  private final byte[][] keys;
  private final CompiledSchema[] schemas;
  private long required;

  private PlainFields(List<String> names, CompiledSchema[] schemas) {
    this.names = names;
    this.keys = names.stream().map(name -> name.getBytes(UTF_8)).toArray(byte[][]::new);
    this.schemas = schemas;
  }

  /** Returns null if there are too many properties, or a name is not ASCII or is not declared. */
  static @Nullable PlainFields of(CompiledSchema schema) {
    int count = schema.properties.size();
    if (count > Long.SIZE || schema.required.length > count) {
      return null;
    }
    List<String> names = List.copyOf(schema.properties.keySet());
    if (!names.stream().flatMapToInt(String::chars).allMatch(c -> c < 0x80)) {
      return null;
    }
    PlainFields fields =
        new PlainFields(names, schema.properties.values().toArray(CompiledSchema[]::new));
    for (String name : schema.required) {
      int index = names.indexOf(name);
      if (index < 0) {
        return null;
      }
      fields.required |= 1L << index;
    }
    return fields;
  }

  /** Returns the index of the cursor's key, or -1. The search starts at the expected index. */
  int indexOf(PayloadCursor cursor, int expected) {
    for (int i = expected; i < expected + keys.length; i++) {
      int index = i < keys.length ? i : i - keys.length;
      if (cursor.keyEquals(keys[index])) {
        return index;
      }
    }
    return -1;
  }

  /** Returns -1 for a name that is not declared. */
  int indexOf(String name) {
    return names.indexOf(name);
  }

  CompiledSchema schema(int index) {
    return schemas[index];
  }

  boolean hasAllRequired(long present) {
    return (present & required) == required;
  }
}
