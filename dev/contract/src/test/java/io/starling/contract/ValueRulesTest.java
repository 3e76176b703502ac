package io.starling.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.starling.documents.InvalidDocumentException;
import io.starling.documents.expression.Expression;
import io.starling.documents.json.Json;
import io.starling.faulty.FaultyProvider;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.ParsedDocuments;
import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import io.starling.settings.TextForm;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tries other spellings for every key that a kind declares in the objects of its example. */
@FullTier
class ValueRulesTest {

  private static final Object OMITTED = new Object();

  /** A key, and a function that returns the whole document with a value for it. */
  private record Slot(KeySpec spec, UnaryOperator<Object> document) {}

  static Stream<Named<DocumentKind<?>>> kinds() {
    return Site.PROVIDERS.stream()
        .filter(provider -> !(provider instanceof FaultyProvider))
        .<DocumentKind<?>>flatMap(provider -> provider.kinds().stream())
        .map(kind -> Named.of(kind.name(), kind));
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void allSpellingsAreStoredLikeTheStandardOne(DocumentKind<?> kind) {
    int compared = 0;
    for (Slot slot : slots(kind)) {
      for (List<Object> spellings : spellings(slot)) {
        String standard = stored(kind, slot, spellings.getFirst());
        if (standard.startsWith("{")) { // Otherwise, the key depends on another one.
          compared++;
          for (Object other : spellings) {
            assertThat(stored(kind, slot, other))
                .as("%s: %s", slot.spec.name(), other)
                .isEqualTo(standard);
          }
        }
      }
    }
    assertThat(compared).isPositive();
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void ambiguousValuesAreRefused(DocumentKind<?> kind) {
    for (Slot slot : slots(kind)) {
      if (slot.spec.type() == Duration.class && !slot.spec.key().millis()) {
        assertThat(stored(kind, slot, 5000L)).contains("a number needs a unit");
      }
      if (slot.spec.key().needsValue() || slot.spec.isRequired()) {
        assertThat(stored(kind, slot, null)).startsWith("/").contains(slot.spec.name());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void anInvisibleCharacterInAKeyIsNamedWithItsLine(DocumentKind<?> kind) {
    Map<?, ?> example = (Map<?, ?>) kind.read(kind.examples().getFirst());
    String key = example.keySet().iterator().next() + "\u200B";
    String text = "{\n\"" + key + "\": 1,\n" + Json.write(example).substring(1);
    List<String> problems = new ArrayList<>();
    Throwable refusal = catchThrowable(() -> problems.addAll(kind.check(text)));

    assertThat(problems + " " + refusal).contains("(line 2): unknown key", "U+200B");
  }

  private static List<List<Object>> spellings(Slot slot) {
    KeySpec spec = slot.spec;
    List<List<Object>> all = new ArrayList<>();
    if (!spec.isRequired() && spec.leaf() != Expression.class && !spec.key().needsValue()) {
      all.add(Arrays.asList(OMITTED, null));
    }
    if (spec.leaf() == Duration.class) {
      all.add(spec.key().millis() ? List.of(5000L, "5s", "5000", 5000.0) : List.of("5s"));
    } else if (spec.key().bytes()) {
      all.add(List.of(8192L, "8KiB", "8192", 8192.0));
    } else if (Set.of(int.class, long.class, Long.class).contains(spec.type())) {
      all.add(List.of(5L, "5", 5.0));
    } else if (spec.leaf() == boolean.class || spec.leaf() == Boolean.class) {
      all.add(List.of(true, "true", "TRUE"));
    }
    for (Object choice :
        spec.leaf().isEnum() ? TextForm.choices(spec.leaf()) : spec.key().choices()) {
      String word = TextForm.format(choice);
      all.add(List.of(word, word.toUpperCase(Locale.ROOT), word.toLowerCase(Locale.ROOT)));
    }
    return all;
  }

  /** Returns the stored document as JSON without the key if that is null, or else the errors. */
  private static <T> String stored(DocumentKind<T> kind, Slot slot, Object value) {
    try {
      T content = ParsedDocuments.offline(kind, slot.document.apply(value)).contents().getFirst();
      String blank = "\"" + slot.spec.name() + "\":null";
      return Json.write(kind.write(content)).replaceAll("," + blank + "|" + blank + ",?", "");
    } catch (InvalidDocumentException refused) {
      return refused.getMessage();
    }
  }

  private static List<Slot> slots(DocumentKind<?> kind) {
    List<Slot> slots = new ArrayList<>();
    addKeys(
        kind.declaration(),
        (Map<?, ?>) kind.read(kind.examples().getFirst()),
        whole -> whole,
        slots);
    return slots;
  }

  private static void addKeys(
      Class<?> type, Map<?, ?> object, UnaryOperator<Object> document, List<Slot> slots) {
    for (KeySpec spec : Schema.of(type.asSubclass(Record.class)).written()) {
      if (!spec.isFor(String.valueOf(object.get("type")))) {
        continue;
      }
      UnaryOperator<Object> set = value -> document.apply(with(object, spec.name(), value));
      slots.add(new Slot(spec, set));
      switch (Schema.isSection(spec.leaf()) ? object.get(spec.name()) : OMITTED) {
        case List<?> list when list.getFirst() instanceof Map<?, ?> first ->
            addKeys(spec.leaf(), first, it -> set.apply(List.of(it)), slots);
        case Map<?, ?> map when spec.type() instanceof Class ->
            addKeys(spec.leaf(), map, set, slots);
        case Map<?, ?> map ->
            map.forEach(
                (name, member) ->
                    addKeys(
                        spec.leaf(),
                        (Map<?, ?>) member,
                        it -> set.apply(with(map, name, it)),
                        slots));
        case null, default -> {
          if (spec.isSection()) {
            addKeys(spec.leaf(), Map.of(), set, slots);
          }
        }
      }
    }
  }

  private static Object with(Map<?, ?> object, Object key, Object value) {
    Map<Object, Object> copy = new LinkedHashMap<>(object);
    copy.put(key, value);
    copy.remove(key, OMITTED);
    return copy;
  }
}
