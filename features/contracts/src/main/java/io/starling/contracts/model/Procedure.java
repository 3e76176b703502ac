package io.starling.contracts.model;

import io.starling.documents.expression.Compiler;
import io.starling.kit.schema.Violation;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.serializer.PayloadView;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A procedure of a contract. A missing schema allows any value.
 *
 * @param arguments the schema of one object that contains all arguments
 * @param positional the names of the positional arguments, in order
 * @param document the procedure's description as plain values
 */
public record Procedure(
    String uri,
    String title,
    String description,
    @Nullable Object arguments,
    List<String> positional,
    @Nullable Object result,
    @Nullable Object progress,
    List<NamedError> errors,
    List<Example> examples,
    Map<String, Object> document) {

  /** Lists the keyword arguments that can also follow the positional ones. */
  public static final String ALSO_POSITIONAL = "x-also-positional";

  /** Returns the names of all arguments that a caller can send by position, in order. */
  public List<String> positions() {
    return document.get(ALSO_POSITIONAL) instanceof List<?> further
        ? Stream.concat(positional.stream(), further.stream().map(String::valueOf)).toList()
        : positional;
  }

  private List<String> namesOf(List<?> args) {
    return args.size() > positional.size() ? positions() : positional;
  }

  /** Returns why the arguments of a call cannot be given names; null if they can. */
  public @Nullable Violation misfit(List<?> args, Map<String, ?> kwargs) {
    List<String> names = namesOf(args);
    if (args.size() > names.size()) {
      String expected =
          names.isEmpty()
              ? "only keyword arguments"
              : "only the positional arguments " + String.join(", ", names);
      return Violation.at(
          "",
          "expected "
              + expected
              + ", found "
              + args.size()
              + (args.size() == 1 ? " positional argument" : " positional arguments"));
    }
    for (String name : names.subList(0, args.size())) {
      if (kwargs.containsKey(name)) {
        return Violation.at(
            Compiler.pointer("", name), "is given both as a positional and as a keyword argument");
      }
    }
    return null;
  }

  /** Returns a call's arguments as the object that {@link #arguments} describes. */
  public Map<String, ?> named(List<?> args, Map<String, ?> kwargs) {
    return args.isEmpty() ? kwargs : PayloadView.named(namesOf(args), args, kwargs);
  }

  /** Returns whether a client may repeat a call whose outcome it does not know. */
  public boolean isIdempotent() {
    return Boolean.TRUE.equals(Untyped.members(document.get("hints")).get("idempotent"));
  }

  /** Returns a declared error; null if there is none with this URI. */
  public @Nullable NamedError error(String errorUri) {
    return errors.stream().filter(error -> error.uri().equals(errorUri)).findAny().orElse(null);
  }
}
