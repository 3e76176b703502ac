package io.starling.cli.operations;

import static java.util.stream.Collectors.joining;

import io.starling.cli.AdminOptions;
import io.starling.cli.ExitCode;
import io.starling.cli.Table;
import io.starling.cli.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code starling status}. */
@Command(
    name = "status",
    description =
        "Shows a running node's status. It includes the node's version, listeners,"
            + " sessions, message rates, and memory, and the problems of all nodes. Rates are"
            + " measured over one second.")
public final class StatusCommand implements Callable<Integer> {
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final String STATUS = "node.status";

  /** The node's counters, and their labels in the table. */
  private static final Map<String, String> COUNTED = new LinkedHashMap<>();

  static {
    COUNTED.put("messages_received", "received");
    COUNTED.put("messages_sent", "sent");
    COUNTED.put("calls", "calls");
    COUNTED.put("publications", "published");
    COUNTED.put("events", "events");
  }

  private final Terminal terminal;

  @Mixin private AdminOptions admin;

  StatusCommand(Terminal terminal) {
    this.terminal = terminal;
    this.admin = new AdminOptions(terminal);
  }

  @Override
  public Integer call() throws InterruptedException {
    try (AdminOptions.Session session = admin.session()) {
      Object first = session.call(STATUS, List.of(), Map.of());
      if (admin.isJson() || !(first instanceof Map<?, ?> before)) {
        admin.print(first);
        return ExitCode.DONE;
      }
      Thread.sleep(LOOK);
      if (session.call(STATUS, List.of(), Map.of()) instanceof Map<?, ?> after) {
        lines(before, after).forEach(terminal::print);
      }
    }
    return ExitCode.DONE;
  }

  /** Formats the status, with rates computed from two samples. */
  static List<String> lines(Map<?, ?> before, Map<?, ?> after) {
    long now = number(after, "time_ms");
    List<String> lines = new ArrayList<>();
    lines.add(
        "node "
            + after.get("node")
            + ": "
            + after.get("state")
            + ", version "
            + after.get("version")
            + ", up "
            + Ages.since(number(after, "started_at"), Instant.ofEpochMilli(now)));
    List<List<String>> cells = new ArrayList<>();
    if (after.get("listeners") instanceof Map<?, ?> listeners) {
      listeners.forEach(
          (name, urls) ->
              ((List<?>) urls)
                  .forEach(url -> cells.add(List.of(String.valueOf(name), String.valueOf(url)))));
    }
    cells.add(List.of("realms", count(number(after, "realms"))));
    cells.add(List.of("sessions", count(number(after, "sessions"))));
    cells.add(List.of("connections", count(number(after, "connections"))));
    double seconds = Math.max(1, now - number(before, "time_ms")) / 1e3;
    COUNTED.forEach(
        (key, name) ->
            cells.add(
                List.of(
                    name,
                    count(Math.round((number(after, key) - number(before, key)) / seconds))
                        + "/s")));
    cells.add(
        List.of(
            "heap",
            mebibytes(after, "heap_used_bytes")
                + " of "
                + mebibytes(after, "heap_max_bytes")
                + " MiB"));
    if (after.get("memory_budget") instanceof Map<?, ?> budget) {
      addBudget(budget, cells);
    }
    addCluster(after, cells);
    lines.addAll(Table.aligned(cells));
    if (after.get("warnings") instanceof List<?> warnings) {
      List<?> critical = after.get("critical") instanceof List<?> alarms ? alarms : List.of();
      Map<?, ?> summaries = after.get("summaries") instanceof Map<?, ?> byText ? byText : Map.of();
      for (Object text : warnings) {
        String severity = critical.contains(text) ? "critical: " : "warning: ";
        lines.add(severity + AlarmTable.describe(summaries.get(text), text));
      }
    }
    return lines;
  }

  /** Adds the rows that cover all nodes. */
  private static void addCluster(Map<?, ?> status, List<List<String>> cells) {
    if (status.get("nodes") instanceof List<?> nodes && nodes.size() > 1) {
      cells.add(List.of("nodes", nodes.stream().map(String::valueOf).collect(joining(", "))));
    }
    if (status.get("features") instanceof Map<?, ?> features) {
      features.forEach((kind, states) -> cells.add(List.of("" + kind, states((Map<?, ?>) states))));
    }
    if (status.get("lost") instanceof List<?> lost) {
      lost.forEach(total -> cells.add(List.of("lost", loss((Map<?, ?>) total))));
    }
  }

  private static String states(Map<?, ?> states) {
    return states.keySet().stream()
        .map(state -> count(number(states, "" + state)) + " " + state)
        .collect(joining(", "));
  }

  private static String loss(Map<?, ?> total) {
    return count(number(total, "messages"))
        + " by "
        + total.get("subject")
        + " in "
        + total.get("realm")
        + ": "
        + total.get("cause");
  }

  private static void addBudget(Map<?, ?> budget, List<List<String>> cells) {
    cells.add(
        List.of(
            "budget",
            mebibytes(budget, "used_bytes") + " of " + mebibytes(budget, "size_bytes") + " MiB"));
    if (budget.get("holders") instanceof List<?> holders) {
      holders.forEach(holder -> cells.add(List.of("", holding((Map<?, ?>) holder))));
    }
  }

  private static String holding(Map<?, ?> holder) {
    long waiting = number(holder, "waiting");
    return count(Math.ceilDiv(number(holder, "bytes"), 1 << 10))
        + " KiB for "
        + holder.get("holder")
        + ("".equals(holder.get("realm")) ? "" : " in " + holder.get("realm"))
        + (waiting == 0 ? "" : ", " + count(waiting) + " waiting");
  }

  private static long number(Map<?, ?> status, String key) {
    return status.get(key) instanceof Number value ? value.longValue() : 0;
  }

  private static String count(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  private static String mebibytes(Map<?, ?> status, String key) {
    return count(number(status, key) >> 20);
  }
}
