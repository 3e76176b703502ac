package io.starling.cli.events;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandHelp;
import io.starling.cli.PageOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling history}. */
@Command(
    name = "history",
    description = "Manages event histories, and reads or erases their events.",
    subcommands = HistoryReadCommand.class)
public final class HistoryCommand {
  private static final String[] COLUMNS = {
    "uri",
    "match",
    "events",
    "size",
    "time",
    "stored_events",
    "stored_bytes",
    "oldest_at",
    "latest_at"
  };

  /** The arguments that identify a history. */
  static final class Said {
    @Parameters(index = "0", paramLabel = "REALM")
    private String realm = "";

    @Parameters(index = "1", paramLabel = "URI", description = "A topic or pattern.")
    private String uri = "";

    @Option(
        names = "--match",
        paramLabel = "exact|prefix|wildcard",
        defaultValue = "exact",
        description = "The match policy for topics. Default: exact.")
    private String match = "";

    List<Object> name() {
      return List.of(realm, uri, match);
    }
  }

  @Command(
      name = "set",
      description =
          "Creates or changes the history of a topic or pattern. Omitted options"
              + " keep their values. The defaults apply to a new history.",
      footer = CommandHelp.EXAMPLE + "starling history set shop shop.sold --durable --time 30d")
  int set(
      @Mixin AdminOptions admin,
      @Mixin Said history,
      @Option(
              names = "--events",
              paramLabel = "NUMBER",
              description = "Maximum number of events. Default: 10000, or no limit if durable.")
          @Nullable Integer events,
      @Option(
              names = "--size",
              paramLabel = "SIZE",
              description =
                  "Memory or disk space for the events, such as 64MiB. Default: 16MiB, or 1GiB"
                      + " if durable.")
          @Nullable String size,
      @Option(
              names = "--time",
              paramLabel = "TIME",
              description =
                  "How long to keep each event, such as 12h or 7d, or 'off' for no limit."
                      + " Default: off, or 7d if durable. The default spares the events that a"
                      + " consumer or bridge still needs.")
          @Nullable String time,
      @Option(
              names = "--durable",
              negatable = true,
              description =
                  "Stores the events on disk, so that they survive a restart. Default: in"
                      + " memory.")
          @Nullable Boolean durable,
      @Option(
              names = "--copies",
              paramLabel = "NUMBER",
              description = "Number of nodes that store each durable event. Default: 2.")
          @Nullable Integer copies,
      @Option(
              names = "--copies-missing",
              paramLabel = "accept|refuse",
              description =
                  "Whether to accept publications while too few nodes are available to store the"
                      + " number of copies set by --copies. Default: accept.")
          @Nullable String copiesMissing,
      @Option(
              names = "--full",
              paramLabel = "drop_oldest|refuse",
              description =
                  "What to do when the history is full of events that consumers have not"
                      + " processed. Default: drop_oldest.")
          @Nullable String full,
      @Option(
              names = "--zone-replication",
              paramLabel = "sync|strict|async",
              description =
                  "When an acknowledgement waits for a replica in another zone. sync: whenever such"
                      + " a replica is reachable. strict: always. async: only if the node's own"
                      + " zone has too few nodes. Default: sync.")
          @Nullable String zoneReplication,
      @Option(
              names = "--force",
              description =
                  "Allows --no-durable if the history has events, and a limit that evicts unread"
                      + " ones.")
          boolean force) {
    return admin.run(
        "history.set",
        List.of(
            history.realm,
            AdminOptions.given(
                "uri", history.uri,
                "match", history.match,
                "events", events,
                "size", size,
                "time", time,
                "durable", durable,
                "copies", copies,
                "copies_missing", copiesMissing,
                "full", full,
                "zone_replication", zoneReplication)),
        AdminOptions.given("force", force ? true : null));
  }

  @Command(
      name = "list",
      description = "Lists a realm's histories, with their cluster-wide totals.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = "REALM") String realm) {
    return admin.list("history.list", List.of(realm), page.kwargs(), null, COLUMNS);
  }

  @Command(name = "get", description = "Shows a history, with its cluster-wide totals.")
  int get(@Mixin AdminOptions admin, @Mixin Said history) {
    return admin.run("history.get", history.name());
  }

  @Command(name = "delete", description = "Deletes a history with its events.")
  int delete(
      @Mixin AdminOptions admin,
      @Mixin Said history,
      @Option(names = "--force", description = "Deletes it even if it has events.") boolean force) {
    return admin.run(
        "history.delete", history.name(), AdminOptions.given("force", force ? true : null));
  }

  @Command(
      name = "clear",
      description = "Deletes a history's events on all nodes, and prints their number.")
  int clear(
      @Mixin AdminOptions admin,
      @Mixin Said history,
      @Option(
              names = "--force",
              description = "Clears it even if consumers or bridges lose unread events.")
          boolean force) {
    return admin.run(
        "history.clear", history.name(), AdminOptions.given("force", force ? true : null));
  }

  @Command(
      name = "erase",
      description = "Permanently erases one publication or one topic's events from all nodes.")
  int erase(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM") String realm,
      @Option(names = "--publication", paramLabel = "ID", description = "Erases this publication.")
          @Nullable Long publication,
      @Option(
              names = "--topic",
              paramLabel = "TOPIC",
              description = "Erases all events that were published to this topic until now.")
          @Nullable String topic) {
    return admin.run(
        "history.erase",
        List.of(realm),
        AdminOptions.given("publication", publication, "topic", topic),
        "node",
        "status",
        "events");
  }
}
