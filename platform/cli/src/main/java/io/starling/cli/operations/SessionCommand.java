package io.starling.cli.operations;

import io.starling.cli.AdminOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.GeneratedId;
import io.starling.cli.PageOptions;
import io.starling.cli.Rows;
import io.starling.cli.Terminal;
import io.starling.wamp.text.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling session}. */
@Command(name = "session", description = "Lists, drains and closes a realm's sessions.")
public final class SessionCommand {
  private static final String REALM = "REALM";
  private static final Duration DRAIN_POLL_INTERVAL = Duration.ofMillis(100);

  private final Terminal terminal;

  SessionCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(name = "list", description = "Lists the sessions of a realm, or of all realms.")
  int list(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = REALM, arity = "0..1") @Nullable String realm) {
    if (realm == null) {
      return listAll(admin, page);
    }
    return admin.list(
        "session.list",
        List.of(realm),
        page.idKwargs(),
        "session",
        "session",
        "authid",
        "authrole",
        "authmethod",
        "transport",
        "client_id",
        "node",
        "joined_at");
  }

  private int listAll(AdminOptions admin, PageOptions page) {
    Rows rows = admin.rows("realm", "session", "authid", "authrole", "authmethod", "node");
    try (AdminOptions.Session session = admin.session()) {
      for (String realm : session.realms()) {
        long left = page.limit() - rows.count();
        if (left > 0) {
          Map<String, Object> kwargs = page.idKwargs();
          kwargs.put("limit", left);
          session
              .list("session.list", List.of(realm), kwargs, "session")
              .printOn(terminal, sessions -> rows.addInRealm(realm, sessions));
        }
      }
    }
    rows.end();
    return ExitCode.DONE;
  }

  @Command(name = "count", description = "Counts the sessions of a realm.")
  int count(@Mixin AdminOptions admin, @Parameters(paramLabel = REALM) String realm) {
    return admin.run("session.count", List.of(realm));
  }

  @Command(name = "get", description = "Shows a session.")
  int get(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(paramLabel = "SESSION", description = "The id of the session.") long session) {
    return admin.run("session.get", List.of(realm, GeneratedId.SESSION.of(session)));
  }

  @Command(
      name = "drain",
      description = "Stops new calls to a session, and waits until it has answered the open ones.")
  int drain(
      @Mixin AdminOptions admin,
      @Option(
              names = "--wait",
              paramLabel = "TIME",
              defaultValue = "30s",
              description =
                  "How long to wait for the open calls. After that, the command fails and the"
                      + " session keeps draining. Default: ${DEFAULT-VALUE}.")
          Duration wait,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(paramLabel = "SESSION", description = "The id of the session.") long id)
      throws InterruptedException {
    List<Object> args = List.of(realm, GeneratedId.SESSION.of(id));
    long begin = System.nanoTime();
    try (AdminOptions.Session session = admin.session()) {
      Map<?, ?> progress = drainProgress(session.call("session.drain", args, Map.of()));
      while (!Boolean.TRUE.equals(progress.get("drained"))) {
        if (System.nanoTime() - begin >= wait.toNanos()) {
          throw new CommandFailure(
              String.format(
                  Locale.ROOT,
                  "starling: session %d is still draining after %s; open calls: %s",
                  id,
                  DurationText.of(wait),
                  progress.get("open_invocations")));
        }
        Thread.sleep(DRAIN_POLL_INTERVAL);
        progress = drainProgress(session.call("session.get", args, Map.of()));
      }
      admin.print(progress);
    }
    return ExitCode.DONE;
  }

  private static Map<?, ?> drainProgress(@Nullable Object session) {
    return session instanceof Map<?, ?> details && details.get("x_drain") instanceof Map<?, ?> drain
        ? drain
        : Map.of();
  }

  @Command(name = "kill", description = "Closes a session, or all of a user's sessions.")
  int kill(
      @Mixin AdminOptions admin,
      @Option(
              names = "--user",
              paramLabel = "NAME",
              description = "Closes all of this user's sessions.")
          @Nullable String user,
      @Option(
              names = "--reason",
              paramLabel = "URI",
              description = "The reason to send in GOODBYE. Default: wamp.close.killed.")
          @Nullable String reason,
      @Option(
              names = "--message",
              paramLabel = "TEXT",
              description = "A human-readable message to send in GOODBYE.")
          @Nullable String message,
      @Parameters(paramLabel = REALM) String realm,
      @Parameters(paramLabel = "SESSION", arity = "0..1", description = "The id of the session.")
          @Nullable Long session) {
    if ((user == null) == (session == null)) {
      throw new CommandFailure("starling: give either a session id or --user, but not both");
    }
    return admin.run(
        user == null ? "session.kill" : "session.kill_by_authid",
        List.of(realm, session == null ? user : GeneratedId.SESSION.of(session)),
        AdminOptions.given("reason", reason, "message", message));
  }
}
