package io.starling.contracts.schema;

import io.starling.contracts.schema.Difference.Verdict;
import io.starling.documents.expression.Compiler;
import io.starling.documents.json.Json;
import io.starling.kit.schema.Violation;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changes that keep every value valid, but break the code that uses a field: a missing
 * field, another default, and a moved tuple item. Each member of a union is compared with its own
 * counterpart.
 */
final class FieldChanges {

  /** A field whose values the other schema reads differently, or may. */
  record Meaning(String field, Verdict verdict, String text) {}

  /** An alternative that allows objects, with the values of those fields that list them. */
  private record Member(
      Shape shape, Set<String> names, Set<String> required, Map<String, Set<String>> tags) {

    boolean overlaps(Member other) {
      return tags.entrySet().stream()
          .noneMatch(
              it ->
                  Collections.disjoint(
                      it.getValue(), other.tags.getOrDefault(it.getKey(), it.getValue())));
    }

    long lackingIn(Member other) {
      return names.stream().filter(name -> !other.names.contains(name)).count();
    }
  }

  /** Zod takes the first member that fits, and Pydantic the first that keeps the most fields. */
  private enum Rival {
    NONE,
    DROPS_FIELDS,
    KEEPS_ALL_FIELDS
  }

  /** The pointers of the fields that the other schema lacks. */
  final Set<String> missing = new LinkedHashSet<>();

  final Set<Meaning> meanings = new LinkedHashSet<>();

  private final Object root;
  private final Object otherRoot;
  private final Effort effort = new Effort();
  private final SchemaEquality equality;
  private final IdentityHashMap<Object, Integer> ids = new IdentityHashMap<>();
  private final Set<List<?>> seen = new HashSet<>();

  /**
   * Compares a standalone schema with another one.
   *
   * @throws Effort.TooComplex if the schemas are too large
   */
  FieldChanges(Object root, Object otherRoot) {
    this.root = root;
    this.otherRoot = otherRoot;
    this.equality = new SchemaEquality(root, otherRoot, effort);
    compare(
        Shape.of(root, List.of(root), effort), Shape.of(otherRoot, List.of(otherRoot), effort), "");
  }

  private void compare(List<Shape> own, List<Shape> other, String field) {
    if (own.stream().allMatch(it -> it.parts().isEmpty())
        || !seen.add(List.of(ids(own), ids(other)))) {
      return;
    }
    List<Member> others = members(otherRoot, other);
    List<Member> members = members(root, own);
    for (Member member : members) {
      if (members.size() + others.size() > 2) {
        compareUntagged(member, members, others, field);
        compareOrder(member, members, others, field);
      }
      if (others.isEmpty()) {
        member.names.forEach(name -> missing.add(Compiler.pointer(field, name)));
      }
      (own.size() == 1 && others.size() == 1 ? others : counterparts(member, others))
          .forEach(it -> compareFields(member, it, field));
    }
    List<Shape> lists = own.stream().filter(it -> it.types().contains(ValueType.ARRAY)).toList();
    List<Shape> otherLists =
        other.stream().filter(it -> it.types().contains(ValueType.ARRAY)).toList();
    if (lists.size() == 1 && otherLists.size() == 1) {
      compareTitles(lists.getFirst(), otherLists.getFirst(), field);
    }
    int length =
        Stream.concat(lists.stream(), otherLists.stream())
            .mapToInt(Shape::prefixLength)
            .max()
            .orElse(0);
    IntStream.rangeClosed(0, length)
        .forEach(
            i ->
                descend(
                    lists, otherLists, it -> it.item(i), field + "/" + (i == length ? "*" : i)));
  }

  /** A value that omits an optional tag is read as the first member that fits its other fields. */
  private void compareUntagged(Member member, List<Member> own, List<Member> others, String field) {
    Member untagged =
        new Member(member.shape, member.names, member.required, new HashMap<>(member.tags));
    if (!untagged.tags.keySet().retainAll(member.required)) {
      return;
    }
    effort.spend((own.size() + others.size()) * member.names.size() / 16);
    Predicate<Member> fits =
        it -> member.required.containsAll(it.required) && untagged.overlaps(it);
    Member before = own.stream().filter(fits).findFirst().orElse(member);
    others.stream()
        .filter(fits)
        .findFirst()
        .filter(after -> !before.overlaps(after))
        .ifPresent(after -> compareDefaults(field, "member " + before.tags, after.tags.toString()));
  }

  private void compareOrder(Member member, List<Member> own, List<Member> others, String field) {
    Rival before = rival(member, root, own.subList(0, own.indexOf(member)));
    for (Member counterpart : counterparts(member, others)) {
      if (rival(member, otherRoot, others.subList(0, others.indexOf(counterpart))).compareTo(before)
          > 0) {
        meanings.add(
            new Meaning(
                field,
                Verdict.UNKNOWN,
                "an earlier member of the union accepts the values of "
                    + Violation.brief(member.names.toString())));
      }
    }
  }

  /** Returns how well the earlier members of a union fit the values of a member. */
  private Rival rival(Member member, Object within, List<Member> earlier) {
    return earlier.stream()
        .filter(it -> member.overlaps(it) && member.names.containsAll(it.required))
        .filter(
            it ->
                member.required.stream()
                    .noneMatch(
                        name ->
                            Collections.disjoint(
                                types(root, member, name), types(within, it, name))))
        .map(it -> member.lackingIn(it) == 0 ? Rival.KEEPS_ALL_FIELDS : Rival.DROPS_FIELDS)
        .max(Comparator.naturalOrder())
        .orElse(Rival.NONE);
  }

  private List<ValueType> types(Object within, Member member, String name) {
    return Shape.of(within, member.shape.field(name), effort).stream()
        .flatMap(it -> it.types().stream())
        .toList();
  }

  /** Only their titles tell the items of a named tuple apart. */
  private void compareTitles(Shape own, Shape other, String field) {
    Map<String, Integer> after = titles(otherRoot, other);
    titles(root, own)
        .forEach(
            (title, index) -> {
              if (!index.equals(after.getOrDefault(title, index))) {
                meanings.add(
                    new Meaning(
                        field + "/" + index,
                        Verdict.BREAKING,
                        Violation.brief(title) + " was moved"));
              }
            });
  }

  private Map<String, Integer> titles(Object within, Shape tuple) {
    Map<String, Integer> positions = new HashMap<>();
    for (int i = 0; i < tuple.prefixLength(); i++) {
      String title = annotation("title", within, tuple.item(i));
      if (title != null) {
        positions.putIfAbsent(title, i);
      }
    }
    return positions;
  }

  private void compareDefaults(String field, @Nullable String own, @Nullable String other) {
    if (own != null && !own.equals(other)) {
      String change = other == null ? " was removed" : " was changed to " + Violation.brief(other);
      meanings.add(
          new Meaning(
              field,
              other == null ? Verdict.UNKNOWN : Verdict.BREAKING,
              "the default " + Violation.brief(own) + change));
    } else if (own == null && other != null && !other.equals("null")) {
      meanings.add(
          new Meaning(
              field, Verdict.UNKNOWN, "the default " + Violation.brief(other) + " was added"));
    }
  }

  /** Returns the most similar alternative for each tag that a member can have. */
  private Collection<Member> counterparts(Member member, List<Member> others) {
    effort.spend(others.size() * (1 + member.names.size()) / 16);
    Comparator<Member> similarity =
        Comparator.<Member, Boolean>comparing(it -> !it.required.equals(member.required))
            .thenComparingLong(member::lackingIn)
            .thenComparingLong(it -> it.lackingIn(member))
            .thenComparing(it -> !areEqual(member.shape, it.shape));
    List<Member> overlapping = others.stream().filter(member::overlaps).sorted(similarity).toList();
    List<Member> chosen = new ArrayList<>();
    for (Member next : overlapping) {
      effort.spend(chosen.size());
      if (chosen.isEmpty()
          || (next.tags.keySet().stream().anyMatch(member.names::contains)
              && chosen.stream().noneMatch(next::overlaps))) {
        chosen.add(next);
      }
    }
    return chosen;
  }

  private boolean areEqual(Shape own, Shape other) {
    return !own.parts().isEmpty()
        && !other.parts().isEmpty()
        && equality.areEqual(own.parts().getLast(), other.parts().getLast());
  }

  private void compareFields(Member own, Member other, String field) {
    List<Shape> left = List.of(own.shape);
    List<Shape> right = List.of(other.shape);

    for (String name : own.names) {
      String pointer = Compiler.pointer(field, name);
      if (!other.names.contains(name)) {
        missing.add(pointer);
        continue;
      }
      if (!own.required.contains(name) && !other.required.contains(name)) {
        compareDefaults(
            pointer,
            annotation("default", root, own.shape.field(name)),
            annotation("default", otherRoot, other.shape.field(name)));
      }
      descend(left, right, it -> it.field(name), pointer);
    }
    descend(left, right, it -> it.field(null), field + "/*");
    own.shape
        .all("patternProperties")
        .flatMap(it -> Untyped.members(it).keySet().stream())
        .forEach(pattern -> descend(left, right, it -> it.matching(pattern), field + "/*"));
  }

  private @Nullable String annotation(String keyword, Object within, List<Object> schemas) {
    return Shape.of(within, schemas, effort).stream()
        .flatMap(it -> it.parts().stream())
        .filter(it -> it.containsKey(keyword))
        .findFirst()
        .map(it -> text(it.get(keyword)))
        .orElse(null);
  }

  /** Returns JSON that ignores the order of fields, and the difference between 1 and 1.0. */
  private String text(@Nullable Object value) {
    String text =
        switch (value) {
          case Double real when real == real.intValue() -> String.valueOf(real.intValue());
          case List<?> items ->
              items.stream().map(this::text).collect(Collectors.joining(",", "[", "]"));
          case Map<?, ?> fields ->
              fields.entrySet().stream()
                  .map(it -> text(it.getKey()) + ":" + text(it.getValue()))
                  .sorted()
                  .collect(Collectors.joining(",", "{", "}"));
          case null, default -> Json.write(value);
        };
    effort.spend(1 + text.length() / 16);
    return text;
  }

  private void descend(
      List<Shape> own, List<Shape> other, Function<Shape, List<Object>> part, String field) {
    effort.nested(() -> compare(parts(root, own, part), parts(otherRoot, other, part), field));
  }

  private List<Shape> parts(Object within, List<Shape> shapes, Function<Shape, List<Object>> part) {
    return shapes.stream()
        .flatMap(it -> Shape.of(within, part.apply(it), effort).stream())
        .toList();
  }

  private List<Member> members(Object within, List<Shape> shapes) {
    List<Member> members = new ArrayList<>();
    for (Shape shape :
        shapes.stream().filter(it -> it.types().contains(ValueType.OBJECT)).toList()) {
      Member member = new Member(shape, shape.mentioned(), shape.required(), new HashMap<>());
      for (String name : member.names) {
        List<Shape> options = Shape.of(within, shape.field(name), effort);
        if (!options.isEmpty() && options.stream().allMatch(it -> it.values() != null)) {
          member.tags.put(
              name,
              options.stream()
                  .flatMap(it -> Untyped.list(it.values()).stream())
                  .map(this::text)
                  .collect(Collectors.toSet()));
        }
      }
      members.add(member);
    }
    return members;
  }

  private Set<Set<Integer>> ids(List<Shape> shapes) {
    return shapes.stream()
        .map(
            it ->
                it.parts().stream()
                    .map(part -> ids.computeIfAbsent(part, _ -> ids.size()))
                    .collect(Collectors.toSet()))
        .collect(Collectors.toSet());
  }
}
