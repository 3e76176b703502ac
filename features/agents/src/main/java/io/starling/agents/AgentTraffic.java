package io.starling.agents;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts agents' requests by known method, so that client input never becomes a metric label.
 *
 * <p>Threads: safe for all.
 */
public final class AgentTraffic {

  /** The label for all other methods. */
  public static final String OTHER = "other";

  private static final Set<String> METHODS =
      Set.of(
          "server/discover",
          "subscriptions/listen",
          "initialize",
          "tools/list",
          "tools/call",
          "tasks/get",
          "tasks/update",
          "tasks/cancel",
          "prompts/list",
          "prompts/get",
          "resources/list",
          "resources/templates/list",
          "resources/read",
          "completion/complete");

  private final Map<String, LongAdder> requests = new ConcurrentHashMap<>();
  private final Map<String, LongAdder> errors = new ConcurrentHashMap<>();
  private final Map<String, LongAdder> limits = new ConcurrentHashMap<>();

  AgentTraffic() {}

  void asked(String method) {
    count(requests, method);
  }

  void failed(String method) {
    count(errors, method);
  }

  void reached(String limit) {
    limits.computeIfAbsent(limit, name -> new LongAdder()).increment();
  }

  /** Returns the method if it has its own label, otherwise {@link #OTHER}. */
  static String known(String method) {
    return METHODS.contains(method) ? method : OTHER;
  }

  private static void count(Map<String, LongAdder> counters, String method) {
    counters.computeIfAbsent(known(method), name -> new LongAdder()).increment();
  }

  public Map<String, Long> requests() {
    return sums(requests);
  }

  /** Returns the counts of JSON-RPC error responses by method. */
  public Map<String, Long> errors() {
    return sums(errors);
  }

  /** Returns how often each limit was reached, by its name. */
  public Map<String, Long> limits() {
    return sums(limits);
  }

  private static Map<String, Long> sums(Map<String, LongAdder> counters) {
    Map<String, Long> sums = new TreeMap<>();
    counters.forEach((method, number) -> sums.put(method, number.sum()));
    return sums;
  }
}
