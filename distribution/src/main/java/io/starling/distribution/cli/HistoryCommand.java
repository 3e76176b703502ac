package io.starling.distribution.cli;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling history}. */
@Command(
    name = "history",
    description = "Lists, sets, deletes and clears histories: which events a realm stores.")
final class HistoryCommand {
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

  /** A history. */
  static final class Said {
    @Parameters(index = "0", paramLabel = "REALM")
    private String realm = "";

    @Parameters(index = "1", paramLabel = "URI", description = "A topic or pattern.")
    private String uri = "";

    @Option(
        names = "--match",
        paramLabel = "exact|prefix|wildcard",
        defaultValue = "exact",
        description = "How topics match; default exact.")
    private String match = "";

    List<Object> name() {
      return List.of(realm, uri, match);
    }
  }

  @Command(
      name = "set",
      description =
          "Stores the events of a topic or pattern, or changes how many: options that you leave out"
              + " stay as they are.")
  int set(
      @Mixin AdminOptions admin,
      @Mixin Said history,
      @Option(names = "--events", paramLabel = "NUMBER", description = "Most events.")
          @Nullable Integer events,
      @Option(
              names = "--size",
              paramLabel = "SIZE",
              description = "Memory for the events, or room on disk, such as 64MiB.")
          @Nullable String size,
      @Option(
              names = "--time",
              paramLabel = "TIME",
              description = "How long an event is stored, such as 12h or 7d; off for no limit.")
          @Nullable String time,
      @Option(
              names = "--durable",
              negatable = true,
              description = "Whether the events are on disk, and outlive the node.")
          @Nullable Boolean durable,
      @Option(
              names = "--copies",
              paramLabel = "NUMBER",
              description = "On how many nodes each durable event is.")
          @Nullable Integer copies,
      @Option(
              names = "--copies-missing",
              paramLabel = "accept|refuse",
              description = "Whether publications are accepted while fewer nodes can have them.")
          @Nullable String copiesMissing,
      @Option(
              names = "--full",
              paramLabel = "drop_oldest|refuse",
              description = "What gives way at a bound while consumers have yet to do the events.")
          @Nullable String full) {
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
                "full", full)));
  }

  @Command(
      name = "list",
      description = "Lists the histories of a realm, and what all nodes have stored.")
  int list(@Mixin AdminOptions admin, @Parameters(paramLabel = "REALM") String realm) {
    return admin.list("history.list", List.of(realm), Map.of(), null, COLUMNS);
  }

  @Command(name = "get", description = "Shows a history, and what all nodes have stored.")
  int get(@Mixin AdminOptions admin, @Mixin Said history) {
    return admin.run("history.get", history.name());
  }

  @Command(name = "delete", description = "Deletes a history with its events.")
  int delete(@Mixin AdminOptions admin, @Mixin Said history) {
    return admin.run("history.delete", history.name());
  }

  @Command(
      name = "clear",
      description = "Forgets the events of a history, on all nodes; prints how many there were.")
  int clear(@Mixin AdminOptions admin, @Mixin Said history) {
    return admin.run("history.clear", history.name());
  }
}
