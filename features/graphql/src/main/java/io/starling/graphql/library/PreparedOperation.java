package io.starling.graphql.library;

import graphql.ExceptionWhileDataFetching;
import graphql.ExecutionInput;
import graphql.ExecutionResult;
import graphql.GraphQL;
import graphql.GraphQLError;
import graphql.execution.AbortExecutionException;
import graphql.execution.AsyncExecutionStrategy;
import graphql.execution.AsyncSerialExecutionStrategy;
import graphql.execution.ExecutionContext;
import graphql.execution.ExecutionId;
import graphql.execution.ExecutionStrategyParameters;
import graphql.execution.FieldValueInfo;
import graphql.execution.preparsed.PreparsedDocumentEntry;
import graphql.execution.values.InputInterceptor;
import graphql.language.OperationDefinition;
import graphql.schema.GraphQLScalarType;
import graphql.schema.GraphQLSchema;
import io.starling.graphql.engine.Failure;
import io.starling.graphql.engine.Operation;
import io.starling.wamp.message.WampUris;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An operation that graphql-java executes without parsing or validating it again. */
record PreparedOperation(
    GraphQL executor,
    PreparsedDocumentEntry document,
    OperationDefinition definition,
    long size,
    int fanOut,
    Defaults defaults)
    implements Operation {

  /** graphql-java would otherwise generate a UUID for each execution. */
  private static final ExecutionId ID = ExecutionId.from("starling");

  /**
   * Returns the executor for a schema's operations. A subscription's event is executed like a
   * query, so that the feature controls the order and the memory of waiting events.
   */
  static GraphQL executor(GraphQLSchema schema) {
    return GraphQL.newGraphQL(schema)
        .queryExecutionStrategy(new Concurrent())
        .subscriptionExecutionStrategy(new Concurrent())
        .mutationExecutionStrategy(new Serial())
        .doNotAutomaticallyDispatchDataLoader()
        .preparsedDocumentProvider(
            (input, _) ->
                CompletableFuture.completedFuture((PreparsedDocumentEntry) input.getLocalContext()))
        .build();
  }

  @Override
  public long defaultsSize(Map<String, ?> variables) {
    return defaults.size(variables);
  }

  @Override
  public Type type() {
    return switch (definition.getOperation()) {
      case QUERY -> Type.QUERY;
      case MUTATION -> Type.MUTATION;
      case SUBSCRIPTION -> Type.SUBSCRIPTION;
    };
  }

  @Override
  public CompletableFuture<Map<String, Object>> execute(
      Map<String, @Nullable Object> variables, Resolver resolver) {
    ExecutionInput input =
        ExecutionInput.newExecutionInput("prepared")
            .operationName(definition.getName())
            .variables(variables)
            .localContext(document)
            .root(resolver)
            .executionId(ID)
            .graphQLContext(Map.of(InputInterceptor.class, Scalars.VARIABLES))
            .locale(Locale.ENGLISH)
            .build();
    return executor.executeAsync(input).thenApply(PreparedOperation::response);
  }

  private static Map<String, Object> response(ExecutionResult result) {
    Map<String, Object> response = new LinkedHashMap<>(4);
    if (!result.getErrors().isEmpty()) {
      response.put("errors", result.getErrors().stream().map(PreparedOperation::describe).toList());
    }
    if (result.isDataPresent()) {
      response.put("data", result.getData());
    }
    return response;
  }

  /** Returns an error as clients get it. Errors that graphql-java finds are invalid arguments. */
  static Map<String, Object> describe(GraphQLError error) {
    Map<String, Object> described = new LinkedHashMap<>(error.toSpecification());
    described.putAll(failureOf(error).errors().getFirst());
    return described;
  }

  private static Failure failureOf(GraphQLError error) {
    return error instanceof ExceptionWhileDataFetching fetching
            && fetching.getException() instanceof Failure failure
        ? failure
        : Failure.of(WampUris.INVALID_ARGUMENT, error.getMessage());
  }

  private static void beforeValue(ExecutionContext context) {
    Resolver resolver = context.getRoot();
    try {
      resolver.beforeValue(context.getErrors().size());
    } catch (Failure failure) {
      throw new AbortExecutionException(failure);
    }
  }

  private static final class Concurrent extends AsyncExecutionStrategy {

    /** graphql-java resolves all nested fields with this strategy, even in a mutation. */
    @Override
    protected Object resolveFieldWithInfo(
        ExecutionContext context, ExecutionStrategyParameters parameters) {
      Object scalar = MemberScalars.valueOf(context, parameters);
      if (scalar == null) {
        return super.resolveFieldWithInfo(context, parameters);
      }
      beforeValue(context);
      return new FieldValueInfo(FieldValueInfo.CompleteValueType.SCALAR, scalar);
    }

    @Override
    protected FieldValueInfo completeValue(
        ExecutionContext context, ExecutionStrategyParameters parameters) {
      beforeValue(context);
      return super.completeValue(context, parameters);
    }

    @Override
    protected FieldValueInfo completeValueForList(
        ExecutionContext context, ExecutionStrategyParameters parameters, Object value) {
      return super.completeValueForList(context, parameters, Scalars.forList(value));
    }

    @Override
    protected Object completeValueForScalar(
        ExecutionContext context,
        ExecutionStrategyParameters parameters,
        GraphQLScalarType type,
        Object value) {
      return super.completeValueForScalar(context, parameters, Scalars.forResults(type), value);
    }
  }

  private static final class Serial extends AsyncSerialExecutionStrategy {

    @Override
    protected FieldValueInfo completeValue(
        ExecutionContext context, ExecutionStrategyParameters parameters) {
      beforeValue(context);
      return super.completeValue(context, parameters);
    }

    @Override
    protected FieldValueInfo completeValueForList(
        ExecutionContext context, ExecutionStrategyParameters parameters, Object value) {
      return super.completeValueForList(context, parameters, Scalars.forList(value));
    }

    @Override
    protected Object completeValueForScalar(
        ExecutionContext context,
        ExecutionStrategyParameters parameters,
        GraphQLScalarType type,
        Object value) {
      return super.completeValueForScalar(context, parameters, Scalars.forResults(type), value);
    }
  }
}
