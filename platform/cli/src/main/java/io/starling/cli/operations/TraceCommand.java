package io.starling.cli.operations;

import io.starling.cli.AdminOptions;
import io.starling.cli.ExitCode;
import io.starling.cli.GeneratedId;
import io.starling.cli.Terminal;
import io.starling.documents.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling trace}. */
@Command(
    name = "trace",
    description =
        "Shows live messages on all nodes. Includes who received each one, who did not, and"
            + " why.")
public final class TraceCommand implements Callable<Integer> {

  private final Terminal terminal;

  @Mixin private AdminOptions admin;

  @Option(
      names = "--realm",
      paramLabel = "REALM",
      description = "Shows only messages in this realm.")
  private @Nullable String realm;

  @Option(
      names = "--uri",
      paramLabel = "PATTERN",
      description = "Shows only matching topics and procedures. * matches any characters.")
  private @Nullable String uri;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "Shows only messages from or to this user.")
  private @Nullable String user;

  @Option(
      names = "--session",
      paramLabel = "ID",
      description = "Shows only messages from or to this session.")
  private @Nullable Long session;

  @Option(
      names = "--address",
      paramLabel = "ADDRESS",
      description = "Shows only messages from or to clients at this address.")
  private @Nullable String address;

  @Option(
      names = "--payload",
      description = "Also shows the arguments of messages smaller than 2 KiB.")
  private boolean payload;

  @Option(
      names = "--for",
      paramLabel = "TIME",
      defaultValue = "30s",
      description = "How long to trace. Default: ${DEFAULT-VALUE}.")
  private Duration time = Duration.ZERO;

  TraceCommand(Terminal terminal) {
    this.terminal = terminal;
    this.admin = new AdminOptions(terminal);
  }

  @Override
  public Integer call() {
    Map<String, Object> kwargs =
        AdminOptions.given(
            "uri",
            uri,
            "user",
            user,
            "session",
            session == null ? null : GeneratedId.SESSION.of(session),
            "address",
            address,
            "payload",
            payload ? true : null,
            "seconds",
            Math.max(1, time.toSeconds()));
    try (AdminOptions.Session connected = admin.session()) {
      connected.follow("trace", realm == null ? List.of() : List.of(realm), kwargs, this::print);
    }
    return ExitCode.DONE;
  }

  private void print(@Nullable Object passage) {
    if (admin.isJson()) {
      terminal.print(Json.write(passage));
    } else if (passage instanceof Map<?, ?> message) {
      Object number = message.get("number");
      terminal.print(Passages.line(message) + (number == null ? "" : " (" + number + " lost)"));
    }
  }
}
