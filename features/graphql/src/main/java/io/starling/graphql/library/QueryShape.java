package io.starling.graphql.library;

import graphql.language.Field;
import graphql.language.FragmentDefinition;
import graphql.language.FragmentSpread;
import graphql.language.InlineFragment;
import graphql.language.OperationDefinition;
import graphql.language.Selection;
import graphql.language.SelectionSet;
import graphql.language.TypeName;
import graphql.schema.GraphQLFieldDefinition;
import graphql.schema.GraphQLFieldsContainer;
import graphql.schema.GraphQLSchema;
import graphql.schema.GraphQLType;
import graphql.schema.GraphQLTypeUtil;
import io.starling.graphql.engine.Failure;
import io.starling.graphql.engine.QueryLimits;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Measures a definition with its fragments expanded, and refuses it at the first limit. It runs
 * before validation, whose cost grows quadratically, so it tolerates unknown names and cycles.
 */
final class QueryShape {

  private final GraphQLSchema schema;
  private final Map<String, FragmentDefinition> fragments;
  private final QueryLimits limits;
  private int selections;
  private int calls;
  private boolean isIntrospection;

  QueryShape(GraphQLSchema schema, Map<String, FragmentDefinition> fragments, QueryLimits limits) {
    this.schema = schema;
    this.fragments = fragments;
    this.limits = limits;
  }

  int selections() {
    return selections;
  }

  boolean isIntrospection() {
    return isIntrospection;
  }

  QueryShape of(OperationDefinition operation) {
    GraphQLType root =
        switch (operation.getOperation()) {
          case QUERY -> schema.getQueryType();
          case MUTATION -> schema.getMutationType();
          case SUBSCRIPTION -> schema.getSubscriptionType();
        };
    visit(operation.getSelectionSet(), root, 1);
    return this;
  }

  void check(FragmentDefinition fragment) {
    visit(fragment.getSelectionSet(), null, 1);
  }

  private void visit(SelectionSet set, @Nullable GraphQLType parent, int depth) {
    if (depth > limits.depth()) {
      throw Failure.limit("depth", "the query has more than " + limits.depth() + " levels");
    }
    for (Selection<?> selection : set.getSelections()) {
      if (++selections > limits.fields()) {
        throw Failure.limit(
            "fields", "the query expands to more than " + limits.fields() + " fields");
      }
      if (selection instanceof Field field) {
        visit(field, parent, depth);
      } else if (selection instanceof InlineFragment inline) {
        TypeName condition = inline.getTypeCondition();
        visit(inline.getSelectionSet(), condition == null ? parent : type(condition), depth);
      } else if (selection instanceof FragmentSpread spread) {
        FragmentDefinition fragment = fragments.get(spread.getName());
        if (fragment != null) {
          visit(fragment.getSelectionSet(), type(fragment.getTypeCondition()), depth);
        }
      }
    }
  }

  private void visit(Field field, @Nullable GraphQLType parent, int depth) {
    isIntrospection |= field.getName().equals("__schema") || field.getName().equals("__type");
    GraphQLFieldDefinition definition =
        parent instanceof GraphQLFieldsContainer type
            ? type.getFieldDefinition(field.getName())
            : null;
    if (definition != null
        && (definition.hasAppliedDirective(Directives.CALL)
            || definition.hasAppliedDirective(Directives.PUBLISH))
        && ++calls > limits.calls()) {
      throw limits.tooManyCalls();
    }
    SelectionSet children = field.getSelectionSet();
    if (children != null) {
      GraphQLType type =
          definition == null ? null : GraphQLTypeUtil.unwrapAll(definition.getType());
      visit(children, type, depth + 1);
    }
  }

  private @Nullable GraphQLType type(TypeName name) {
    return schema.getType(Objects.requireNonNull(name.getName()));
  }
}
