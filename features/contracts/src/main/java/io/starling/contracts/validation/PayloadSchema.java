package io.starling.contracts.validation;

import io.starling.contracts.model.Contract;
import io.starling.contracts.model.Procedure;
import io.starling.contracts.model.Topic;
import io.starling.kit.description.Description;
import io.starling.kit.schema.Violation;
import io.starling.kit.schema.WampSchema;
import io.starling.wamp.serializer.PayloadCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies a contract's schema to a message's arguments.
 *
 * @param schemas all schemas that {@link #rule} uses, so that they can be compiled first
 */
public record PayloadSchema(List<WampSchema> schemas, Rule rule, Shortcut shortcut) {

  /** Validates a message, within a {@code CheckBudget}. */
  @FunctionalInterface
  public interface Rule {
    /** Returns null if the message is valid. */
    @Nullable Violation violation(String uri, List<?> args, Map<String, ?> kwargs);
  }

  /** Confirms that a typical message passes the rule, without decoding it. */
  @FunctionalInterface
  public interface Shortcut {
    /** Returns false if the rule must decide. */
    boolean confirms(String uri, PayloadCursor cursor);
  }

  /** Returns the schema for the arguments of a call. */
  public static PayloadSchema ofArguments(Contract contract, Procedure procedure, Object written) {
    WampSchema schema = contract.shared().validator(written);
    List<String> positions = procedure.positions();
    return new PayloadSchema(
        List.of(schema),
        (_, args, kwargs) -> {
          Violation misfit = procedure.misfit(args, kwargs);
          return misfit == null ? schema.violation(procedure.named(args, kwargs)) : misfit;
        },
        (_, cursor) -> schema.confirmsArguments(cursor, positions));
  }

  /** Returns the schema for a final or progressive result. */
  static PayloadSchema ofValue(Contract contract, Object written) {
    WampSchema schema = contract.shared().validator(written);
    return new PayloadSchema(
        List.of(schema),
        (_, args, kwargs) -> schema.violation(Description.value(args, kwargs)),
        (_, cursor) ->
            cursor.toArguments()
                ? schema.confirms(cursor) && !cursor.more() && !cursor.toKeywords()
                : cursor.toKeywords() && schema.confirms(cursor));
  }

  /** Returns the schema for an error's keyword arguments. */
  static PayloadSchema ofDetails(Contract contract, Object written) {
    WampSchema schema = contract.shared().validator(written);
    return new PayloadSchema(
        List.of(schema),
        (_, _, kwargs) -> schema.violation(kwargs),
        (_, cursor) -> schema.confirmsArguments(cursor, List.of()));
  }

  /** Returns the schema for an event's URI parameters and value. */
  static PayloadSchema ofEvent(Contract contract, Topic topic) {
    PayloadSchema payload = ofValue(contract, topic.payload() == null ? true : topic.payload());
    if (topic.parameters().isEmpty()) {
      return payload;
    }
    List<String> names = List.copyOf(topic.parameters().keySet());
    List<WampSchema> schemas = new ArrayList<>();
    topic
        .parameters()
        .values()
        .forEach(written -> schemas.add(contract.shared().validator(written)));
    schemas.addAll(payload.schemas);
    Function<String, @Nullable Violation> inUri =
        uri -> {
          Map<String, String> values = topic.uri().valuesIn(uri);
          for (int i = 0; i < names.size(); i++) {
            Violation wrong = schemas.get(i).violation(values.get(names.get(i)));
            if (wrong != null) {
              return Violation.at("{" + names.get(i) + "}", wrong.problem());
            }
          }
          return null;
        };
    return new PayloadSchema(
        schemas,
        (uri, args, kwargs) -> {
          Violation wrong = inUri.apply(uri);
          return wrong == null ? payload.rule.violation(uri, args, kwargs) : wrong;
        },
        (uri, cursor) -> inUri.apply(uri) == null && payload.shortcut.confirms(uri, cursor));
  }

  boolean isPrepared() {
    for (WampSchema schema : schemas) {
      if (!schema.isPrepared()) {
        return false;
      }
    }
    return true;
  }
}
