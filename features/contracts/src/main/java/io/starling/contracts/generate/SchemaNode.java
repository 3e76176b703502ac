package io.starling.contracts.generate;

import io.starling.wamp.message.Untyped;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A schema at its place in a contract. Nodes are equal only if they are at the same place. */
final class SchemaNode {

  private final @Nullable Object schema;

  /** The top-level schema, against which local references resolve. */
  final Object root;

  /** Whether the node's {@code anyOf} or {@code oneOf} has been replaced with one alternative. */
  final boolean isChosen;

  private SchemaNode(@Nullable Object schema, Object root, boolean isChosen) {
    this.schema = schema;
    this.root = root;
    this.isChosen = isChosen;
  }

  /** Returns a top-level schema. A missing one allows any value. */
  static SchemaNode top(@Nullable Object schema) {
    return new SchemaNode(schema, schema == null ? true : schema, false);
  }

  SchemaNode at(@Nullable Object subschema) {
    return new SchemaNode(subschema, root, false);
  }

  SchemaNode chosen() {
    return new SchemaNode(schema, root, true);
  }

  Map<String, Object> keywords() {
    return Untyped.members(schema);
  }

  @Nullable Object get(String keyword) {
    return keywords().get(keyword);
  }

  boolean hasAny(Collection<String> keywords) {
    return keywords.stream().anyMatch(keywords()::containsKey);
  }

  boolean isFalse() {
    return Boolean.FALSE.equals(schema);
  }

  List<SchemaNode> list(String keyword) {
    return Untyped.list(get(keyword)).stream().map(this::at).toList();
  }

  List<SchemaNode> alternatives() {
    return isChosen ? List.of() : list(get("oneOf") == null ? "anyOf" : "oneOf");
  }

  /** Returns the schemas that apply to the same value under a condition. */
  List<SchemaNode> branches() {
    return Stream.concat(
            Stream.of("then", "else").map(keywords()::get),
            Untyped.members(get("dependentSchemas")).values().stream())
        .filter(Map.class::isInstance)
        .map(this::at)
        .toList();
  }

  String description() {
    if (get("description") instanceof String description) {
      return description;
    }
    return get("title") instanceof String title ? title : "";
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Equal schemas at different places get different names.
  public boolean equals(@Nullable Object other) {
    return other instanceof SchemaNode node
        && schema == node.schema
        && root == node.root
        && isChosen == node.isChosen;
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(schema);
  }
}
