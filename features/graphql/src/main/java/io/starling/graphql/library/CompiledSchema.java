package io.starling.graphql.library;

import graphql.GraphQL;
import graphql.GraphQLError;
import graphql.ParseAndValidate;
import graphql.execution.preparsed.PreparsedDocumentEntry;
import graphql.language.Definition;
import graphql.language.Directive;
import graphql.language.Document;
import graphql.language.FloatValue;
import graphql.language.FragmentDefinition;
import graphql.language.ObjectValue;
import graphql.language.OperationDefinition;
import graphql.parser.InvalidSyntaxException;
import graphql.parser.Parser;
import graphql.parser.ParserEnvironment;
import graphql.parser.ParserOptions;
import graphql.parser.ParsingListener;
import graphql.schema.GraphQLObjectType;
import graphql.schema.GraphQLSchema;
import graphql.validation.OperationValidationRule;
import graphql.validation.QueryComplexityLimits;
import graphql.validation.ValidationError;
import io.starling.graphql.engine.Failure;
import io.starling.graphql.engine.Operation;
import io.starling.graphql.engine.QueryLimits;
import io.starling.graphql.engine.Schema;
import io.starling.kit.work.RealmWorkers;
import io.starling.kit.work.WorkRefusal;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A schema of graphql-java, which validates queries. */
final class CompiledSchema implements Schema {

  private static final int ERRORS_MAX = 20;

  /** The definitions of a query may have as many fields as this many of the largest operations. */
  private static final int OPERATIONS_AT_LIMIT = 20;

  /** The heap that a parsed query needs for each of its tokens, at most. */
  private static final int TOKEN_BYTES = 200;

  /** The arguments of the directive {@code @endpoint}. */
  record Options(@Nullable String name, boolean allowsIntrospection) {}

  private final GraphQLSchema schema;
  private final Options options;
  private final long size;
  private final long defaultsMax;
  private final GraphQL executor;

  /** Creates a schema in which one input object gains at most {@code defaultsMax} values. */
  CompiledSchema(GraphQLSchema schema, Options options, long size, long defaultsMax) {
    this.defaultsMax = defaultsMax;
    this.schema = schema;
    this.options = options;
    this.size = size;
    this.executor = PreparedOperation.executor(schema);
  }

  /** Returns a listener that counts tokens, and stops the parser at the time limit. */
  static ParsingListener counting(AtomicLong tokens) {
    return _ -> {
      RealmWorkers.checkTime();
      tokens.incrementAndGet();
    };
  }

  static Document parse(String source, ParserOptions options) {
    if (Digits.in(source) > Digits.MAX) {
      String message = "the numbers have more than " + Digits.MAX + " digits in total";
      throw Failure.of(WampUris.LIMIT_EXCEEDED, message).atLimit("digits");
    }
    return Parser.parse(
        ParserEnvironment.newParserEnvironment()
            .document(source)
            .parserOptions(options)
            .locale(Locale.ENGLISH)
            .build());
  }

  @Override
  public @Nullable String name() {
    return options.name();
  }

  @Override
  public Set<Uri> procedures() {
    return schema.getAllTypesAsList().stream()
        .flatMap(
            type ->
                type instanceof GraphQLObjectType object
                    ? object.getFields().stream()
                    : Stream.empty())
        .map(field -> field.getAppliedDirective(Directives.CALL))
        .filter(Objects::nonNull)
        .map(call -> Objects.requireNonNull(call.getArgument("procedure")).<Object>getValue())
        .map(procedure -> Uri.of(String.valueOf(procedure)))
        .collect(Collectors.toSet());
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public Operation prepare(String query, @Nullable String operationName, QueryLimits limits) {
    AtomicLong tokens = new AtomicLong();
    Document document = parseQuery(query, tokens);
    if (Nodes.all(document, FloatValue.class).stream()
        .anyMatch(number -> Double.isInfinite(number.getValue().doubleValue()))) {
      throw Failure.of(WampUris.INVALID_ARGUMENT, "a number is too large for a 64-bit float");
    }
    OperationDefinition chosen = choose(document, operationName);
    QueryShape shape = measure(document, chosen, limits);
    if (shape.isIntrospection() && !options.allowsIntrospection()) {
      throw Failure.of(WampUris.NOT_AUTHORIZED, "introspection is disabled for this schema");
    }
    List<ValidationError> errors = validate(document);
    if (!errors.isEmpty()) {
      throw invalid(errors);
    }
    return new PreparedOperation(
        executor,
        new PreparsedDocumentEntry(document),
        chosen,
        tokens.get() * TOKEN_BYTES + 4L * query.length(),
        shape.isIntrospection() ? Integer.MAX_VALUE : shape.selections(),
        new Defaults(defaultsMax, Nodes.all(document, ObjectValue.class).size()));
  }

  private List<ValidationError> validate(Document document) {
    try {
      return ParseAndValidate.validate(
          schema, document, CompiledSchema::isEnforced, Locale.ENGLISH, QueryComplexityLimits.NONE);
    } catch (WorkRefusal refused) {
      throw refused;
    } catch (RuntimeException thrown) {
      // graphql-java evaluates these conditions without variables, and expects a field to remain.
      if (hasConditionalSubscription(document)) {
        throw Failure.of(
            WampUris.INVALID_ARGUMENT,
            "a subscription must always select one top-level field;"
                + " remove @skip or @include from that field");
      }
      throw thrown;
    }
  }

  private static boolean hasConditionalSubscription(Document document) {
    return document.getDefinitionsOfType(OperationDefinition.class).stream()
            .anyMatch(it -> it.getOperation() == OperationDefinition.Operation.SUBSCRIPTION)
        && Nodes.all(document, Directive.class).stream()
            .anyMatch(it -> it.getName().equals("skip") || it.getName().equals("include"));
  }

  /** The rule for introspection refuses ordinary aliases. Our limits bound those queries too. */
  private static boolean isEnforced(OperationValidationRule rule) {
    RealmWorkers.checkTime(); // The validator asks before it applies a rule to a node.
    return rule != OperationValidationRule.GOOD_FAITH_INTROSPECTION;
  }

  private static Document parseQuery(String query, AtomicLong tokens) {
    try {
      return parse(
          query,
          ParserOptions.getDefaultOperationParserOptions()
              .transform(
                  options -> options.readerTrackData(false).parsingListener(counting(tokens))));
    } catch (InvalidSyntaxException wrong) {
      throw invalid(List.of(wrong.toInvalidSyntaxError()));
    }
  }

  private static OperationDefinition choose(Document document, @Nullable String name) {
    List<OperationDefinition> found =
        document.getDefinitionsOfType(OperationDefinition.class).stream()
            .filter(operation -> name == null || name.equals(operation.getName()))
            .toList();
    if (found.size() == 1) {
      return found.getFirst();
    }
    throw Failure.of(
        WampUris.INVALID_ARGUMENT,
        name == null
            ? "without operationName, the query must have exactly one operation"
            : "the query must have exactly one operation named " + name);
  }

  /** Applies the limits to all definitions, because validation visits unused ones too. */
  private QueryShape measure(Document document, OperationDefinition chosen, QueryLimits limits) {
    List<FragmentDefinition> all = document.getDefinitionsOfType(FragmentDefinition.class);
    Map<String, FragmentDefinition> fragments = new HashMap<>();
    all.forEach(fragment -> fragments.put(fragment.getName(), fragment));
    long total = 0;
    for (Definition<?> definition : document.getDefinitions()) {
      QueryShape shape = new QueryShape(schema, fragments, limits);
      if (definition instanceof OperationDefinition operation) {
        shape.of(operation);
      } else if (definition instanceof FragmentDefinition fragment) {
        shape.check(fragment);
      }
      total += shape.selections();
      if (total > (long) OPERATIONS_AT_LIMIT * limits.fields()) {
        throw Failure.limit(
            "fields",
            String.format(
                Locale.ROOT,
                "all operations and fragments together expand to more than %d fields",
                (long) OPERATIONS_AT_LIMIT * limits.fields()));
      }
    }

    return new QueryShape(schema, fragments, limits).of(chosen);
  }

  private static Failure invalid(List<? extends GraphQLError> errors) {
    return Failure.invalid(
        errors.stream().limit(ERRORS_MAX).map(PreparedOperation::describe).toList());
  }
}
