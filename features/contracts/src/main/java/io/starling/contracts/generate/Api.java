package io.starling.contracts.generate;

import static java.util.stream.Collectors.joining;

import io.starling.contracts.generate.Declaration.Field;
import io.starling.contracts.model.Contract;
import io.starling.contracts.model.NamedError;
import io.starling.contracts.model.Procedure;
import io.starling.contracts.model.Topic;
import io.starling.contracts.model.TopicTemplate;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A contract with types in place of schemas, sorted by name and URI. Each {@code words} is the part
 * of a URI from which a writer makes an identifier.
 */
record Api(
    String description,
    SortedMap<String, Declaration> types,
    List<Failure> errors,
    List<Call> procedures,
    List<Event> topics) {

  /** A procedure. Its arguments are null if the contract does not describe them. */
  record Call(
      String words,
      String uri,
      String description,
      @Nullable Shape arguments,
      List<String> positional,
      Shape result,
      Shape progress,
      List<Failure> errors,
      boolean isIdempotent) {}

  /** A topic. Its parameters are null if the URI has none. */
  record Event(
      String words, String uri, String description, Shape payload, @Nullable Shape parameters) {}

  /** A named error. */
  record Failure(String words, String uri, String description, Shape details) {}

  /**
   * Converts a contract.
   *
   * @param prefix selects the URIs, and is left out of their names; if it is empty, names start
   *     after the component that equals the contract's name
   * @throws IllegalArgumentException if the schemas are too complex, or the prefix selects nothing
   */
  static Api of(Contract contract, String prefix, Names typeNames) {
    return new Converter(contract, prefix, new Shapes(contract.types(), typeNames)).convert();
  }

  private static final class Converter {
    private final Contract contract;
    private final String prefix;
    private final Shapes shapes;
    private final Map<List<?>, Failure> errors = new LinkedHashMap<>();

    Converter(Contract contract, String prefix, Shapes shapes) {
      this.contract = contract;
      this.prefix = prefix;
      this.shapes = shapes;
    }

    Api convert() {
      if (prefix.isEmpty()) {
        contract.types().keySet().stream().sorted().forEach(shapes::share);
      }
      List<Call> procedures =
          contract.procedures().stream()
              .filter(procedure -> procedure.uri().startsWith(prefix))
              .sorted(Comparator.comparing(Procedure::uri))
              .map(this::call)
              .toList();
      List<Event> topics =
          contract.topics().stream()
              .filter(topic -> topic.uri().text().startsWith(prefix))
              .sorted(Comparator.comparing(topic -> topic.uri().text()))
              .map(this::event)
              .toList();
      if (!prefix.isEmpty() && procedures.isEmpty() && topics.isEmpty()) {
        throw new IllegalArgumentException("no procedure or topic starts with " + prefix);
      }
      String title = contract.title().isEmpty() ? contract.name() : contract.title();
      return new Api(
          paragraphs(title + " " + contract.version(), contract.description()),
          shapes.declarations(),
          List.copyOf(errors.values()),
          procedures,
          topics);
    }

    private Call call(Procedure procedure) {
      String words = words(procedure.uri());
      Object arguments = procedure.arguments();
      return new Call(
          words,
          procedure.uri(),
          paragraphs(procedure.title(), procedure.description()),
          arguments == null ? null : shapes.object(arguments, words + " arguments"),
          procedure.positional(),
          shapes.value(procedure.result(), words + " result"),
          shapes.value(procedure.progress(), words + " progress"),
          procedure.errors().stream().map(this::failure).toList(),
          procedure.isIdempotent());
    }

    /** Procedures share an error if they declare it with the same details. */
    private Failure failure(NamedError error) {
      String words = words(error.uri()).replaceAll("(^| )errors?( |$)", " ");
      return errors.computeIfAbsent(
          Arrays.asList(error.uri(), error.details()),
          _ ->
              new Failure(
                  words + " error",
                  error.uri(),
                  error.description(),
                  shapes.object(error.details(), words + " details")));
    }

    private Event event(Topic topic) {
      String words = words(topic.uri().text());
      List<Field> parameters = new ArrayList<>();
      for (String name : topic.uri().parameters()) {
        Object text = Untyped.members(topic.parameters().get(name)).get("description");
        parameters.add(
            new Field(name, text instanceof String given ? given : "", Shape.Scalar.STRING, true));
      }
      return new Event(
          words,
          topic.uri().text(),
          paragraphs(topic.title(), topic.description()),
          shapes.value(topic.payload(), words + " payload"),
          parameters.isEmpty() ? null : shapes.struct(words + " parameters", parameters));
    }

    /** A name depends only on its own URI, so it stays the same when the contract grows. */
    private String words(String uri) {
      String marker = "." + contract.name() + ".";
      int found = ("." + uri).indexOf(marker);
      int start = found < 0 ? 0 : found + marker.length() - 1;
      if (!prefix.isEmpty()) {
        start = uri.startsWith(prefix) ? prefix.length() : 0;
      }
      String words = literals(uri.substring(start));
      return words.isBlank() ? literals(uri) : words;
    }

    private static String literals(String uri) {
      return TopicTemplate.of(uri).components().stream()
          .filter(component -> !TopicTemplate.isParameter(component))
          .collect(joining(" "));
    }

    private static String paragraphs(String title, String description) {
      return Stream.of(title.strip(), description.strip())
          .filter(text -> !text.isEmpty())
          .distinct()
          .collect(joining("\n\n"));
    }
  }
}
