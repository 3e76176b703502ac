package io.starling.cli.operations;

import io.starling.cli.AdminOptions;
import io.starling.cli.ExitCode;
import io.starling.cli.Table;
import io.starling.cli.Terminal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling cluster}. */
@Command(name = "cluster", description = "Shows a node's cluster, and removes nodes from it.")
public final class ClusterCommand {
  private static final List<String> HEADING =
      List.of("NODE", "STATE", "ADDRESS", "VERSION", "UP", "SESSIONS", "LINK", "BEHIND", "CLOCK");
  private static final String NOTHING = "-";
  private static final String UP = "up";

  private final Terminal terminal;

  ClusterCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(
      name = "status",
      description =
          "Shows the cluster's nodes and problems, as seen by the node marked with" + " a star.")
  int status(@Mixin AdminOptions admin) {
    try (AdminOptions.Session session = admin.session()) {
      Object status = session.call("cluster.status", List.of(), Map.of());
      if (admin.isJson() || !(status instanceof Map<?, ?> known)) {
        admin.print(status);
      } else {
        lines(known, Instant.now(), terminal.width()).forEach(terminal::print);
      }
    }
    return ExitCode.DONE;
  }

  @Command(name = "members", description = "Lists the cluster's members, including stopped ones.")
  int members(@Mixin AdminOptions admin) {
    try (AdminOptions.Session session = admin.session()) {
      Object members = session.call("cluster.members", List.of(), Map.of());
      if (admin.isJson() || !(members instanceof List<?> known)) {
        admin.print(members);
      } else if (known.isEmpty()) {
        terminal.print("this node is not in a cluster");
      } else {
        Table.aligned(rows(known, Instant.now()), terminal.width()).forEach(terminal::print);
        if (known.stream().anyMatch(member -> isReplaced((Map<?, ?>) member))) {
          terminal.print(
              "A replaced member is a node's earlier disk. To remove it, run 'starling cluster"
                  + " forget ID'.");
        }
      }
    }
    return ExitCode.DONE;
  }

  @Command(
      name = "safe-to-stop",
      description =
          "Checks that other nodes hold all of a node's data. If they do not, it names the data"
              + " at risk and exits with code 1.")
  int safeToStop(
      @Mixin AdminOptions admin,
      @Option(
              names = "--wait",
              description = "Waits until it is safe, or until --timeout expires if that is given.")
          boolean waits,
      @Parameters(
              paramLabel = "NODE",
              arity = "0..1",
              description = "The node's name. Default: the node that you contact.")
          @Nullable String node)
      throws InterruptedException {
    try (AdminOptions.Session session = admin.session()) {
      return new SafeToStop(terminal, admin, session, node).check(waits);
    }
  }

  @Command(
      name = "forget",
      description =
          "Removes a permanently lost node from the cluster, unless it may hold the only replica of"
              + " some data. If its disk returns, node.rejoin brings its data back.")
  int forget(
      @Mixin AdminOptions admin,
      @Option(
              names = "--force",
              description = "Removes the node even if data is lost, and counts the loss.")
          boolean force,
      @Parameters(paramLabel = "NODE", description = "The node's name or id.") String node) {
    return admin.run("cluster.forget", List.of(node), force ? Map.of("force", true) : Map.of());
  }

  @Command(
      name = "leave",
      description =
          "Moves a node's data to other nodes, removes the node from the cluster and stops it. The"
              + " node can rejoin only with an empty data directory.")
  int leave(
      @Mixin AdminOptions admin,
      @Option(
              names = "--force",
              description = "Removes the node even if data is lost, and counts the loss.")
          boolean force,
      @Parameters(
              paramLabel = "NODE",
              arity = "0..1",
              description = "The node's name or id. Default: the node that you contact.")
          @Nullable String node) {
    try (AdminOptions.Session session = admin.session()) {
      if (!admin.isJson()) {
        session.showsSteps();
        session.logs();
      }
      admin.print(
          session.call(
              "cluster.leave",
              List.of(),
              AdminOptions.given("node", node, "force", force ? true : null)));
    }
    return ExitCode.DONE;
  }

  private static boolean isReplaced(Map<?, ?> member) {
    return Boolean.TRUE.equals(member.get("replaced"));
  }

  private static List<List<String>> rows(List<?> members, Instant now) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("MEMBER", "STATE", "ADDRESS", "STARTED", "NOT LINKED TO", "ID"));
    for (Object item : members) {
      Map<?, ?> member = (Map<?, ?>) item;
      List<?> missing = member.get("not_linked_to") instanceof List<?> names ? names : List.of();
      rows.add(
          List.of(
              member.get("name") + (Boolean.TRUE.equals(member.get("self")) ? " *" : ""),
              isReplaced(member) ? "replaced" : String.valueOf(member.get("state")),
              text(member.get("address")),
              member.get("started_at") instanceof Long since
                  ? Ages.since(since, now) + " ago"
                  : NOTHING,
              missing.isEmpty()
                  ? NOTHING
                  : String.join(", ", missing.stream().map(String::valueOf).toList()),
              String.valueOf(member.get("id"))));
    }
    return rows;
  }

  /** Formats the status for display. */
  public static List<String> lines(Map<?, ?> status, Instant now, int width) {
    List<String> lines = new ArrayList<>();
    List<?> nodes = (List<?>) status.get("nodes");
    if (nodes != null && !nodes.isEmpty()) {
      List<List<String>> cells = new ArrayList<>(List.of(HEADING));
      List<String> refusals = new ArrayList<>();
      int up = 0;
      for (Object item : nodes) {
        Map<?, ?> node = (Map<?, ?>) item;
        cells.add(cells(node, now));
        up += UP.equals(node.get("state")) ? 1 : 0;
        if (node.get("refused") != null) {
          refusals.add(String.valueOf(node.get("refused")));
        }
      }
      lines.add(
          String.format(
              Locale.ROOT,
              "cluster %s: %d %s, %d up",
              status.get("cluster"),
              nodes.size(),
              nodes.size() == 1 ? "node" : "nodes",
              up));
      lines.addAll(Table.aligned(cells, width));
      lines.addAll(zones(nodes));
      lines.addAll(refusals);
    }
    if (status.get("warnings") instanceof List<?> warnings) {
      warnings.forEach(warning -> lines.add(String.valueOf(warning)));
    }
    return lines;
  }

  private static List<String> cells(Map<?, ?> node, Instant now) {
    return List.of(
        node.get("name") + (Boolean.TRUE.equals(node.get("self")) ? " *" : ""),
        String.valueOf(node.get("state")),
        text(node.get("address")),
        text(node.get("version")),
        node.get("started_at") instanceof Long since ? Ages.since(since, now) : NOTHING,
        node.get("sessions") instanceof Long count
            ? String.format(Locale.ROOT, "%,d", count)
            : NOTHING,
        link(node, now),
        node.get("behind") instanceof Long changes
            ? String.format(Locale.ROOT, "%,d", changes)
            : NOTHING,
        node.get("clock_ahead_ms") instanceof Long ahead
            ? String.format(Locale.ROOT, "%+d ms", ahead)
            : NOTHING);
  }

  /** Returns a line with the nodes of each zone. */
  private static List<String> zones(List<?> nodes) {
    Map<String, StringJoiner> zones = new TreeMap<>();
    for (Object item : nodes) {
      if (item instanceof Map<?, ?> node && node.get("zone") instanceof String zone) {
        zones
            .computeIfAbsent(zone, _ -> new StringJoiner(", ", "zone " + zone + ": ", ""))
            .add(text(node.get("name")));
      }
    }
    return zones.values().stream().map(StringJoiner::toString).toList();
  }

  private static String text(@Nullable Object value) {
    return value == null ? NOTHING : value.toString();
  }

  /** Returns the link's round-trip time, or how long ago the node was last heard. */
  private static String link(Map<?, ?> node, Instant now) {
    if (UP.equals(node.get("state"))) {
      return node.get("round_trip_us") instanceof Long micros
          ? String.format(Locale.ROOT, "%.1f ms", micros / 1e3)
          : NOTHING;
    }
    return node.get("heard_at") instanceof Long heard ? Ages.since(heard, now) + " ago" : NOTHING;
  }
}
