package io.starling.agents.offer;

import io.starling.agents.rpc.OriginalResult;
import io.starling.agents.rpc.RpcException;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.EncodedJson;
import io.starling.documents.json.Json;
import io.starling.kit.session.RunningCall;
import io.starling.kit.session.SessionEnded;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Told;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Calls procedures on behalf of agents.
 *
 * <p>A procedure described with {@code format: mcp} receives an extra keyword argument {@code mcp},
 * and returns an MCP result as keyword arguments. It can therefore ask the agent's user: it returns
 * {@code input_required}, and is called again with the answers.
 */
final class Caller {

  private static final String INPUT_REQUIRED = "input_required";

  /** The client capability that each kind of input request needs. */
  private static final Map<String, String> CAPABILITIES =
      Map.of(
          "elicitation/create", "elicitation",
          "sampling/createMessage", "sampling",
          "roots/list", "roots");

  private static final int RESPONSE_COPIES = 3;

  private final CallOptions options;
  private final StateSeal seal;

  Caller(Duration timeout, StateSeal seal) {
    options = CallOptions.DEFAULT.withTimeoutMillis(timeout.toMillis());
    this.seal = seal;
  }

  // ---------------------------------------------------------------------------- one call

  /** Calls a procedure, and waits for the outcome. */
  CallOutcome call(Offer offer, Map<String, ?> arguments, Conversation agent) {
    return charged(outcome(offer, arguments, options, false, agent), RESPONSE_COPIES, agent);
  }

  /** Like {@link #call}, but a result that has no schema to match may be an {@link EncodedJson}. */
  CallOutcome callTool(Offer tool, Map<String, ?> arguments, Conversation agent) {
    boolean passesJson = tool.description.result() == null;
    return charged(outcome(tool, arguments, options, passesJson, agent), RESPONSE_COPIES, agent);
  }

  /** Calls an imported tool, and asks for its {@link OriginalResult}. */
  CallOutcome callImported(Offer offer, Map<String, ?> arguments, Conversation agent) {
    CallOutcome outcome =
        outcome(
            offer, arguments, options.withAttributes(Map.of(Told.MCP_RESULT, true)), false, agent);
    return charged(
        outcome, outcome.kwargs().containsKey(Told.MCP_RESULT) ? 1 : RESPONSE_COPIES, agent);
  }

  private static CallOutcome outcome(
      Offer offer,
      Map<String, ?> arguments,
      CallOptions options,
      boolean passesJson,
      Conversation agent) {
    boolean tells = agent.progressToken() != null || offer.description.speaksMcp();
    ValuePayload input = payload(offer, arguments);
    AtomicLong count = new AtomicLong();
    RunningCall running =
        agent
            .session()
            .start(
                offer.uri,
                Payload.of(input.args(), input.kwargs()),
                traced(options.withReceiveProgress(tells), agent),
                result -> tell(offer, result, count.incrementAndGet(), agent),
                agent.memory(),
                passesJson);
    agent.onGone(running::cancel);
    return await(running);
  }

  /** Calls one of the router's procedures. The call continues if the agent disconnects. */
  CallOutcome callRouter(Uri procedure, Payload payload, Conversation agent) {
    RunningCall running =
        agent.session().start(procedure, payload, traced(options, agent), agent.memory());
    return charged(await(running), RESPONSE_COPIES, agent);
  }

  private static CallOptions traced(CallOptions options, Conversation agent) {
    TraceContext trace = agent.trace();
    return trace == null ? options : options.withAttributes(trace.addedTo(options.attributes()));
  }

  private static CallOutcome await(RunningCall running) {
    try {
      return running.outcome().join();
    } catch (CompletionException ended) {
      if (ended.getCause() instanceof SessionEnded) {
        throw new RpcException(
            RpcException.INTERNAL_ERROR,
            200,
            "the session ended before the result arrived; the procedure may have been"
                + " executed",
            null);
      }
      throw ended; // Unchanged: this error is permanent, or has its own retry delay.
    }
  }

  /**
   * Charges the response's memory before it is written. A structured value takes up to three
   * copies: JSON text, that text in quotes, and the structured content.
   */
  private static CallOutcome charged(
      CallOutcome outcome, int structuredCopies, Conversation agent) {
    Object value = Contents.value(outcome);
    int copies = value instanceof String || value instanceof byte[] ? 1 : structuredCopies;
    try {
      new Context(Map.of(), bytes -> agent.memory().accept(copies * bytes)).written(value);
      return outcome;
    } catch (ValueMemory.Refusal full) {
      throw new RpcException(
          RpcException.INTERNAL_ERROR,
          200,
          "the procedure was executed, but its result cannot be returned: " + full.text(),
          null);
    }
  }

  static ValuePayload payload(Offer offer, Map<String, ?> arguments) {
    if (offer.takesAnything()) {
      return new ValuePayload(
          arguments.get("args") instanceof List<?> args ? args : List.of(),
          Untyped.dict(arguments.get("kwargs")));
    }
    Map<String, @Nullable Object> named = new LinkedHashMap<>(arguments);
    List<@Nullable Object> places = new ArrayList<>();
    for (String name : offer.description.positional()) {
      if (!named.containsKey(name)) {
        break; // Later arguments would shift into its position.
      }
      places.add(named.remove(name));
    }
    return new ValuePayload(places, named);
  }

  private static void tell(Offer offer, CallOutcome.Result result, long count, Conversation agent) {
    Map<String, @Nullable Object> said = result.kwargs();
    Object token = agent.progressToken();
    if (offer.description.speaksMcp() && said.get("level") instanceof String level) {
      if (agent.wantsLog(level)) {
        agent.tell("notifications/message", said);
      }
    } else if (token != null) {
      Map<String, @Nullable Object> progress = new LinkedHashMap<>();
      progress.put("progressToken", token);
      if (said.get("progress") instanceof Number) {
        progress.putAll(said);
      } else {
        progress.put("progress", count);
        Object value = Contents.value(result);
        progress.put("message", value instanceof String text ? text : Json.write(value));
      }
      agent.tell("notifications/progress", progress);
    }
  }

  /** Formats a failed call for the agent: the error URI and its payload. */
  static String textOf(CallOutcome.Failure failure) {
    Object value = Contents.value(failure);
    String error = failure.error().text();
    return value == null
        ? error
        : error + ": " + (value instanceof String text ? text : Json.write(value));
  }

  /** Returns the result, or throws a JSON-RPC error, for methods that have no error result. */
  static CallOutcome.Result resultOf(CallOutcome outcome) {
    return switch (outcome) {
      case CallOutcome.Result result -> result;
      case CallOutcome.Failure failure ->
          throw new RpcException(RpcException.INTERNAL_ERROR, 200, textOf(failure), null);
    };
  }

  // --------------------------------------------------------------- procedures that speak MCP

  /**
   * Calls a {@code format: mcp} procedure repeatedly, until it requires no more input.
   *
   * @param params the request's parameters, with the agent's responses to an earlier result
   */
  CallOutcome converse(
      Offer offer, Map<String, ?> arguments, Map<String, ?> params, Conversation agent) {
    Object state = params.get("requestState");
    String opened = state == null ? null : seal.open(String.valueOf(state), agent, offer);
    Map<String, ?> responses = responses(params);
    while (true) {
      Map<String, @Nullable Object> given = new HashMap<>(arguments);
      given.put("mcp", mcp(agent, responses, opened));
      CallOutcome outcome = call(offer, given, agent);
      if (!(outcome instanceof CallOutcome.Result result)
          || !INPUT_REQUIRED.equals(result.kwargs().get("resultType"))) {
        return outcome;
      }
      Map<String, Map<String, ?>> requests = possible(result.kwargs().get("inputRequests"), agent);
      Object next = result.kwargs().get("requestState");
      responses = agent.ask(requests);
      if (responses == null) {
        return new CallOutcome.Result(List.of(), required(requests, next, offer, agent));
      }
      opened = next == null ? null : String.valueOf(next);
    }
  }

  private static Map<String, Object> mcp(
      Conversation agent, Map<String, ?> responses, @Nullable String state) {
    Map<String, Object> mcp = new HashMap<>();
    mcp.put("capabilities", agent.capabilities());
    mcp.put("responses", responses);
    if (state != null) {
      mcp.put("state", state);
    }
    return mcp;
  }

  private static Map<String, ?> responses(Map<String, ?> params) {
    if (!params.containsKey("inputResponses")) {
      return Map.of();
    }
    Map<String, @Nullable Object> responses = Untyped.dict(params.get("inputResponses"));
    if (!(params.get("inputResponses") instanceof Map)
        || !responses.values().stream().allMatch(Map.class::isInstance)) {
      throw RpcException.invalid("inputResponses: expected an object of objects");
    }
    return responses;
  }

  /** Returns the input requests that the agent has the capabilities for. */
  private static Map<String, Map<String, ?>> possible(@Nullable Object all, Conversation agent) {
    Map<String, Map<String, ?>> possible = new LinkedHashMap<>();
    Map<String, Object> missing = new TreeMap<>();
    Untyped.dict(all)
        .forEach(
            (name, each) -> {
              Map<String, @Nullable Object> request = Untyped.dict(each);
              String needed = CAPABILITIES.get(String.valueOf(request.get("method")));
              if (needed != null && agent.capabilities().containsKey(needed)) {
                possible.put(name, request);
              } else if (needed != null) {
                missing.put(needed, Map.of());
              }
            });
    if (possible.isEmpty() && !missing.isEmpty()) {
      throw new RpcException(
          RpcException.MISSING_CAPABILITY,
          400,
          "the client lacks a required capability: " + String.join(", ", missing.keySet()),
          Map.of("requiredCapabilities", missing));
    }
    return possible;
  }

  private Map<String, @Nullable Object> required(
      Map<String, Map<String, ?>> requests,
      @Nullable Object state,
      Offer offer,
      Conversation agent) {
    Map<String, @Nullable Object> required = new LinkedHashMap<>();
    required.put("resultType", INPUT_REQUIRED);
    if (!requests.isEmpty()) {
      required.put("inputRequests", requests);
    }
    if (state != null || requests.isEmpty()) {
      required.put(
          "requestState", seal.seal(state == null ? "" : String.valueOf(state), agent, offer));
    }
    return required;
  }
}
