package io.starling.graphql.engine;

import io.starling.documents.expression.Expression;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;

/** The meaning of a field's directive. */
public sealed interface Binding {

  /** The argument that every {@code @events} field has, for the position to resume from. */
  String AFTER = "after";

  /**
   * {@code @call}.
   *
   * @param isBatch whether one call serves all parents in a list
   */
  record Call(Uri procedure, Arguments arguments, boolean isBatch) implements Binding {}

  /**
   * {@code @publish}.
   *
   * @param isBoolean whether the field's value is true instead of the publication id
   */
  record Publish(Expression topic, Arguments arguments, boolean isBoolean) implements Binding {}

  /**
   * {@code @events} or {@code @watch}.
   *
   * @param scope the field's arguments, which the topic can use
   * @param isWatch whether the field follows retained values instead of publications
   */
  record Events(Expression topic, MatchPolicy match, Arguments scope, boolean isWatch)
      implements Binding {}

  /** {@code @position}. */
  record Position() implements Binding {}
}
