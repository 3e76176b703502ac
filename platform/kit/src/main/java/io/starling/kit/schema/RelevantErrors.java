package io.starling.kit.schema;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.harrel.jsonschema.Error;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which of the validator's errors to report. If a value matches no alternative of a union,
 * every alternative has errors, but only those of the alternative that the sender meant are useful.
 */
final class RelevantErrors {

  private static final Set<String> UNIONS = Set.of("anyOf", "oneOf");

  /** Each nested union costs a pass over the errors. */
  private static final int UNIONS_MAX = 16;

  private static final String SAME_VALUE = "(?:/\\$ref|/allOf/\\d++)*+";
  private static final Pattern OWN_TYPE = Pattern.compile(SAME_VALUE + "/(?:type|const|enum)");
  private static final Pattern FIELD_VALUE =
      Pattern.compile(SAME_VALUE + "/properties/[^/]*+" + SAME_VALUE + "/(?:const|enum)");

  private static final Comparator<Error> DEPTH =
      Comparator.comparingLong(
          error -> error.getInstanceLocation().chars().filter(c -> c == '/').count());

  /** The deepest field says the most. At equal depth, a union says more than one of its parts. */
  private static final Comparator<Error> RELEVANCE = DEPTH.thenComparing(RelevantErrors::isUnion);

  private final Function<Error, @Nullable Object> arguments;

  /**
   * Creates a chooser for one schema.
   *
   * @param arguments returns the value that the schema has for an error's keyword
   */
  RelevantErrors(Function<Error, @Nullable Object> arguments) {
    this.arguments = arguments;
  }

  /**
   * Returns one error, or several errors of {@code type}, {@code const} and {@code enum} that are
   * alternatives for one field.
   */
  List<Error> among(List<Error> all) {
    List<Error> binding = all.stream().filter(RelevantErrors::isBinding).toList();
    List<Error> errors = binding.isEmpty() ? all : binding;
    for (int i = 0; i < UNIONS_MAX; i++) {
      Error union = outermostUnion(errors, Collections.max(errors, RELEVANCE));
      if (union == null) {
        break;
      }
      Map<String, List<Error>> alternatives =
          errors.stream()
              .filter(error -> isInside(error, union))
              .collect(groupingBy(it -> alternativeOf(it, union), LinkedHashMap::new, toList()));
      if (arguments.apply(union) instanceof List<?> listed && listed.size() > alternatives.size()) {
        return List.of(union); // The value matches several alternatives of a oneOf.
      }
      List<Error> mismatches = new ArrayList<>();
      List<Error> candidates = new ArrayList<>();
      alternatives.forEach(
          (path, own) -> {
            if (!mismatches.addAll(own.stream().filter(it -> rulesOut(it, path)).toList())) {
              candidates.addAll(own);
            }
          });
      if (candidates.isEmpty()) {
        return mismatches.isEmpty() ? List.of(union) : commonest(mismatches);
      }
      Error best = Collections.max(candidates, RELEVANCE);
      errors = alternatives.getOrDefault(alternativeOf(best, union), candidates);
      if (DEPTH.compare(best, union) == 0 && errors.size() < candidates.size()) {
        return List.of(union); // No alternative is closer than the others.
      }
    }
    return List.of(Collections.max(errors, RELEVANCE));
  }

  /** A value may fail the schemas of {@code if} and {@code contains}. */
  private static boolean isBinding(Error error) {
    String path = error.getEvaluationPath();
    if (!path.contains("/if/") && !path.contains("/contains/")) {
      return true;
    }
    List<String> keywords = JsonPointers.keywords(path);
    return Collections.disjoint(keywords.subList(0, keywords.size() - 1), Set.of("if", "contains"));
  }

  private static boolean isUnion(Error error) {
    return UNIONS.contains(String.valueOf(error.getKeyword()));
  }

  private static @Nullable Error outermostUnion(List<Error> errors, Error inner) {
    return errors.stream()
        .filter(error -> isUnion(error) && (error.equals(inner) || isInside(inner, error)))
        .min(Comparator.comparingInt(error -> error.getEvaluationPath().length()))
        .orElse(null);
  }

  private static boolean isInside(Error error, Error union) {
    String field = error.getInstanceLocation();
    return isBelow(error.getEvaluationPath(), union.getEvaluationPath())
        && (field.equals(union.getInstanceLocation())
            || isBelow(field, union.getInstanceLocation()));
  }

  private static boolean isBelow(String pointer, String parent) {
    return pointer.startsWith("/", parent.length()) && pointer.startsWith(parent);
  }

  /** Returns the path of the alternative that has reported an error. */
  private static String alternativeOf(Error error, Error union) {
    String path = error.getEvaluationPath();
    int end = path.indexOf('/', union.getEvaluationPath().length() + 1);
    return end < 0 ? path : path.substring(0, end);
  }

  /** Returns whether the value has another type than an alternative, or another discriminator. */
  private boolean rulesOut(Error error, String alternative) {
    String path = error.getEvaluationPath().substring(alternative.length());
    return OWN_TYPE.matcher(path).matches()
        || (FIELD_VALUE.matcher(path).matches()
            && (path.endsWith("/const")
                || (arguments.apply(error) instanceof List<?> values && values.size() == 1)));
  }

  /** Returns the errors of the deepest field. Among several, it prefers the one with the most. */
  private static List<Error> commonest(List<Error> errors) {
    Collection<List<Error>> byField =
        errors.stream()
            .collect(groupingBy(Error::getInstanceLocation, LinkedHashMap::new, toList()))
            .values();
    return Collections.max(
        byField,
        Comparator.<List<Error>, Error>comparing(List::getFirst, DEPTH)
            .thenComparingInt(List::size));
  }
}
