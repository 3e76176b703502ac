package io.starling.agents.offer;

import io.starling.kit.description.Description;
import io.starling.kit.schema.Violation;
import io.starling.kit.schema.WampSchema;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A procedure or topic that is offered to agents. All agents share one instance of each offer. */
final class Offer {

  private static final int FAULTS_MAX = 20;

  /** The argument schema of a procedure that declares none. */
  private static final Map<String, ?> ANY_ARGUMENTS =
      Map.of(
          "type",
          "object",
          "properties",
          Map.of(
              "args", Map.of("type", "array", "description", "Positional arguments."),
              "kwargs", Map.of("type", "object", "description", "Keyword arguments.")),
          "additionalProperties",
          false);

  final Uri uri;
  final Description description;

  final boolean isTopic;

  /** The errors in the description. An offer with errors is hidden from agents. */
  final List<String> faults;

  private final @Nullable WampSchema arguments;
  private final @Nullable WampSchema result;

  Offer(Uri uri, Map<String, ?> document, boolean isTopic) {
    List<String> found = new ArrayList<>();
    this.uri = uri;
    this.isTopic = isTopic;
    this.description = Description.of(document, found);
    this.arguments = Description.schema("arguments", description.arguments(), found);
    this.result = Description.schema("result", description.result(), found);
    this.faults = found.stream().distinct().limit(FAULTS_MAX).map(Violation::brief).toList();
  }

  // ------------------------------------------------------------------------ arguments and result

  /** Returns the description text, or else the title, or else the URI. */
  String purpose() {
    String text = description.text();
    if (!text.isEmpty()) {
      return text;
    }
    return description.title().isEmpty() ? uri.text() : description.title();
  }

  Map<String, ?> argumentSchema() {
    Map<String, ?> declared = description.arguments();
    if (declared == null) {
      return description.speaksMcp() ? Map.of("type", "object") : ANY_ARGUMENTS;
    }
    if (declared.containsKey("type")) {
      return declared;
    }
    Map<String, Object> typed = new LinkedHashMap<>();
    typed.put("type", "object");
    typed.putAll(declared);
    return typed;
  }

  List<String> argumentFaults(Map<String, ?> given) {
    return arguments == null ? List.of() : arguments.faults(given);
  }

  List<String> resultFaults(@Nullable Object value) {
    return result == null ? List.of() : result.faults(value);
  }

  /** Returns whether arguments come as {@code args} and {@code kwargs}. */
  boolean takesAnything() {
    return description.arguments() == null && !description.speaksMcp();
  }
}
