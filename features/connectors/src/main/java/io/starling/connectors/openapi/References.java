package io.starling.connectors.openapi;

import io.starling.kit.schema.JsonPointers;
import io.starling.wamp.message.Untyped;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves {@code $ref} within a description and its local files. It never reads a URL. */
record References(Map<?, ?> root, LocalFiles files) {

  private static final int CHAIN_MAX = 32;

  /**
   * Follows references until it reaches an object without one.
   *
   * @throws Inexpressible if a reference is remote, dangling or circular
   */
  Map<?, ?> follow(@Nullable Object value) {
    Map<?, ?> object = Untyped.object(value);
    for (int steps = 0; object.get("$ref") instanceof String reference; steps++) {
      if (steps == CHAIN_MAX) {
        throw new Inexpressible("the reference " + reference + " is circular");
      }
      object = Untyped.object(target(reference));
    }
    return object;
  }

  /**
   * Resolves one reference.
   *
   * @throws Inexpressible if it is remote or dangling
   */
  Object target(String reference) {
    String[] fileAndPointer = reference.split("#", 2);
    String pointer = fileAndPointer.length == 2 ? fileAndPointer[1] : "";
    Object value =
        fileAndPointer[0].isEmpty() ? root : files.read(JsonPointers.decoded(fileAndPointer[0]));
    if (pointer.isEmpty() || pointer.equals("/")) {
      return value;
    }
    // An encoded slash is part of a name, as in #/paths/%2Fpets.
    String path =
        Stream.of(pointer.replaceFirst("^/", "").split("/", -1))
            .map(part -> JsonPointers.decoded(part).replace("/", "~1"))
            .collect(Collectors.joining("/", "#/", ""));
    Object target = JsonPointers.resolve(value, path);
    if (target == null) {
      throw new Inexpressible("the reference " + reference + " points to nothing");
    }
    return target;
  }
}
