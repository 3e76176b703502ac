package io.starling.cli.operations;

import io.starling.cli.AdminOptions;
import io.starling.cli.ExitCode;
import io.starling.cli.Table;
import io.starling.cli.Terminal;
import io.starling.cli.tasks.TaskId;
import io.starling.documents.json.Json;
import io.starling.settings.VisibleText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling why}. */
@Command(name = "why", description = "Explains why messages do not arrive, and why logins fail.")
public final class WhyCommand {

  private final Terminal terminal;

  WhyCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(
      name = "dropped",
      description =
          "Lists recently lost or refused messages on all nodes, newest first, with each"
              + " one's cause and remedy.")
  int dropped(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM", arity = "0..1") @Nullable String realm) {
    return list(admin, "why.dropped", realm, this::printLoss, "no message was lost or refused");
  }

  private void printLoss(Map<?, ?> loss) {
    terminal.print(Passages.line(loss) + ", " + times(loss));
    terminal.print("    " + VisibleText.line(String.valueOf(loss.get("remedy"))));
  }

  @Command(
      name = "login",
      description =
          "Lists recently refused logins on all nodes, newest first, with the exact"
              + " reason, which clients never see.")
  int login(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM", arity = "0..1") @Nullable String realm) {
    return list(admin, "why.login", realm, this::printLogin, "no login was refused");
  }

  private void printLogin(Map<?, ?> login) {
    terminal.print(Passages.refusedLogin(login) + ", " + times(login));
  }

  /** Prints the nodes' recent entries for one realm, or for all. */
  private int list(
      AdminOptions admin,
      String procedure,
      @Nullable String realm,
      Consumer<Map<?, ?>> print,
      String ifEmpty) {
    try (AdminOptions.Session session = admin.session()) {
      Object answer = session.call(procedure, Stream.ofNullable(realm).toList(), Map.of());
      if (admin.isJson() || !(answer instanceof List<?> entries)) {
        admin.print(answer);
      } else if (entries.isEmpty()) {
        terminal.print(ifEmpty);
      } else {
        entries.forEach(entry -> print.accept((Map<?, ?>) entry));
      }
    }
    return ExitCode.DONE;
  }

  private static String times(Map<?, ?> entry) {
    String number = Table.text(entry.get("number"));
    return number.equals("1") ? "once" : number + " times";
  }

  @Command(
      name = "event",
      description =
          "Checks rule by rule whether an event would reach a subscriber, and suggests a"
              + " fix if it would not. Sends nothing.")
  int event(
      @Mixin AdminOptions admin,
      @Mixin RealmOption in,
      @Option(
              names = "--from",
              required = true,
              paramLabel = "USER",
              description = "The publisher: a user, or 'anonymous'.")
          String publisher,
      @Option(
              names = "--to",
              required = true,
              paramLabel = "USER|SESSION",
              description =
                  "The subscriber: a user, a session id, an MQTT client id, or a consumer.")
          String subscriber,
      @Option(
              names = "--options",
              paramLabel = "JSON",
              description =
                  "Also checks the receiver lists in these PUBLISH options, such as"
                      + " {\"eligible_authid\": [\"bob\"]}.")
          @Nullable String options,
      @Mixin GroupOption groups,
      @Parameters(paramLabel = "TOPIC", description = "The topic of the event.") String topic) {
    Map<String, Object> keywords = new HashMap<>(groups.keywords());
    if (options != null) {
      keywords.put("options", Json.readArgument(options));
    }
    return explain(admin, "why.event", in.before(topic, publisher, subscriber), keywords);
  }

  @Command(
      name = "call",
      description =
          "Checks rule by rule which callee would receive a call, or why the call would"
              + " fail and how to fix it. Sends nothing.")
  int call(
      @Mixin AdminOptions admin,
      @Mixin RealmOption in,
      @Option(
              names = "--as",
              required = true,
              paramLabel = "USER",
              description = "The caller: a user, or 'anonymous'.")
          String caller,
      @Mixin GroupOption groups,
      @Parameters(paramLabel = "PROCEDURE", description = "The procedure that is called.")
          String procedure) {
    return explain(admin, "why.call", in.before(procedure, caller), groups.keywords());
  }

  @Command(name = "task", description = "Explains why a task is waiting, and suggests a fix.")
  int task(@Mixin AdminOptions admin, @Mixin TaskId id) {
    try (AdminOptions.Session session = admin.session()) {
      Object answer = session.call("realm.task.get", id.args(), Map.of());
      if (admin.isJson() || !(answer instanceof Map<?, ?> task)) {
        admin.print(answer);
        return ExitCode.DONE;
      }
      terminal.print(
          "the task of "
              + Table.text(task.get("procedure"))
              + " by "
              + Table.text(task.get("owner"))
              + " "
              + verdict(task));
      if (task.get("waiting") instanceof Map<?, ?> waiting) {
        terminal.print("  " + waiting.get("reason") + ": " + Table.text(waiting.get("message")));
      }
      if (task.get("last_error") instanceof Map<?, ?> error) {
        terminal.print("  the last attempt failed with " + Table.text(error.get("uri")));
      }
      if (task.containsKey("last_error") || "failed".equals(task.get("state"))) {
        terminal.print("  'starling task inspect' shows the error's message");
      }
      return ExitCode.DONE;
    }
  }

  private static String verdict(Map<?, ?> task) {
    Object error = task.get("error") instanceof Map<?, ?> fields ? fields.get("uri") : null;
    return switch (String.valueOf(task.get("state"))) {
      case "waiting" -> "is waiting" + (task.containsKey("due") ? " until " + task.get("due") : "");
      case "running" -> "is running, in attempt " + task.get("attempt");
      case "failed" -> "has failed with " + Table.text(error);
      case "canceled" -> "was canceled";
      default -> "has completed";
    };
  }

  /** The groups of a sender that is not a stored user. */
  static final class GroupOption {
    @Option(
        names = "--group",
        paramLabel = "NAME",
        description =
            "A group that the sender's token or dynamic authenticator assigns. Can be repeated."
                + " Default: the groups of the sender's open sessions.")
    private @Nullable List<String> groups;

    Map<String, Object> keywords() {
      return groups == null ? Map.of() : Map.of("groups", groups);
    }
  }

  /** The realm of the simulated message. */
  static final class RealmOption {
    @Option(
        names = "--realm",
        paramLabel = "URI",
        description = "The message's realm. Default: the realm that you log in to.")
    private @Nullable String realm;

    List<String> before(String... arguments) {
      return Stream.concat(Stream.ofNullable(realm), Stream.of(arguments)).toList();
    }
  }

  /** Prints the verdict, and each rule with what to do about it. */
  private int explain(
      AdminOptions admin, String procedure, List<String> arguments, Map<String, ?> keywords) {
    try (AdminOptions.Session session = admin.session()) {
      Object answer = session.call(procedure, arguments, keywords);
      if (admin.isJson() || !(answer instanceof Map<?, ?> why)) {
        admin.print(answer);
        return ExitCode.DONE;
      }
      terminal.print(Table.text(why.get("verdict")));
      List<List<String>> cells = new ArrayList<>();
      for (Object each : (List<?>) Objects.requireNonNull(why.get("rules"))) {
        Map<?, ?> rule = (Map<?, ?>) each;
        boolean holds = Boolean.TRUE.equals(rule.get("holds"));
        cells.add(
            List.of(
                holds ? "  ok" : rule.get("holds") == null ? "  ?" : "  no",
                Table.text(rule.get("rule")),
                Table.text(rule.get("text"))));
        if (!holds) {
          cells.add(List.of("", "", "-> " + Table.text(rule.get("remedy"))));
        }
      }
      Table.aligned(cells, terminal.width()).forEach(terminal::print);
      return Boolean.TRUE.equals(why.get("arrives")) ? ExitCode.DONE : ExitCode.FAILED;
    }
  }
}
