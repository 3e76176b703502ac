package io.starling.graphql.library;

import graphql.schema.GraphQLFieldDefinition;
import graphql.schema.GraphQLInputObjectType;
import graphql.schema.GraphQLInputValueDefinition;
import graphql.schema.GraphQLTypeUtil;
import io.starling.graphql.engine.Arguments;
import java.util.List;
import java.util.function.Predicate;

/** Accepts the paths that a field declares as its input, such as {@code args.order.note}. */
record InputPaths(GraphQLFieldDefinition field) implements Predicate<List<String>> {

  @Override
  public boolean test(List<String> path) {
    if (path.size() < 2 || !path.getFirst().equals(Arguments.ARGS)) {
      return false;
    }
    GraphQLInputValueDefinition input = field.getArgument(path.get(1));
    for (String name : path.subList(2, path.size())) {
      if (input == null
          || !(GraphQLTypeUtil.unwrapNonNull(input.getType())
              instanceof GraphQLInputObjectType object)) {
        return false;
      }
      input = object.getField(name);
    }
    return input != null;
  }
}
