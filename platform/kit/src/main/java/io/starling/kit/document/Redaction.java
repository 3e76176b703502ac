package io.starling.kit.document;

import io.starling.documents.expression.Compiler;
import io.starling.settings.Secret;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hides the inline secrets of a document, and puts them back when the redacted document is loaded.
 */
record Redaction(DocumentKind<?> kind) {

  private static final String HIDDEN = Secret.of("").toString();

  /** An expression that passes on a part of a request, which reveals nothing. */
  private static final Pattern FROM_REQUEST = Pattern.compile("\\{\\{request\\.[\\w.-]+}}");

  Map<String, @Nullable Object> hide(Map<?, ?> document) {
    Map<String, @Nullable Object> shown = new LinkedHashMap<>();
    document.forEach((key, value) -> shown.put(String.valueOf(key), hide(key, value)));
    return shown;
  }

  private @Nullable Object hide(Object key, @Nullable Object value) {
    return switch (value) {
      case null -> null;
      case Map<?, ?> map -> hide(map);
      case List<?> list -> list.stream().map(item -> hide(key, item)).toList();
      case String text when FROM_REQUEST.matcher(text).matches() -> text;
      case Object _ when isSecret(key) -> HIDDEN;
      case String text -> kind.redactUrls(text);
      default -> value;
    };
  }

  private boolean isSecret(Object key) {
    return kind.secretKeys().contains(String.valueOf(key).toLowerCase(Locale.ROOT));
  }

  /** Replaces hidden values with the stored ones, and reports those that have none. */
  @Nullable Object restore(Map<?, ?> document, @Nullable Object stored, Reading reading) {
    return reading.source() == Reading.Source.OFFLINE || !hasHidden("", document)
        ? document
        : restore("", document, stored, "", reading);
  }

  private @Nullable Object restore(
      String key, @Nullable Object value, @Nullable Object stored, String at, Reading reading) {
    return switch (value) {
      case Map<?, ?> map -> {
        Map<?, ?> before = stored instanceof Map<?, ?> old ? old : Map.of();
        Map<String, @Nullable Object> restored = new LinkedHashMap<>();
        for (Map.Entry<?, ?> member : map.entrySet()) {
          String name = String.valueOf(member.getKey());
          String below = Compiler.pointer(at, name);
          restored.put(name, restore(name, member.getValue(), before.get(name), below, reading));
        }
        yield restored;
      }
      case List<?> list -> {
        List<?> before = stored instanceof List<?> old ? old : List.of();
        List<@Nullable Object> restored = new ArrayList<>();
        for (Object item : list) {
          Object old = hasHidden(key, item) ? counterpart(key, item, before) : null;
          restored.add(restore(key, item, old, at + "/" + restored.size(), reading));
        }
        yield restored;
      }
      case String text when hasHidden(key, text) -> {
        if (text.equals(hide(key, stored))) {
          yield stored;
        }
        reading
            .findings()
            .fault(
                at,
                "is hidden, and no stored document has its value; write the secret, or export"
                    + " with --secrets");
        yield text;
      }
      case null, default -> value;
    };
  }

  private boolean hasHidden(Object key, @Nullable Object value) {
    return switch (value) {
      case Map<?, ?> map ->
          map.entrySet().stream().anyMatch(member -> hasHidden(member.getKey(), member.getValue()));
      case List<?> list -> list.stream().anyMatch(item -> hasHidden(key, item));
      case String text ->
          isSecret(key) ? text.equals(HIDDEN) : text.contains(":/") && text.contains(HIDDEN);
      case null, default -> false;
    };
  }

  /** Matches list items by identity, not by index: a secret must not move to another item. */
  private @Nullable Object counterpart(String key, @Nullable Object item, List<?> stored) {
    Object identity = identity(item);
    List<?> matches =
        stored.stream().filter(old -> Objects.equals(identity, identity(hide(key, old)))).toList();
    return matches.size() == 1 ? matches.getFirst() : null;
  }

  private static @Nullable Object identity(@Nullable Object item) {
    return item instanceof Map<?, ?> map
        ? Stream.of("name", "id", "uri")
            .<Object>map(map::get)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(map)
        : item;
  }
}
