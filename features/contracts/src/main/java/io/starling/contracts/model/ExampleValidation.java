package io.starling.contracts.model;

import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.Violation;
import io.starling.kit.schema.WampSchema;
import io.starling.kit.work.RealmWorkers;
import io.starling.wamp.message.Untyped;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates what depends on a contract's schemas: its examples and positional arguments. */
final class ExampleValidation {

  private final Contract contract;
  private final Findings findings;

  /** The schemas of the current procedure or topic. */
  private final IdentityHashMap<Object, WampSchema> compiled = new IdentityHashMap<>();

  ExampleValidation(Contract contract, Findings findings) {
    this.contract = contract;
    this.findings = findings;
  }

  void run() {
    for (Procedure procedure : contract.procedures()) {
      String at = Compiler.pointer("/procedures", procedure.uri());
      checkArguments(procedure, at);
      for (NamedError error : procedure.errors()) {
        requireObject(error.details(), Compiler.pointer(at + "/errors", error.uri()) + "/details");
      }
      for (int i = 0; i < procedure.examples().size(); i++) {
        checkCall(procedure, procedure.examples().get(i), at + "/examples/" + i);
      }
      compiled.clear();
    }
    for (Topic topic : contract.topics()) {
      String at = Compiler.pointer("/topics", topic.uri().text());
      for (int i = 0; i < topic.examples().size(); i++) {
        checkEvent(topic, topic.examples().get(i), at + "/examples/" + i);
      }
      compiled.clear();
    }
  }

  private void checkArguments(Procedure procedure, String at) {
    Object arguments = procedure.arguments();
    requireObject(arguments, at + "/arguments");
    Set<String> declared =
        procedure.positional().isEmpty() ? Set.of() : contract.shared().propertiesOf(arguments);
    for (int i = 0; i < procedure.positional().size(); i++) {
      if (!declared.contains(procedure.positional().get(i))) {
        findings.fault(at + "/positional/" + i, "is not a property in the schema of 'arguments'");
      }
    }
  }

  private void requireObject(@Nullable Object schema, String at) {
    if (!"object".equals(Untyped.members(schema).getOrDefault("type", "object"))) {
      findings.fault(at + "/type", "must be 'object', with a property for each argument");
    }
  }

  private void checkCall(Procedure procedure, Example example, String at) {
    check(procedure.arguments(), example.arguments(), at + "/arguments");
    for (int i = 0; i < example.progress().size(); i++) {
      check(procedure.progress(), example.progress().get(i), at + "/progress/" + i);
    }
    String errorUri = example.error();
    if (errorUri == null) {
      check(procedure.result(), example.result(), at + "/result");
      if (example.document().containsKey("details")) {
        findings.fault(at + "/details", "has no effect unless the example has the key 'error'");
      }
      return;
    }
    NamedError error = procedure.error(errorUri);
    if (error == null) {
      findings.fault(at + "/error", "is not one of the procedure's errors");
    } else {
      check(error.details(), example.details(), at + "/details");
    }
    if (example.document().containsKey("result")) {
      findings.fault(at + "/result", "an example cannot have both a result and an error");
    }
  }

  private void checkEvent(Topic topic, Example example, String at) {
    for (String name : topic.uri().parameters()) {
      if (example.parameters().get(name) instanceof String value) {
        check(topic.parameters().get(name), value, at + "/parameters/" + name);
      } else {
        findings.fault(at, "the example needs a string in parameters." + name);
      }
    }
    check(topic.payload(), example.payload(), at + "/payload");
  }

  private void check(@Nullable Object schema, @Nullable Object value, String at) {
    if (schema == null) {
      return;
    }
    RealmWorkers.checkTime();
    WampSchema validator =
        compiled.computeIfAbsent(schema, _ -> contract.shared().validator(schema));
    Violation violation = CheckBudget.forSchemas().run(() -> validator.violation(value));
    if (violation != null) {
      // A missing field has no line, so the error is reported at the example's key.
      findings.fault(at, violation.text());
    }
  }
}
