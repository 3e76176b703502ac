package io.starling.graphql.library;

import graphql.language.Argument;
import graphql.language.Directive;
import graphql.language.FieldDefinition;
import graphql.schema.DataFetcher;
import graphql.schema.DataFetchingEnvironment;
import graphql.schema.FieldCoordinates;
import graphql.schema.GraphQLArgument;
import graphql.schema.GraphQLCodeRegistry;
import graphql.schema.GraphQLFieldDefinition;
import graphql.schema.GraphQLFieldsContainer;
import graphql.schema.GraphQLInterfaceType;
import graphql.schema.GraphQLNamedType;
import graphql.schema.GraphQLScalarType;
import graphql.schema.GraphQLSchema;
import graphql.schema.GraphQLTypeUtil;
import graphql.schema.LightDataFetcher;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.MemoryLimit;
import io.starling.graphql.engine.Arguments;
import io.starling.graphql.engine.Binding;
import io.starling.graphql.engine.Failure;
import io.starling.graphql.engine.Operation;
import io.starling.kit.work.RealmWorkers;
import io.starling.router.port.UriPatterns;
import io.starling.settings.Suggestion;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the directives of a schema's fields, and gives each field its data fetcher. */
final class Directives {

  static final String CALL = "call";
  static final String PUBLISH = "publish";
  static final String EVENTS = "events";
  static final String WATCH = "watch";

  private static final Set<String> ALL = Set.of(CALL, PUBLISH, EVENTS, WATCH, "position");
  private static final Pattern ONE_EXPRESSION =
      Pattern.compile("\\{\\{(?:[^{}]++|\\{\\{[^{}]*+}})*+}}");
  private static final long EXPRESSION_BYTES_MAX = 1 << 20;

  private final GraphQLSchema schema;
  private final Consumer<String> errors;
  private final Consumer<String> ineffective;
  private final MemoryLimit memory = new MemoryLimit(EXPRESSION_BYTES_MAX);
  private boolean hasErrors;

  Directives(GraphQLSchema schema, Consumer<String> errors, Consumer<String> ineffective) {
    this.schema = schema;
    this.ineffective = ineffective;
    this.errors = errors;
  }

  /** Returns the schema with its data fetchers, or null after reporting errors. */
  @Nullable GraphQLSchema bind() {
    GraphQLCodeRegistry.Builder code =
        GraphQLCodeRegistry.newCodeRegistry(schema.getCodeRegistry());
    for (GraphQLNamedType type : schema.getAllTypesAsList()) {
      if (type instanceof GraphQLFieldsContainer parent && !type.getName().startsWith("__")) {
        for (GraphQLFieldDefinition field : parent.getFieldDefinitions()) {
          RealmWorkers.checkTime();
          Binding binding = new FieldReader(parent, field).read();
          code.dataFetcher(
              FieldCoordinates.coordinates(parent, field),
              binding == null ? new Member() : fetcher(binding));
        }
      }
    }
    return hasErrors ? null : schema.transformWithoutTypes(it -> it.codeRegistry(code.build()));
  }

  private static DataFetcher<?> fetcher(Binding binding) {
    return field -> {
      Operation.Resolver resolver = Objects.requireNonNull(field.getRoot());
      return resolver.resolve(binding, field.getSource(), field.getArguments());
    };
  }

  /** Reads a key of the parent. The default fetcher would also call Java methods by reflection. */
  private static final class Member implements LightDataFetcher<@Nullable Object> {

    @Override
    public @Nullable Object get(
        GraphQLFieldDefinition field,
        @Nullable Object parent,
        Supplier<DataFetchingEnvironment> environment) {
      return switch (parent) {
        case Map<?, ?> object -> object.get(field.getName());
        case Operation.Resolver _ -> null;
        case null, default ->
            throw Failure.of(
                WampUris.INVALID_ARGUMENT,
                "the schema expects an object with '"
                    + field.getName()
                    + "', but got another value");
      };
    }

    @Override
    public @Nullable Object get(DataFetchingEnvironment field) {
      return get(field.getFieldDefinition(), field.getSource(), () -> field);
    }
  }

  private final class FieldReader {

    private final GraphQLFieldsContainer parent;
    private final GraphQLFieldDefinition field;
    private final FieldDefinition source;
    private final List<String> declared;
    private final Map<String, @Nullable Object> written = new HashMap<>();
    private final boolean isMutation;
    private final boolean isSubscription;
    private final boolean isRoot;

    FieldReader(GraphQLFieldsContainer parent, GraphQLFieldDefinition field) {
      this.parent = parent;
      this.field = field;
      this.source = Objects.requireNonNull(field.getDefinition());
      this.declared = field.getArguments().stream().map(GraphQLArgument::getName).toList();
      this.isMutation = parent.equals(schema.getMutationType());
      this.isSubscription = parent.equals(schema.getSubscriptionType());
      this.isRoot = isMutation || isSubscription || parent.equals(schema.getQueryType());
    }

    /** Returns the field's binding, or null if it is a key of its parent. */
    @Nullable Binding read() {
      List<Directive> found =
          source.getDirectives().stream().filter(it -> ALL.contains(it.getName())).toList();
      String name = found.isEmpty() ? "" : found.getFirst().getName();
      String misuse = found.size() > 1 ? "has more than one directive" : misuse(name);
      if (misuse != null) {
        error(misuse);
      }
      if (misuse == null && found.isEmpty() && !(parent instanceof GraphQLInterfaceType)) {
        reportUnused(_ -> false, "add @call to the field, and use the argument there");
      }
      if (misuse != null || found.isEmpty()) {
        return null;
      }
      for (Argument argument : found.getFirst().getArguments()) {
        written.put(argument.getName(), Scalars.valueOf(argument.getValue(), Map.of()));
      }
      return switch (name) {
        case CALL -> call();
        case PUBLISH -> publish();
        case EVENTS, WATCH -> events(name.equals(WATCH));
        default -> {
          reportUnused(_ -> false, "remove the argument");
          yield new Binding.Position();
        }
      };
    }

    private @Nullable String misuse(String directive) {
      if (isSubscription) {
        return switch (directive) {
          case EVENTS -> null;
          case WATCH ->
              GraphQLTypeUtil.isNonNull(field.getType())
                  ? "@watch sends null for a removal or a status; remove the ! after the type"
                  : null;
          default -> "needs @events or @watch";
        };
      }
      if (!directive.isEmpty() && parent instanceof GraphQLInterfaceType) {
        return "@" + directive + " has no effect in an interface; move it to the object types";
      }
      return switch (directive) {
        case CALL -> null;
        case EVENTS, WATCH -> "@" + directive + " is only for fields of the subscription type";
        case PUBLISH ->
            isMutation && (is("Boolean") || is("ID") || is(Scalars.SAFE_INT))
                ? null
                : "@publish is only for mutations that return Boolean, ID or SafeInt";
        case "" ->
            isRoot && !field.getName().equals("_empty")
                ? "needs @call" + (isMutation ? " or @publish" : "")
                : null;
        default ->
            !isRoot && is("String")
                ? null
                : "@position is only for a String field of an event's type";
      };
    }

    private boolean is(String scalar) {
      return GraphQLTypeUtil.unwrapNonNull(field.getType()) instanceof GraphQLScalarType type
          && type.getName().equals(scalar);
    }

    private Binding call() {
      String procedure = String.valueOf(written.get("procedure"));
      if (procedure.contains("{{")) {
        error("procedure cannot contain expressions");
      } else if (UriPatterns.mistake(MatchPolicy.EXACT, Uri.of(procedure)) != null) {
        error("'" + procedure + "' is not the exact URI of one procedure");
      }
      Arguments arguments = arguments();
      boolean isBatch = Boolean.TRUE.equals(written.get("batch"));
      if (isBatch
          && Stream.of(arguments.args(), arguments.kwargs())
              .noneMatch(it -> it != null && it.needs(List.of(Arguments.PARENT)))) {
        error("batch needs args or kwargs that use parent, such as args: [\"{{parent.id}}\"]");
      }
      reportUnused(arguments::uses, "use it in args or kwargs");
      return new Binding.Call(Uri.of(procedure), arguments, isBatch);
    }

    private Binding publish() {
      Expression topic = topic(MatchPolicy.EXACT);
      Arguments arguments = arguments();
      reportUnused(
          name -> arguments.uses(name) || topic.needs(List.of(Arguments.ARGS, name)),
          "use it in topic, args or kwargs");
      return new Binding.Publish(topic, arguments, is("Boolean"));
    }

    /** A client would believe that such an argument, for example a filter, has been applied. */
    private void reportUnused(Predicate<String> isUsed, String correction) {
      declared.stream()
          .filter(isUsed.negate())
          .forEach(
              name ->
                  ineffective.accept(
                      located("the argument " + name + " has no effect; " + correction)));
    }

    private Binding events(boolean isWatch) {
      MatchPolicy match =
          written.get("match") instanceof String name
              ? MatchPolicy.ofSubscription(name)
              : MatchPolicy.EXACT;
      if (match == null) {
        error("match must be \"exact\", \"prefix\" or \"wildcard\"");
        match = MatchPolicy.EXACT;
      }
      Expression topic = topic(match);
      for (String name : declared) {
        boolean isPosition = !isWatch && name.equals(Binding.AFTER);
        if (!isPosition && !topic.needs(List.of(Arguments.ARGS, name))) {
          error("the argument " + name + " has no effect; put {{args." + name + "}} in the topic");
        }
      }
      return new Binding.Events(
          topic, match, new Arguments(declared, new InputPaths(field), null, null), isWatch);
    }

    private Expression topic(MatchPolicy match) {
      String topic = String.valueOf(written.get("topic"));
      checkUri(topic.replaceAll("\\{\\{[^{}]*}}", "x"), match);
      return compile(quoted(topic));
    }

    private void checkUri(String uri, MatchPolicy match) {
      String mistake = UriPatterns.mistake(match, Uri.of(uri));
      if (mistake != null) {
        error(mistake);
      }
    }

    private Arguments arguments() {
      return new Arguments(
          declared,
          new InputPaths(field),
          container("args", List.class, "a list"),
          container("kwargs", Map.class, "an object"));
    }

    /** Compiles a list or an object, or one expression that stands for it. */
    private @Nullable Expression container(String key, Class<?> type, String noun) {
      Object value = written.get(key);
      if (value == null) {
        return null;
      }
      if (!type.isInstance(value) && !(value instanceof String text && text.startsWith("{{"))) {
        error(key + " must be " + noun);
      }
      return compile(templates(value));
    }

    /** The expression language needs quotes around a string that is more than one expression. */
    private @Nullable Object templates(@Nullable Object value) {
      return switch (value) {
        case List<?> list -> list.stream().map(this::templates).toList();
        case Map<?, ?> map -> {
          Map<Object, @Nullable Object> members = new LinkedHashMap<>();
          map.forEach((key, member) -> members.put(key, templates(member)));
          yield members;
        }
        case String text when text.matches("(args|parent)\\.[\\w.]+") -> {
          error("an expression needs braces: \"{{" + text + "}}\"");
          yield text;
        }
        case String text when !ONE_EXPRESSION.matcher(text).matches() -> quoted(text);
        case null, default -> value;
      };
    }

    private static String quoted(String text) {
      return text.contains("{{") ? '"' + text + '"' : text;
    }

    private Expression compile(@Nullable Object value) {
      return new Compiler(Map.of(), this::unknown, (_, text) -> error(text), memory)
          .compile(value, "");
    }

    private @Nullable String unknown(List<String> path) {
      return switch (path.getFirst()) {
        case Arguments.PARENT -> isRoot ? "a top-level field has no parent" : null;
        case Arguments.ARGS ->
            path.size() == 1 || declared.contains(path.get(1))
                ? null
                : "the field has no argument "
                    + path.get(1)
                    + Suggestion.of(path.get(1), declared).map(hint -> "; " + hint).orElse("");
        default -> "an expression must start with args or parent, not with " + path.getFirst();
      };
    }

    private void error(String text) {
      hasErrors = true;
      errors.accept(located(text));
    }

    private String located(String text) {
      return Failure.abridged(
          "line "
              + Nodes.line(source)
              + ": "
              + parent.getName()
              + "."
              + field.getName()
              + ": "
              + text);
    }
  }
}
