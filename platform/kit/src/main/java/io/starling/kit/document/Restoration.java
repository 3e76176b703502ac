package io.starling.kit.document;

import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.kit.secret.Harmless;
import io.starling.settings.UrlSecrets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts the stored secrets back into a redacted document that is loaded again. A secret returns only
 * to a value that still looks as {@link Redaction} has shown it.
 */
final class Restoration {

  private static final Pattern HAS_HIDDEN_PART =
      Pattern.compile("(?:^|[/:=?&#])" + Pattern.quote(Redaction.HIDDEN));

  /** A value of the stored document, and its redacted form. */
  private record Stored(@Nullable Object value, @Nullable Object shown) {

    static final Stored NOTHING = new Stored(null, null);

    Stored member(String key) {
      return value instanceof Map<?, ?> values && shown instanceof Map<?, ?> shownValues
          ? new Stored(values.get(key), shownValues.get(key))
          : NOTHING;
    }

    /** Returns the items by identity, not by index: a secret must not move to another item. */
    Map<Object, Stored> items() {
      Map<Object, Stored> items = new HashMap<>();
      if (value instanceof List<?> values && shown instanceof List<?> shownValues) {
        for (int i = 0; i < values.size(); i++) {
          Stored item = new Stored(values.get(i), shownValues.get(i));
          for (Object identity : item.identities()) {
            items.merge(identity, item, (_, _) -> NOTHING);
          }
        }
      }
      return items;
    }

    /** An export can show more or less of a URL than the redaction does. */
    Set<Object> identities() {
      return value instanceof String text
          ? new HashSet<>(
              List.of(
                  identity(shown),
                  Harmless.urlsIn(text),
                  UrlSecrets.hiddenIn(text),
                  UrlSecrets.hiddenWithQueriesIn(text)))
          : Set.of(identity(shown));
    }
  }

  private final Findings findings;

  /** Found in one pass, because searching at each level would read a deep value many times. */
  private final Set<Object> withHiddenParts = Collections.newSetFromMap(new IdentityHashMap<>());

  private Restoration(Findings findings) {
    this.findings = findings;
  }

  /** Replaces hidden values with the stored ones, and reports those that have none. */
  static @Nullable Object restore(
      DocumentKind<?> kind, Map<?, ?> document, @Nullable Map<?, ?> stored, Reading reading) {
    Restoration restoration = new Restoration(reading.findings());
    if (reading.source() == Reading.Source.OFFLINE || !restoration.findHidden(document)) {
      return document;
    }
    Stored before =
        stored == null ? Stored.NOTHING : new Stored(stored, Redaction.hide(kind, stored));
    return restoration.restore(document, before, "");
  }

  private @Nullable Object restore(@Nullable Object value, Stored stored, String pointer) {
    if (value == null || !withHiddenParts.contains(value)) {
      return value;
    }
    if (value.equals(stored.shown())) {
      return stored.value();
    }
    return switch (value) {
      case Map<?, ?> object -> members(object, stored, pointer);
      case List<?> list -> items(list, stored.items(), pointer);
      case String text when stored.identities().contains(text) -> stored.value();
      default -> {
        findings.fault(
            pointer,
            stored.value() == null
                ? "is redacted, and no stored document has the real value; fill in the secret, or"
                    + " export again with --secrets"
                : "was changed, but still has a hidden part; write the whole value, with its"
                    + " secret");
        yield value;
      }
    };
  }

  private Object members(Map<?, ?> object, Stored stored, String pointer) {
    Map<String, @Nullable Object> restored = new LinkedHashMap<>();
    object.forEach(
        (name, member) -> {
          String key = String.valueOf(name);
          restored.put(key, restore(member, stored.member(key), Compiler.pointer(pointer, key)));
        });
    return restored;
  }

  private Object items(List<?> list, Map<Object, Stored> stored, String pointer) {
    List<@Nullable Object> restored = new ArrayList<>();
    for (Object item : list) {
      Stored before =
          stored.isEmpty() ? Stored.NOTHING : stored.getOrDefault(identity(item), Stored.NOTHING);
      restored.add(
          restore(item, before, Compiler.pointer(pointer, String.valueOf(restored.size()))));
    }
    return restored;
  }

  private boolean findHidden(@Nullable Object value) {
    boolean isFound =
        switch (value) {
          case Map<?, ?> object -> findHiddenInAll(object.values());
          case List<?> list -> findHiddenInAll(list);
          case String text -> HAS_HIDDEN_PART.matcher(text).find();
          case null, default -> false;
        };
    if (isFound) {
      withHiddenParts.add(value);
    }
    return isFound;
  }

  private boolean findHiddenInAll(Collection<?> values) {
    boolean isFound = false;
    for (Object value : values) {
      isFound |= findHidden(value);
    }
    return isFound;
  }

  private static Object identity(@Nullable Object item) {
    return item instanceof Map<?, ?> object
        ? Stream.of("name", "id", "uri")
            .<Object>map(object::get)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(object)
        : String.valueOf(item);
  }
}
