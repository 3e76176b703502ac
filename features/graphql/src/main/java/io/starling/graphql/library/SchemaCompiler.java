package io.starling.graphql.library;

import graphql.GraphQLError;
import graphql.GraphQLException;
import graphql.TypeResolutionEnvironment;
import graphql.language.AstTransformer;
import graphql.language.Description;
import graphql.language.Directive;
import graphql.language.DirectiveDefinition;
import graphql.language.Document;
import graphql.language.FieldDefinition;
import graphql.language.InputValueDefinition;
import graphql.language.InterfaceTypeDefinition;
import graphql.language.Node;
import graphql.language.NodeVisitorStub;
import graphql.language.ScalarTypeDefinition;
import graphql.language.SourceLocation;
import graphql.language.TypeName;
import graphql.language.UnionTypeDefinition;
import graphql.parser.InvalidSyntaxException;
import graphql.parser.Parser;
import graphql.parser.ParserOptions;
import graphql.schema.GraphQLAppliedDirective;
import graphql.schema.GraphQLObjectType;
import graphql.schema.GraphQLSchema;
import graphql.schema.idl.RuntimeWiring;
import graphql.schema.idl.ScalarInfo;
import graphql.schema.idl.SchemaGenerator;
import graphql.schema.idl.SchemaParser;
import graphql.schema.idl.TypeDefinitionRegistry;
import graphql.schema.idl.errors.SchemaProblem;
import graphql.util.TraversalControl;
import graphql.util.TraverserContext;
import graphql.util.TreeTransformerUtil;
import io.starling.graphql.engine.Binding;
import io.starling.graphql.engine.Engine;
import io.starling.graphql.engine.Failure;
import io.starling.graphql.engine.Schema;
import io.starling.settings.OddCharacter;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Compiles schemas with graphql-java. */
public final class SchemaCompiler implements Engine {

  private static final int CHARACTERS_MAX = 1 << 20;
  private static final int TOKENS_MAX = 50_000;

  /** The heap that a compiled schema needs for each token of its source, at most. */
  private static final int TOKEN_BYTES = 300;

  /** The heap that the smallest schema needs. */
  private static final int SCHEMA_BYTES = 32 << 10;

  private static final int ERRORS_MAX = 50;

  private static final Set<String> STANDARD_DIRECTIVES =
      Set.of("deprecated", "specifiedBy", "oneOf");

  /** The built-in scalars and directives of every schema. */
  private static final Document PRELUDE =
      Parser.parse(
          """
          "Any JSON value."
          scalar JSON
          "An integer from -2^53 to 2^53."
          scalar SafeInt
          directive @call(procedure: String!, args: JSON, kwargs: JSON, batch: Boolean)
            on FIELD_DEFINITION
          directive @publish(topic: String!, args: JSON, kwargs: JSON) on FIELD_DEFINITION
          directive @events(topic: String!, match: String) on FIELD_DEFINITION
          directive @watch(topic: String!, match: String) on FIELD_DEFINITION
          directive @position on FIELD_DEFINITION
          directive @endpoint(name: String, introspection: Boolean) on SCHEMA
          """);

  /** GraphQL requires a query type, even in a schema that has only subscriptions. */
  private static final Document EMPTY_QUERY = Parser.parse("type Query { _empty: Boolean }");

  private static final InputValueDefinition AFTER =
      InputValueDefinition.newInputValueDefinition()
          .name(Binding.AFTER)
          .type(new TypeName("String"))
          .description(
              new Description(
                  "Where to start on a durable topic: a position, a time or earliest.",
                  null,
                  false))
          .build();

  /** Called by {@link java.util.ServiceLoader}. */
  public SchemaCompiler() {}

  @Override
  public @Nullable Schema compile(
      String source, Consumer<String> errors, Consumer<String> ineffective) {
    try {
      AtomicLong tokens = new AtomicLong();
      Document written = parse(source, tokens);
      long defaultsMax = InputSizes.largest(written);
      reportForeignDirectives(written, ineffective);
      TypeDefinitionRegistry types = complete(written);
      GraphQLSchema schema = new SchemaGenerator().makeExecutableSchema(types, wiring(types));
      GraphQLSchema bound = new Directives(schema, errors, ineffective).bind();
      long size = SCHEMA_BYTES + tokens.get() * TOKEN_BYTES + 4L * source.length();
      return bound == null ? null : new CompiledSchema(bound, endpoint(schema), size, defaultsMax);

    } catch (InvalidSyntaxException wrong) {
      String error =
          describe(wrong.toInvalidSyntaxError())
              .replaceFirst("(?s) with ANTLR error '[^']*('.*')'", " at $1");
      errors.accept(error + OddCharacter.hint(error));
    } catch (SchemaProblem wrong) {
      wrong.getErrors().stream().limit(ERRORS_MAX).map(SchemaCompiler::describe).forEach(errors);
    } catch (GraphQLException | Failure wrong) {
      errors.accept(Failure.abridged(String.valueOf(wrong.getMessage())));
    } catch (StackOverflowError _) {
      errors.accept("the types refer to each other in a chain that is too long");
    }
    return null;
  }

  private static Document parse(String source, AtomicLong tokens) {
    ParserOptions options =
        ParserOptions.newParserOptions()
            .maxCharacters(CHARACTERS_MAX)
            .maxTokens(TOKENS_MAX)
            .captureLineComments(false)
            .readerTrackData(false)
            .parsingListener(CompiledSchema.counting(tokens))
            .build();
    return CompiledSchema.parse(source, options);
  }

  /** A schema from another server can rely on a directive such as {@code @auth} to protect data. */
  private static void reportForeignDirectives(Document written, Consumer<String> ineffective) {
    Set<String> foreign = new HashSet<>();
    written
        .getDefinitionsOfType(DirectiveDefinition.class)
        .forEach(it -> foreign.add(it.getName()));
    PRELUDE
        .getDefinitionsOfType(DirectiveDefinition.class)
        .forEach(it -> foreign.remove(it.getName()));
    foreign.removeAll(STANDARD_DIRECTIVES);
    for (Directive directive : Nodes.all(written, Directive.class)) {
      if (foreign.contains(directive.getName())) {
        ineffective.accept(
            Failure.abridged(
                String.format(
                    Locale.ROOT,
                    "line %d: @%s has no effect; remove it, and control access with grants",
                    Nodes.line(directive),
                    directive.getName())));
      }
    }
  }

  /** Adds the prelude, a query type, and the argument {@code after} where they are missing. */
  private static TypeDefinitionRegistry complete(Document written) {
    NodeVisitorStub addAfter =
        new NodeVisitorStub() {
          @Override
          @SuppressWarnings("rawtypes") // As graphql-java declares it.
          public TraversalControl visitFieldDefinition(
              FieldDefinition field, TraverserContext<Node> context) {
            return field.hasDirective(Directives.EVENTS)
                    && field.getInputValueDefinitions().stream()
                        .noneMatch(argument -> argument.getName().equals(Binding.AFTER))
                ? TreeTransformerUtil.changeNode(
                    context, field.transform(builder -> builder.inputValueDefinition(AFTER)))
                : TraversalControl.CONTINUE;
          }
        };
    TypeDefinitionRegistry types =
        new SchemaParser()
            .buildRegistry((Document) new AstTransformer().transform(written, addAfter));
    for (DirectiveDefinition directive : PRELUDE.getDefinitionsOfType(DirectiveDefinition.class)) {
      types.getDirectiveDefinition(directive.getName()).ifPresent(types::remove);
      types.add(directive);
    }
    PRELUDE.getDefinitionsOfType(ScalarTypeDefinition.class).stream()
        .filter(scalar -> !types.scalars().containsKey(scalar.getName()))
        .forEach(types::add);
    if (types.schemaDefinition().isEmpty() && !types.types().containsKey("Query")) {
      types.merge(new SchemaParser().buildRegistry(EMPTY_QUERY));
    }
    return types;
  }

  private static RuntimeWiring wiring(TypeDefinitionRegistry types) {
    RuntimeWiring.Builder wiring = RuntimeWiring.newRuntimeWiring();
    types.scalars().keySet().stream()
        .filter(name -> !ScalarInfo.isGraphqlSpecifiedScalar(name))
        .forEach(name -> wiring.scalar(Scalars.named(name)));
    types.types().values().stream()
        .filter(it -> it instanceof InterfaceTypeDefinition || it instanceof UnionTypeDefinition)
        .forEach(it -> wiring.type(it.getName(), type -> type.typeResolver(SchemaCompiler::type)));
    return wiring.build();
  }

  private static @Nullable GraphQLObjectType type(TypeResolutionEnvironment value) {
    Object object = value.getObject();
    return object instanceof Map<?, ?> map
            && map.get("__typename") instanceof String name
            && value.getSchema().getType(name) instanceof GraphQLObjectType type
        ? type
        : null;
  }

  private static CompiledSchema.Options endpoint(GraphQLSchema schema) {
    GraphQLAppliedDirective endpoint = schema.getSchemaAppliedDirective("endpoint");
    return endpoint == null
        ? new CompiledSchema.Options(null, true)
        : new CompiledSchema.Options(
            Objects.requireNonNull(endpoint.getArgument("name")).getValue(),
            !Boolean.FALSE.equals(
                Objects.requireNonNull(endpoint.getArgument("introspection")).getValue()));
  }

  private static String describe(GraphQLError error) {
    List<SourceLocation> at = error.getLocations();
    String message = Failure.abridged(error.getMessage().replaceAll(" ?\\[@-?\\d+:-?\\d+]", ""));
    return at == null || at.isEmpty() || at.getFirst() == null || at.getFirst().getLine() < 1
        ? message
        : "line " + at.getFirst().getLine() + ": " + message;
  }
}
