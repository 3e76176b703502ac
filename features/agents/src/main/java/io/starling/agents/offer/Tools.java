package io.starling.agents.offer;

import io.starling.agents.rpc.OriginalResult;
import io.starling.agents.rpc.RpcException;
import io.starling.agents.rpc.RpcMessage;
import io.starling.documents.expression.EncodedJson;
import io.starling.kit.description.Description;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Descriptions;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.message.WampUris;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** {@code tools/...}: procedures that a model may call. */
final class Tools {

  private final Caller caller;
  private final Checks checks;
  private final Descriptions written;

  Tools(Caller caller, Checks checks, Descriptions written) {
    this.written = written;
    this.caller = caller;
    this.checks = checks;
  }

  /** Returns a tool's entry in {@code tools/list}. */
  static Map<String, Object> told(String name, Offer offer, boolean takesAnyValue) {
    Description description = offer.description;
    Map<String, Object> told = new LinkedHashMap<>();
    told.put("name", name);
    if (!description.title().isEmpty()) {
      told.put("title", description.title());
    }
    told.put("description", offer.purpose());
    told.put("inputSchema", ToolSchemas.input(offer.argumentSchema()));
    if (description.result() != null) {
      Map<String, Object> output = ToolSchemas.output(description.result());
      if (takesAnyValue || "object".equals(output.get("type"))) {
        told.put("outputSchema", output);
      }
    }
    if (!description.hints().isEmpty()) {
      told.put("annotations", description.hints());
    }
    if (description.server() != null) {
      told.put("_meta", Map.of(RpcMessage.ORIGIN, description.server()));
    }
    return told;
  }

  /** Validates a request's arguments, and passes them to {@code action} if they are valid. */
  Map<String, ?> withArguments(
      Offer tool, Map<String, ?> params, Conversation agent, UnaryOperator<Map<String, ?>> action) {
    Object given = params.get("arguments");
    if (given != null && !(given instanceof Map)) {
      throw RpcException.invalid("arguments: expected an object");
    }
    Map<String, @Nullable Object> arguments = Untyped.dict(given);
    List<String> faults = checks.run(agent.realm(), () -> tool.argumentFaults(arguments));
    if (!faults.isEmpty()) {
      return error("the arguments are invalid: " + String.join("; ", faults));
    }
    return action.apply(arguments);
  }

  Map<String, ?> call(
      Offer tool, Map<String, ?> arguments, Map<String, ?> params, Conversation agent) {
    if (tool.description.speaksMcp()) {
      return converted(tool, caller.converse(tool, arguments, params, agent), agent);
    }
    if (!asksForOriginal(tool, agent)) {
      return converted(tool, caller.callTool(tool, arguments, agent), agent);
    }
    CallOutcome outcome = caller.callImported(tool, arguments, agent);
    Map<String, ?> original = OriginalResult.unwrap(outcome, agent.takesAnyValue());
    return original == null ? converted(tool, outcome, agent) : original;
  }

  /**
   * Returns whether to ask for an imported tool's original MCP result. An administrator's
   * description hides whether a tool is imported, so any such tool is asked; other callees ignore
   * the option. A description with result or error schemas rules that out: they describe the WAMP
   * values, and the router may enforce them.
   */
  private boolean asksForOriginal(Offer tool, Conversation agent) {
    Map<String, Object> description = written.of(agent.realm()).get(tool.uri);
    return description == null
        ? tool.description.server() != null
        : !description.containsKey("result") && !description.containsKey("errors");
  }

  private Map<String, ?> converted(Offer tool, CallOutcome outcome, Conversation agent) {
    boolean speaksMcp = tool.description.speaksMcp();
    return switch (outcome) {
      case CallOutcome.Failure failure -> failed(tool, failure);
      case CallOutcome.Result result -> speaksMcp ? result.kwargs() : result(tool, result, agent);
    };
  }

  static Map<String, ?> failed(Offer tool, CallOutcome.Failure failure) {
    if (failure.error().equals(WampUris.NO_SUCH_PROCEDURE)
        || failure.error().equals(WampUris.NOT_AUTHORIZED)) {
      throw RpcException.invalid(
          "Unknown tool: " + tool.uri + " was removed, or you may no longer call it");
    }
    return error(Caller.textOf(failure));
  }

  private static Map<String, ?> error(String text) {
    return Map.of("content", List.of(Map.of("type", "text", "text", text)), "isError", true);
  }

  private List<String> faults(Offer tool, @Nullable Object result, Conversation agent) {
    try {
      return checks.run(agent.realm(), () -> tool.resultFaults(result));
    } catch (RpcException busy) {
      return List.of("the result could not be validated, because too many validations are waiting");
    }
  }

  private Map<String, ?> result(Offer tool, CallOutcome.Result outcome, Conversation agent) {
    Object value = Contents.value(outcome);
    List<String> faults = faults(tool, value, agent);
    if (!faults.isEmpty()) { // Say that the tool ran, or the agent would call it again.
      return error(
          "the tool was executed, but its result does not match its schema: "
              + String.join("; ", faults));
    }
    return unchecked(tool, value, agent);
  }

  /** Converts a task's result. It is not validated, because the schema may be newer than it. */
  static Map<String, ?> storedResult(Offer tool, CallOutcome outcome, Conversation agent) {
    return unchecked(tool, Contents.value(outcome), agent);
  }

  private static Map<String, ?> unchecked(Offer tool, @Nullable Object value, Conversation agent) {
    Map<String, @Nullable Object> result = new LinkedHashMap<>();
    result.put("content", List.of(Contents.block(value, tool)));
    boolean isPromised = tool.description.result() != null && agent.takesAnyValue();
    boolean isObject =
        value instanceof Map || (value instanceof EncodedJson json && !json.isList());
    if (isObject || isPromised) {
      result.put("structuredContent", value);
    }
    result.put("isError", false);
    return result;
  }
}
