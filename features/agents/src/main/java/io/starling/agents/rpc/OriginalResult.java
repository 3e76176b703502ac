package io.starling.agents.rpc;

import io.starling.documents.json.Json;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.Told;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.message.WampUris;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Carries an imported tool's result to an agent, because the conversion to WAMP values loses media
 * types, annotations and more.
 *
 * <p>The agent's call has the option {@link Told#MCP_RESULT}, and the response has the result in a
 * keyword of that name.
 */
public final class OriginalResult {

  private static final Set<String> FIELDS = Set.of("content", "structuredContent", "isError");

  private OriginalResult() {}

  /** Returns the response for a result. A tool's error is still a failed call. */
  public static CallOutcome wrap(Map<String, @Nullable Object> result) {
    Map<String, @Nullable Object> kwargs = new HashMap<>();
    kwargs.put(Told.MCP_RESULT, result);
    return Boolean.TRUE.equals(result.get("isError"))
        ? new CallOutcome.Failure(WampUris.RUNTIME_ERROR, List.of(), kwargs)
        : new CallOutcome.Result(List.of(), kwargs);
  }

  /**
   * Returns the result in a response, or null. It omits the fields that describe the connection to
   * the tool's server.
   *
   * @param takesAnyValue whether the agent's version allows structured content that is not an
   *     object
   */
  public static @Nullable Map<String, ?> unwrap(CallOutcome outcome, boolean takesAnyValue) {
    if (!(outcome.kwargs().get(Told.MCP_RESULT) instanceof Map<?, ?> original)) {
      return null;
    }
    Map<String, @Nullable Object> result = Untyped.dict(original);
    result.keySet().retainAll(FIELDS);
    result.putIfAbsent("content", List.of());
    if (!takesAnyValue && !(result.get("structuredContent") instanceof Map)) {
      Object value = result.remove("structuredContent");
      if (value != null) {
        result.replace(
            "content", List.of(), List.of(Map.of("type", "text", "text", Json.write(value))));
      }
    }
    Map<String, @Nullable Object> meta = Untyped.dict(original.get("_meta"));
    meta.keySet().removeIf(key -> key.startsWith("io.modelcontextprotocol/"));
    if (!meta.isEmpty()) {
      result.put("_meta", meta);
    }
    return result;
  }
}
