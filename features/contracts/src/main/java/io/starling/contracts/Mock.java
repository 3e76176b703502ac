package io.starling.contracts;

import io.starling.client.Invocation;
import io.starling.client.PublishRequest;
import io.starling.client.WampException;
import io.starling.contracts.model.Contract;
import io.starling.contracts.model.Example;
import io.starling.contracts.model.Procedure;
import io.starling.contracts.model.Topic;
import io.starling.contracts.schema.SampleValues;
import io.starling.contracts.validation.PayloadSchema;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.Violation;
import io.starling.kit.schema.WampSchema;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Answers calls and creates events from a contract's examples.
 *
 * <p>Threads: safe for all.
 */
final class Mock {

  private final Contract contract;
  private final Map<String, PayloadSchema> arguments = new HashMap<>();

  Mock(Contract contract) {
    this.contract = contract;
    for (Procedure procedure : contract.procedures()) {
      if (procedure.arguments() != null) {
        arguments.put(
            procedure.uri(), PayloadSchema.ofArguments(contract, procedure, procedure.arguments()));
      }
    }
  }

  /** Uses the example with the same arguments, or else the first that succeeds. */
  Payload answer(Procedure procedure, Invocation call) {
    requireValid(procedure, call);
    Map<String, ?> given = procedure.named(call.args(), call.kwargs());
    Example example =
        procedure.examples().stream()
            .filter(each -> areEqual(each.arguments(), given))
            .findFirst()
            .or(() -> procedure.examples().stream().filter(it -> it.error() == null).findFirst())
            .orElse(null);
    if (example == null) {
      return generatedResult(procedure);
    }
    example.progress().forEach(value -> call.progress(single(value)));
    String error = example.error();
    if (error != null) {
      throw new WampException(error, List.of(), example.details());
    }
    return example.document().containsKey("result") ? single(example.result()) : Payload.EMPTY;
  }

  private void requireValid(Procedure procedure, Invocation call) {
    PayloadSchema schema = arguments.get(procedure.uri());
    Violation violation =
        schema == null
            ? null
            : CheckBudget.forSchemas()
                .run(() -> schema.rule().violation(procedure.uri(), call.args(), call.kwargs()));
    if (violation != null) {
      throw new WampException(
          WampUris.INVALID_ARGUMENT.text(),
          "the call violates the contract " + contract.name() + ": " + violation.text());
    }
  }

  /** Compares as JSON Schema does, for which 1 and 1.0 are equal. */
  private static boolean areEqual(Map<String, Object> expected, Map<String, ?> given) {
    WampSchema same = WampSchema.of(Map.of("const", expected));
    return CheckBudget.forSchemas().run(() -> same.violation(given)) == null;
  }

  private Payload generatedResult(Procedure procedure) {
    Object schema = procedure.result();
    if (schema == null) {
      return Payload.EMPTY;
    }
    try {
      return single(SampleValues.typical(contract.shared().standalone(schema)));
    } catch (IllegalArgumentException _) {
      throw new WampException(
          WampUris.RUNTIME_ERROR.text(), "the mock needs an example for " + procedure.uri());
    }
  }

  private static Payload single(@Nullable Object value) {
    return Payload.of(Collections.singletonList(value), Map.of());
  }

  /** Returns one event for each topic that has examples. The examples take turns. */
  List<PublishRequest> events(long round) {
    List<PublishRequest> events = new ArrayList<>();
    for (Topic topic : contract.topics()) {
      if (!topic.examples().isEmpty()) {
        Example example = topic.examples().get((int) (round % topic.examples().size()));
        events.add(
            PublishRequest.to(
                    topic.uri().filled(name -> String.valueOf(example.parameters().get(name))))
                .withArgs(Collections.singletonList(example.payload())));
      }
    }
    return events;
  }
}
