package io.starling.graphql.library;

import graphql.execution.ExecutionContext;
import graphql.execution.ExecutionStrategyParameters;
import graphql.schema.CoercingSerializeException;
import graphql.schema.GraphQLFieldDefinition;
import graphql.schema.GraphQLObjectType;
import graphql.schema.GraphQLScalarType;
import graphql.schema.GraphQLTypeUtil;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the commonest kind of field directly: a scalar member of its parent. graphql-java would
 * build a dozen objects for it, which only calls and errors need.
 */
final class MemberScalars {

  private MemberScalars() {}

  /**
   * Returns the current field's value for the response.
   *
   * @return null if the field is of another kind, or its value is null or does not match its type
   */
  static @Nullable Object valueOf(ExecutionContext context, ExecutionStrategyParameters current) {
    GraphQLObjectType type = current.getExecutionStepInfo().getUnwrappedNonNullTypeAs();
    String name = Objects.requireNonNull(current.getField()).getName();
    GraphQLFieldDefinition field = type.getFieldDefinition(name);
    if (field != null
        && field.getAppliedDirectives().isEmpty()
        && GraphQLTypeUtil.unwrapNonNull(field.getType()) instanceof GraphQLScalarType scalar
        && current.getSource() instanceof Map<?, ?> parent) {
      Object value = parent.get(name);
      try {
        return value == null
            ? null
            : Scalars.forResults(scalar)
                .getCoercing()
                .serialize(value, context.getGraphQLContext(), context.getLocale());
      } catch (CoercingSerializeException _) {
        return null;
      }
    }
    return null;
  }
}
