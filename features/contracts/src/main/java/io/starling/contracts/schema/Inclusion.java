package io.starling.contracts.schema;

import io.starling.contracts.schema.Shape.Bound;
import io.starling.documents.expression.Compiler;
import io.starling.documents.json.Json;
import io.starling.kit.schema.JsonPointers;
import io.starling.kit.schema.Violation;
import io.starling.wamp.message.Untyped;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Proves that a receiver's schema accepts every value of a sender's schema. It splits the sender's
 * schema into cases of one type each, and compares every case with the receiver's keywords.
 * Whatever it cannot prove is a gap, so no gaps means that the change is safe.
 */
final class Inclusion {

  /**
   * Values that the sender's schema allows, and the receiver's refuses.
   *
   * @param what describes the values, or what could not be compared
   */
  record Gap(String field, String what, boolean isCertain) {}

  /**
   * The sender's values of one type.
   *
   * @param listed a list of the only value; empty if there are many
   */
  private record Case(Shape shape, ValueType type, List<?> listed, String field) {}

  private record Pair(Set<Integer> sender, int receiver) {}

  private final Object senderRoot;
  private final Object receiverRoot;
  private final Effort effort = new Effort();
  private final SchemaEquality equality;
  private final IdentityHashMap<Object, Integer> ids = new IdentityHashMap<>();

  /** Pairs that are being compared, or have been. Assuming them ends a recursive type. */
  private final SequencedSet<Pair> assumed = new LinkedHashSet<>();

  private List<Gap> gaps = new ArrayList<>();

  private Inclusion(Object senderRoot, Object receiverRoot) {
    this.senderRoot = senderRoot;
    this.receiverRoot = receiverRoot;
    this.equality = new SchemaEquality(senderRoot, receiverRoot, effort);
  }

  /**
   * Compares two standalone schemas.
   *
   * @param known a further schema that all of the sender's values match
   */
  static List<Gap> gaps(Object sender, Object known, Object receiver) {
    Inclusion inclusion = new Inclusion(sender, receiver);
    List<Gap> gaps = inclusion.gaps;
    try {
      if (!inclusion.equality.areEqual(sender, receiver)) {
        inclusion.compare(List.of(sender, known), receiver, "");
      }
    } catch (Effort.TooComplex _) {
      gaps.add(new Gap("", "schemas of this size", false));
    }
    return gaps;
  }

  private void compare(List<Object> sender, Object receiver, String field) {
    Set<Integer> senderIds = sender.stream().map(this::id).collect(Collectors.toSet());
    if (assumed.add(new Pair(senderIds, id(receiver)))) {
      cases(sender, field).forEach(each -> check(each, receiver));
    }
  }

  private int id(Object schema) {
    return ids.computeIfAbsent(schema, _ -> ids.size());
  }

  private List<Case> cases(List<Object> sender, String field) {
    List<Case> cases = new ArrayList<>();
    for (Shape shape : Shape.of(senderRoot, sender, effort)) {
      for (ValueType type : shape.types()) {
        List<?> values = shape.values();
        if (values == null && type == ValueType.BOOLEAN) {
          values = List.of(true, false);
        } else if (values == null && type == ValueType.NULL) {
          values = Collections.singletonList(null);
        }
        if (values == null) {
          cases.add(new Case(shape, type, List.of(), field));
          continue;
        }
        effort.spend(values.size() / 8);
        for (Object value : values) {
          if (ValueType.of(value) == type) {
            cases.add(new Case(shape, type, Collections.singletonList(value), field));
          }
        }
      }
    }
    return cases;
  }

  private void check(Case sent, Object receiver) {
    if (receiver instanceof Boolean allows) {
      require(sent, allows, "this field");
    } else if (sent.shape.parts().stream().noneMatch(part -> equality.areEqual(part, receiver))) {
      effort.nested(() -> checkKeywords(sent, Untyped.members(receiver)));
    }
  }

  private void checkKeywords(Case sent, Map<String, Object> schema) {
    if (!ValueType.allowedBy(schema).contains(sent.type)) {
      require(sent, false, sent.type.plural);
      return;
    }
    if (schema.get("$ref") instanceof String reference) {
      check(sent, Objects.requireNonNull(JsonPointers.resolve(receiverRoot, reference)));
    }
    Untyped.list(schema.get("allOf")).forEach(part -> check(sent, part));
    for (String union : List.of("anyOf", "oneOf")) {
      if (schema.get(union) instanceof List<?> branches) {
        checkUnion(sent, union, branches);
      }
    }
    Shape own = new Shape(List.of(schema));
    Shape.OPAQUE.stream().filter(own::has).forEach(keyword -> checkOpaque(sent, keyword, schema));
    if (sent.listed.isEmpty()) {
      require(sent, own.values() == null, "all " + sent.type.plural);
      checkScalars(sent, own);
      Formats.mismatch(sent.shape, own).ifPresent(what -> require(sent, false, what));
    } else if (!allows(own, sent.listed.getFirst())) {
      require(sent, false, "the value " + Violation.brief(Json.write(sent.listed.getFirst())));
    } else if (sent.type == ValueType.TEXT && Formats.mismatch(sent.shape, own).isPresent()) {
      doubt(sent, "listed values and a format");
    }
    if (sent.type == ValueType.OBJECT) {
      checkObject(sent, own);
    } else if (sent.type == ValueType.ARRAY) {
      checkArray(sent, own);
    }
  }

  /** Such a keyword holds if the sender has it too. */
  private void checkOpaque(Case sent, String keyword, Map<String, Object> schema) {
    List<String> keywords =
        switch (keyword) {
          case "if" -> List.of("if", "then", "else");
          case "contains" -> List.of("contains", "minContains", "maxContains");
          default -> List.of(keyword);
        };
    if (keyword.equals("patternProperties")) {
      checkPatterns(sent, schema);
    } else if (keyword.startsWith("unevaluated")
        || sent.shape.parts().stream().noneMatch(it -> equality.agreeIn(keywords, it, schema))) {
      doubt(sent, keyword);
    }
  }

  private void checkPatterns(Case sent, Map<String, Object> schema) {
    Map<String, Object> patterns = Untyped.members(schema.get("patternProperties"));
    Set<String> names = Untyped.members(schema.get("properties")).keySet();
    for (Map<String, Object> part : sent.shape.parts()) {
      if (Untyped.members(part.get("patternProperties")).keySet().equals(patterns.keySet())
          && names.containsAll(Untyped.members(part.get("properties")).keySet())) {
        patterns.forEach(
            (pattern, wanted) -> compare(sent.shape.matching(pattern), wanted, sent.field + "/*"));
        compare(
            List.of(part.getOrDefault("additionalProperties", true)),
            schema.getOrDefault("additionalProperties", true),
            sent.field + "/*");
        return;
      }
    }
    doubt(sent, "patternProperties");
  }

  private boolean allows(Shape shape, @Nullable Object value) {
    List<?> values = shape.values();
    effort.spend(10 + (values == null ? 0 : values.size() / 2));
    return shape.allowsScalar(value);
  }

  private void checkScalars(Case sent, Shape own) {
    if (sent.type == ValueType.INTEGER || sent.type == ValueType.FRACTION) {
      checkBound(sent, own, 1);
      checkBound(sent, own, -1);
      List<BigDecimal> divisors = new ArrayList<>(sent.shape.divisors());
      if (sent.type == ValueType.INTEGER) {
        divisors.add(BigDecimal.ONE);
      }
      for (BigDecimal wanted : own.divisors()) {
        boolean divides = divisors.stream().anyMatch(it -> it.remainder(wanted).signum() == 0);
        require(sent, divides, "numbers that are not multiples of " + wanted);
      }
    } else if (sent.type == ValueType.TEXT || sent.type == ValueType.BINARY) {
      checkSize(sent, own, "Length", sent.type == ValueType.TEXT ? "characters" : "bytes");
      if (sent.type == ValueType.TEXT
          && own.parts().getFirst().get("pattern") instanceof String pattern
          && !sent.shape.has("pattern", pattern)) {
        if (sent.shape.has("pattern")) {
          doubt(sent, "pattern");
        } else {
          require(sent, false, "strings that do not match " + Violation.brief(pattern));
        }
      }
    }
  }

  private void checkBound(Case sent, Shape own, int side) {
    Bound wanted = own.bound(sent.type, side);
    if (wanted == null) {
      return;
    }
    Bound given = sent.shape.bound(sent.type, side);
    int order = given == null ? -1 : given.value().compareTo(wanted.value());
    boolean hasEnd = given == null || !given.isExclusive();
    require(
        sent,
        order > 0 || (order == 0 && !(hasEnd && wanted.isExclusive())),
        beyond(Objects.requireNonNullElse(own.bound(ValueType.FRACTION, side), wanted), side));
  }

  /** Describes the numbers that a bound excludes. */
  private static String beyond(Bound bound, int side) {
    String lower = bound.isExclusive() ? "up to " : "below ";
    String upper = bound.isExclusive() ? "from " : "above ";
    return "numbers "
        + (side > 0 ? lower : upper)
        + bound.value().multiply(BigDecimal.valueOf(side));
  }

  private void checkSize(Case sent, Shape own, String suffix, String unit) {
    long min = own.atLeast("min" + suffix);
    long max = own.atMost("max" + suffix);
    require(sent, sent.shape.atLeast("min" + suffix) >= min, "fewer than " + min + " " + unit);
    require(sent, sent.shape.atMost("max" + suffix) <= max, "more than " + max + " " + unit);
  }

  private void checkArray(Case sent, Shape own) {
    checkSize(sent, own, "Items", "items");
    boolean isUnique = sent.shape.has("uniqueItems", true) || sent.shape.atMost("maxItems") < 2;
    require(sent, isUnique || !own.has("uniqueItems", true), "duplicate items");
    int rest = Math.max(sent.shape.prefixLength(), own.prefixLength());
    for (int i = 0; i <= rest && i < sent.shape.atMost("maxItems"); i++) {
      for (Object schema : own.item(i)) {
        compare(sent.shape.item(i), schema, sent.field + "/" + (i == rest ? "*" : i));
      }
    }
  }

  private void checkObject(Case sent, Shape own) {
    checkSize(sent, own, "Properties", "fields");
    Set<String> required = sent.shape.required();
    Set<String> names = sent.shape.mentioned();
    effort.spend(names.size());
    for (String name : own.required()) {
      Case missing = new Case(sent.shape, sent.type, List.of(), Compiler.pointer(sent.field, name));
      require(missing, required.contains(name), "omitting this field");
    }
    if (sent.shape.hasOtherFields()) {
      names.addAll(own.declared());
      own.field(null).forEach(schema -> compare(sent.shape.field(null), schema, sent.field + "/*"));
    } else if (!sent.shape.has("additionalProperties", false)) {
      require(sent, !own.has("additionalProperties", false), "additional fields");
    }
    for (String name : names) {
      for (Object schema : own.field(name)) {
        compare(sent.shape.field(name), schema, Compiler.pointer(sent.field, name));
      }
    }
  }

  private void checkUnion(Case sent, String union, List<?> branches) {
    List<?> candidates = branches.stream().filter(branch -> !excludes(branch, sent)).toList();
    if (sent.type == ValueType.OBJECT && candidates.size() > 1 && !sent.shape.hasOtherFields()) {
      Set<String> names = sent.shape.mentioned();
      candidates = candidates.stream().filter(it -> needsOnly(names, it)).toList();
    }
    if (union.equals("anyOf") && sent.type == ValueType.OBJECT && candidates.size() > 1) {
      candidates = bestInformed(candidates, sent);
    }
    if (candidates.isEmpty()) {
      require(sent, false, sent.type.plural + " that match none of the alternatives");
    } else if (candidates.size() == 1) {
      check(sent, candidates.getFirst());
    } else if (union.equals("oneOf") || candidates.stream().noneMatch(it -> accepts(it, sent))) {
      doubt(sent, "overlapping alternatives of " + union);
    }
  }

  /** An alternative that accepts an object only by ignoring its fields would lose their values. */
  private List<?> bestInformed(List<?> branches, Case sent) {
    Set<String> names = sent.shape.declared();
    TreeMap<Long, List<Object>> byKnownFields = new TreeMap<>();
    for (Object branch : branches) {
      long known =
          Shape.of(receiverRoot, List.of(branch), effort).stream()
              .mapToLong(
                  it ->
                      it.has("properties")
                          ? it.declared().stream().filter(names::contains).count()
                          : names.size())
              .max()
              .orElse(0);
      byKnownFields.computeIfAbsent(known, _ -> new ArrayList<>()).add(branch);
    }
    return byKnownFields.lastEntry().getValue();
  }

  private boolean needsOnly(Set<String> names, Object branch) {
    return Shape.of(receiverRoot, List.of(branch), effort).stream()
        .anyMatch(it -> names.containsAll(it.required()));
  }

  /** Tries an alternative. If it fails, its gaps and its assumptions are dropped. */
  private boolean accepts(Object branch, Case sent) {
    List<Gap> before = gaps;
    int assumptions = assumed.size();
    gaps = new ArrayList<>();
    check(sent, branch);
    boolean accepts = gaps.isEmpty();
    gaps = before;
    while (!accepts && assumed.size() > assumptions) {
      assumed.removeLast();
    }
    return accepts;
  }

  /** Returns whether no value of a case can match a schema, by type, value or discriminator. */
  private boolean excludes(Object schema, Case sent) {
    return Shape.of(receiverRoot, List.of(schema), effort).stream()
        .allMatch(
            shape ->
                excludesScalar(shape, sent)
                    || (sent.type == ValueType.OBJECT
                        && sent.shape.required().stream()
                            .anyMatch(name -> discriminates(name, shape, sent))));
  }

  private boolean excludesScalar(Shape shape, Case sent) {
    return !shape.types().contains(sent.type)
        || (!sent.listed.isEmpty() && !allows(shape, sent.listed.getFirst()));
  }

  private boolean discriminates(String name, Shape shape, Case sent) {
    List<Shape> wanted = Shape.of(receiverRoot, shape.field(name), effort);
    return cases(sent.shape.field(name), "").stream()
        .allMatch(value -> wanted.stream().allMatch(each -> excludesScalar(each, value)));
  }

  private void require(Case sent, boolean holds, String what) {
    if (!holds && sent.shape.isOpaque()) {
      doubt(sent, Shape.OPAQUE.stream().filter(sent.shape::has).findFirst().orElseThrow());
    } else if (!holds) {
      gaps.add(new Gap(sent.field, what, true));
    }
  }

  private void doubt(Case sent, String keyword) {
    gaps.add(new Gap(sent.field, "schemas with " + keyword, false));
  }
}
