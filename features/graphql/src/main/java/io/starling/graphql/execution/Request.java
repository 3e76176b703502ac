package io.starling.graphql.execution;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The parameters of a GraphQL request, in any transport. */
public record Request(
    String query,
    @Nullable String operationName,
    Map<String, @Nullable Object> variables,
    Map<String, @Nullable Object> extensions) {

  /**
   * Reads the parameters from a JSON value.
   *
   * @throws IllegalArgumentException if one is missing or has the wrong type
   */
  public static Request of(@Nullable Object json) {
    if (!(json instanceof Map<?, ?> parameters
        && parameters.get("query") instanceof String query)) {
      throw new IllegalArgumentException("expected a JSON object with the string 'query'");
    }
    String name =
        switch (parameters.get("operationName")) {
          case null -> null;
          case String text -> text.isEmpty() ? null : text;
          default -> throw new IllegalArgumentException("operationName must be a string");
        };
    return new Request(
        query, name, object(parameters, "variables"), object(parameters, "extensions"));
  }

  @SuppressWarnings("unchecked") // The keys of JSON objects are strings.
  private static Map<String, @Nullable Object> object(Map<?, ?> parameters, String key) {
    return switch (parameters.get(key)) {
      case null -> Map.of();
      case Map<?, ?> object -> (Map<String, @Nullable Object>) object;
      default -> throw new IllegalArgumentException(key + " must be an object");
    };
  }
}
