package io.starling.agents;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts what agents ask for, by method and never by what they write.
 *
 * <p>Threads: safe for all.
 */
public final class AgentTraffic {

  /** What is none of the others. */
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

  /** Returns a method that agents are served, or {@link #OTHER}. */
  static String known(String method) {
    return METHODS.contains(method) ? method : OTHER;
  }

  private static void count(Map<String, LongAdder> counters, String method) {
    counters.computeIfAbsent(known(method), name -> new LongAdder()).increment();
  }

  /** Returns the requests so far, by method. */
  public Map<String, Long> requests() {
    return sums(requests);
  }

  /** Returns the requests that were answered with an error of the protocol so far, by method. */
  public Map<String, Long> errors() {
    return sums(errors);
  }

  /** Returns how often a limit of agents was reached so far, by its name. */
  public Map<String, Long> limits() {
    return sums(limits);
  }

  private static Map<String, Long> sums(Map<String, LongAdder> counters) {
    Map<String, Long> sums = new TreeMap<>();
    counters.forEach((method, number) -> sums.put(method, number.sum()));
    return sums;
  }
}
