package io.starling.cli.events;

import io.starling.cli.AdminOptions;
import io.starling.cli.ExitCode;
import io.starling.cli.Table;
import io.starling.cli.Terminal;
import io.starling.documents.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling history read}. */
@Command(name = "read", description = "Prints the stored events of a durable topic, oldest first.")
final class HistoryReadCommand implements Callable<Integer> {

  private final Terminal terminal;

  @Parameters(index = "0", paramLabel = "REALM")
  private String realm = "";

  @Parameters(index = "1", paramLabel = "TOPIC", description = "A topic or pattern.")
  private String topic = "";

  @Option(
      names = "--match",
      paramLabel = "exact|prefix|wildcard",
      description = "The match policy for topics. Default: exact.")
  private @Nullable String match;

  @Option(
      names = "--after",
      paramLabel = "START",
      description = "Starts after a position, publication id or time, or 'now'. Default: earliest.")
  private @Nullable String after;

  @Option(names = "--last", paramLabel = "N", description = "Starts with the last N events.")
  private @Nullable Long last;

  @Option(names = "--follow", description = "Also prints new events, until you stop it.")
  private boolean follow;

  @Mixin private AdminOptions admin;

  HistoryReadCommand(Terminal terminal) {
    this.terminal = terminal;
    this.admin = new AdminOptions(terminal);
  }

  @Override
  public Integer call() {
    try (AdminOptions.Session session = admin.session()) {
      Map<?, ?> page = print(session, AdminOptions.given("after", after, "last", last));
      while ((follow || Boolean.TRUE.equals(page.get("more"))) && !terminal.isUnread()) {
        page = print(session, AdminOptions.given("after", page.get("position"), "wait", follow));
      }
    }
    return ExitCode.DONE;
  }

  /** Prints one page, and returns it. */
  private Map<?, ?> print(AdminOptions.Session session, Map<String, Object> start) {
    Map<String, Object> keywords = new LinkedHashMap<>(start);
    keywords.putAll(AdminOptions.given("match", match));
    Map<?, ?> page =
        (Map<?, ?>)
            Objects.requireNonNull(session.call("history.read", List.of(realm, topic), keywords));
    if (page.get("missed") instanceof Number missed && missed.longValue() > 0) {
      terminal.complain("starling: warning: " + missed + " events expired before they were read");
    }
    for (Object event : (List<?>) Objects.requireNonNull(page.get("events"))) {
      terminal.print(admin.isJson() ? Json.write(event) : line((Map<?, ?>) event));
    }
    return page;
  }

  private static String line(Map<?, ?> event) {
    String payload = Json.write(event.get("args"));
    if (event.get("omitted") instanceof String reason) {
      payload = "(" + reason + ")";
    } else if (event.get("kwargs") instanceof Map<?, ?> kwargs && !kwargs.isEmpty()) {
      payload += " " + Json.write(kwargs);
    }
    return event.get("time")
        + "  "
        + event.get("publication")
        + "  "
        + Table.text(event.get("topic"))
        + "  "
        + payload;
  }
}
