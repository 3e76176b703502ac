package io.starling.agents.remote;

import io.starling.wamp.message.TraceContext;
import io.starling.wamp.serializer.ValueBound;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A request to an MCP server.
 *
 * @param headers the headers that repeat arguments
 * @param progress receives the parameters of progress notifications; null for no progress
 * @param limit the deadline for the result, including retries
 * @param begun receives the action that cancels the request
 * @param memory is charged for the response
 * @param trace the trace context, or null
 */
record Question(
    String method,
    Map<String, ?> params,
    Map<String, String> headers,
    @Nullable Consumer<Map<String, @Nullable Object>> progress,
    TimeLimit limit,
    Consumer<Runnable> begun,
    LongConsumer memory,
    @Nullable TraceContext trace) {

  /** The memory limit for a message that belongs to no call. */
  private static final long NEWS_MAX = Runtime.getRuntime().maxMemory() / 8;

  /** Creates a request of the node itself, which has no caller. */
  Question(String method, Map<String, ?> params, Duration timeout) {
    this(method, params, Map.of(), null, TimeLimit.of(timeout), _ -> {}, news(), null);
  }

  /** Returns a memory budget for a message that belongs to no call. */
  static LongConsumer news() {
    return new ValueBound(NEWS_MAX);
  }

  /** Returns a copy with a parameter set, or removed if the value is null. */
  Question with(String param, @Nullable Object value) {
    Map<String, Object> more = new LinkedHashMap<>(params);
    if (value == null) {
      more.remove(param);
    } else {
      more.put(param, value);
    }
    return new Question(method, more, headers, progress, limit, begun, memory, trace);
  }
}
