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
 * What a server is asked.
 *
 * @param headers that repeat arguments
 * @param progress takes the parameters of notifications of progress; null for nobody
 * @param limit of all that it takes to get the result
 * @param begun is given what ends the request when nobody wants the answer any more
 * @param memory for the answer
 * @param trace its place in a trace, or null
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

  /** What messages may take that no caller waits for. */
  private static final long NEWS_MAX = Runtime.getRuntime().maxMemory() / 8;

  /** Asks for the node itself. */
  Question(String method, Map<String, ?> params, Duration timeout) {
    this(method, params, Map.of(), null, TimeLimit.of(timeout), _ -> {}, news(), null);
  }

  /** Returns memory for a message that no caller waits for. */
  static LongConsumer news() {
    return new ValueBound(NEWS_MAX);
  }

  /** Returns the same question with one parameter more; without it for null. */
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
