package io.starling.gateway.specification;

import static io.starling.documents.expression.Compiler.pointer;

import io.starling.documents.Findings;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Constant;
import io.starling.documents.expression.Expression.Members;
import io.starling.documents.expression.ExpressionException;
import io.starling.gateway.endpoint.Arguments;
import io.starling.settings.Suggestion;
import io.starling.wamp.message.ReceiverLists;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds constants in a specification that would make every request fail. It evaluates them at load
 * time, with the same code that requests use.
 *
 * <p>Threads: one.
 */
final class WrittenValues {

  /** Evaluates a value, and throws if it is invalid. */
  @FunctionalInterface
  interface Reader {
    void read(Expression said, Context context);
  }

  private final Findings findings;
  private final Context nowhere = Context.of(Map.of());

  WrittenValues(Findings findings) {
    this.findings = findings;
  }

  /** Checks a value if it is present and constant. */
  void check(@Nullable Expression said, String pointer, Reader reader) {
    if (said instanceof Constant) {
      attempt(pointer, () -> reader.read(said, nowhere));
    }
  }

  /**
   * Checks each option separately, because others may depend on the request.
   *
   * @param known the supported options
   */
  void checkOptions(
      Expression options, String pointer, Set<String> known, Consumer<Map<String, ?>> reader) {
    check(options, pointer, (said, context) -> Arguments.map("options", said, context));
    written(options)
        .forEach(
            (name, value) -> {
              String place = pointer(pointer, name);
              if (value instanceof Constant(Object constant)) {
                attempt(place, () -> reader.accept(Collections.singletonMap(name, constant)));
              }
              if (!known.contains(name)) {
                reportUnknown(name, place, known);
              }
            });
  }

  /** A misspelt receiver list is refused, because the event would reach every subscriber. */
  private void reportUnknown(String option, String pointer, Set<String> known) {
    Optional<String> meant = Suggestion.of(option, known);
    boolean isReceiverList =
        meant.isPresent()
            ? meant.equals(Suggestion.of(option, ReceiverLists.NAMES))
            : option.startsWith("eligible") || option.startsWith("exclude_auth");
    String hint = meant.orElse("known here: " + String.join(", ", new TreeSet<>(known)));
    if (isReceiverList) {
      findings.unusable(pointer, "unknown option; " + hint);
    } else if (meant.isPresent()) {
      findings.warn(pointer, "unknown option; " + hint);
    }
  }

  private void attempt(String pointer, Runnable reading) {
    try {
      reading.run();
    } catch (ExpressionException unfit) {
      findings.unusable(pointer, unfit.text());
    }
  }

  /** Returns whether an object is known at load time to lack a member. */
  static boolean lacks(Expression object, String name) {
    return (object instanceof Members || object.isConstant()) && !written(object).containsKey(name);
  }

  /** A stored specification can have a blank {@code exclude} key, which excludes no session. */
  static Expression withoutBlankExclusions(Expression options) {
    Map<String, Expression> rest = written(options);
    return rest.entrySet()
            .removeIf(
                it -> it.getKey().startsWith("exclude") && it.getValue().equals(new Constant(null)))
        ? new Members(rest)
        : options;
  }

  private static Map<String, Expression> written(Expression object) {
    Map<String, Expression> written = new LinkedHashMap<>();
    switch (object) {
      case Members members -> written.putAll(members.members());
      case Constant(Map<?, ?> all) ->
          all.forEach((name, value) -> written.put(String.valueOf(name), new Constant(value)));
      default -> {}
    }
    return written;
  }
}
