package io.starling.settings.binding;

import io.starling.settings.EmptyKey;
import java.util.List;

/** Finds keys of realms behind which nothing is written, though they need a value. */
final class EmptyKeys {
  private EmptyKeys() {}

  /**
   * Reports them.
   *
   * @param section the key under which the value stands; empty for a realm itself
   */
  static void report(String section, Value value, KeyPath path, Problems problems) {
    switch (value) {
      case Value.Mapping mapping ->
          mapping.entries().forEach((key, entry) -> report(section, key, entry, path, problems));
      case Value.Sequence(List<Value> items, _, _) -> {
        for (int i = 0; i < items.size(); i++) {
          if (items.get(i) instanceof Value.Mapping item) {
            report(section, item, path.item(i), problems);
          }
        }
      }
      case Value.Scalar _ -> {}
    }
  }

  private static void report(
      String section, String key, Value.Entry entry, KeyPath path, Problems problems) {
    KeyPath at = path.child(key);
    if (entry.value() instanceof Value.Scalar scalar) {
      if (scalar.absent()) {
        EmptyKey.advice(section, key, !scalar.text().isEmpty())
            .ifPresent(advice -> problems.error(entry.keyOrigin(), at, advice));
      }
    } else if (EmptyKey.mayBeIn(key)) {
      report(key, entry.value(), at, problems);
    }
  }
}
