package io.starling.connectors.document;

import io.starling.settings.Suggestion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The arguments that a procedure takes. An argument that no expression reads is refused, because a
 * misspelt filter would otherwise be dropped silently.
 *
 * @param keywords null if an expression reads all keyword arguments
 */
public record Signature(boolean takesArgs, @Nullable Set<String> keywords, List<String> required) {

  /**
   * Checks a call.
   *
   * @throws IllegalArgumentException if it does not fit
   */
  public void check(List<?> args, Map<String, ?> kwargs) {
    if (!takesArgs && !args.isEmpty()) {
      throw new IllegalArgumentException("this procedure takes keyword arguments only");
    }
    for (String name : kwargs.keySet()) {
      if (keywords != null && !keywords.contains(name)) {
        String shown = name.substring(0, Math.min(name.length(), 64));
        throw new IllegalArgumentException(
            "unknown keyword argument '"
                + shown
                + "'"
                + Suggestion.of(shown, keywords).map(hint -> "; " + hint).orElse(""));
      }
    }
    for (String name : required) {
      if (!kwargs.containsKey(name)) {
        throw new IllegalArgumentException("the keyword argument '" + name + "' is missing");
      }
    }
  }
}
