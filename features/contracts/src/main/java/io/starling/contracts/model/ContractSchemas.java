package io.starling.contracts.model;

import io.starling.documents.expression.Compiler;
import io.starling.wamp.message.Untyped;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Knows where the descriptions of procedures and topics have their schemas. */
public final class ContractSchemas {

  /** The limit for {@link #size}, for a contract and for all contracts of a realm. */
  public static final long SIZE_MAX = 2_000_000;

  private static final List<String> KEYS = List.of("arguments", "result", "progress", "payload");

  private ContractSchemas() {}

  /** Returns a copy of a description with each schema replaced. */
  public static Map<String, Object> map(
      Map<String, Object> description, UnaryOperator<Object> replacement) {
    return map(description, "", (_, schema) -> replacement.apply(schema));
  }

  private static Map<String, Object> map(
      Map<String, Object> description, String at, BiFunction<String, Object, Object> replacement) {
    Map<String, Object> copy = new LinkedHashMap<>(description);
    for (String key : KEYS) {
      copy.computeIfPresent(key, (_, schema) -> replacement.apply(at + "/" + key, schema));
    }
    copy.computeIfPresent("parameters", (_, all) -> each(all, at + "/parameters", replacement));
    copy.computeIfPresent(
        "errors",
        (_, all) ->
            each(
                all,
                at + "/errors",
                (pointer, error) -> {
                  Map<String, Object> own = new LinkedHashMap<>(Untyped.members(error));
                  own.computeIfPresent(
                      "details", (_, schema) -> replacement.apply(pointer + "/details", schema));
                  return error instanceof Map ? own : error;
                }));
    return copy;
  }

  private static Object each(Object all, String at, BiFunction<String, Object, Object> change) {
    if (!(all instanceof Map)) {
      return all;
    }
    Map<String, Object> copy = new LinkedHashMap<>(Untyped.members(all));
    copy.replaceAll((name, value) -> change.apply(Compiler.pointer(at, name), value));
    return copy;
  }

  /** Returns the schemas of all procedures and topics of a document, by JSON pointer. */
  static Map<String, Object> of(Map<String, Object> contract) {
    Map<String, Object> schemas = new LinkedHashMap<>();
    for (String section : List.of("procedures", "topics")) {
      Untyped.members(contract.get(section))
          .forEach(
              (uri, entry) ->
                  map(
                      Untyped.members(entry),
                      Compiler.pointer("/" + section, uri),
                      (pointer, schema) -> {
                        schemas.put(pointer, schema);
                        return schema;
                      }));
    }
    return schemas;
  }

  /**
   * Returns about how many values a contract's schemas have when each includes the types that it
   * uses. Counting stops above {@link #SIZE_MAX}.
   */
  public static long size(Contract contract) {
    long size = 0;
    for (Object schema : of(contract.document()).values()) {
      size += size > SIZE_MAX ? 0 : contract.shared().standaloneSize(schema);
    }
    return size;
  }
}
