package io.starling.distribution.cli;

import io.starling.cli.AdminOptions;
import io.starling.cli.ChangeList;
import io.starling.cli.CommandFailure;
import io.starling.cli.ExitCode;
import io.starling.cli.PageOptions;
import io.starling.cli.Terminal;
import io.starling.distribution.backup.BackupLoader;
import io.starling.distribution.backup.BackupLoader.Choice;
import io.starling.node.cli.ConfigurationOptions;
import io.starling.node.config.Configuration;
import io.starling.settings.FileTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling backup}. */
@Command(name = "backup", description = "Creates and restores backups of realms.")
final class BackupCommand {
  private final Terminal terminal;

  BackupCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(name = "create", description = "Creates a backup in a running node's backup folder.")
  int create(
      @Mixin AdminOptions admin,
      @Option(
              names = "--realm",
              paramLabel = "URI",
              description = "Includes only this realm. Repeatable.")
          @Nullable List<String> realms,
      @Option(
              names = "--events",
              negatable = true,
              description =
                  "Includes the durable and retained events, tasks and MQTT sessions of the whole"
                      + " cluster. Default: included.")
          @Nullable Boolean events,
      @Parameters(
              paramLabel = "NAME",
              arity = "0..1",
              description = "The backup's file name. The default contains the current time.")
          @Nullable String name) {
    return admin.run(
        "backup.create",
        List.of(
            AdminOptions.given(
                "filename", name, "realms", realms, "events", !Boolean.FALSE.equals(events))));
  }

  @Command(name = "list", description = "Lists the backups of a running node.")
  int list(@Mixin AdminOptions admin, @Mixin PageOptions page) {
    return admin.run("backup.list", List.of(), page.onePage(), "filename", "timestamp", "bytes");
  }

  @Command(name = "status", description = "Verifies that a backup on a running node is complete.")
  int status(@Mixin AdminOptions admin, @Parameters(paramLabel = "NAME") String name) {
    try (AdminOptions.Session session = admin.session()) {
      Object status = session.call("backup.status", List.of(name), Map.of());
      admin.print(status);
      return status instanceof Map<?, ?> known && known.containsKey("missing")
          ? ExitCode.FAILED
          : ExitCode.DONE;
    }
  }

  @Command(
      name = "restore",
      description =
          "Restores realms on a running node in one step, and prints the changes. This"
              + " includes their users, groups, grants and sources.")
  int restore(
      @Mixin AdminOptions admin,
      @Option(
              names = "--realm",
              paramLabel = "URI",
              description = "Includes only this realm. Repeatable.")
          @Nullable List<String> realms,
      @Option(
              names = "--user",
              paramLabel = "NAME",
              description =
                  "Restores only this user, with their own grants and sources. Needs one --realm.")
          @Nullable String user,
      @Option(names = "--dry-run", description = "Prints the changes, but changes nothing.")
          boolean dryRun,
      @Option(
              names = "--force",
              description =
                  "Restores even if that discards waiting data, or skips refused documents.")
          boolean force,
      @Option(names = "--yes", description = ChangeList.YES) boolean yes,
      @Parameters(paramLabel = "NAME") String name) {
    Map<String, Object> backup =
        AdminOptions.given("filename", name, "realms", realms, "user", user);
    try (AdminOptions.Session session = admin.session()) {
      if (!dryRun && !yes) {
        ChangeList.confirm(terminal, changes(session, backup, force, true));
      }
      int previewed = session.refusals();
      ChangeList.print(terminal, admin, changes(session, backup, force, dryRun));
      if (!dryRun && session.refusals() > previewed) {
        throw new CommandFailure(
            "starling: the restore is incomplete: the documents in the warnings were skipped");
      }
    }
    return ExitCode.DONE;
  }

  private static ChangeList.Source<RuntimeException> changes(
      AdminOptions.Session session, Map<String, Object> backup, boolean force, boolean dryRun) {
    Map<String, Object> keywords =
        AdminOptions.given("force", force ? true : null, "dry_run", dryRun ? true : null);
    return pages ->
        session.differences("backup.restore", List.of(backup), keywords, text -> text, pages);
  }

  @Command(
      name = "load",
      description =
          "Loads a whole backup, with tickets, signing keys and any events, into the data directory"
              + " of a stopped or new node.")
  int load(
      @Mixin ConfigurationOptions configuration,
      @Option(
              names = "--realm",
              paramLabel = "URI",
              description = "Includes only this realm. Repeatable.")
          @Nullable List<String> realms,
      @Option(
              names = "--force",
              description = "Replaces realms that already exist in the data directory.")
          boolean force,
      @Option(
              names = "--without-events",
              description =
                  "Leaves the backup's events out, and keeps those in the data directory.")
          boolean withoutEvents,
      @Option(
              names = "--drill",
              description =
                  "Creates a copy for testing the backup. Its node contacts no other node or"
                      + " system.")
          boolean drill,
      @Parameters(paramLabel = "FILE", description = "The backup file.") Path file) {
    Configuration node = configuration.load().configuration();
    Set<Choice> choices = EnumSet.noneOf(Choice.class);
    if (drill) {
      choices.add(Choice.DRILL);
    }
    if (force) {
      choices.add(Choice.FORCE);
    }
    if (withoutEvents) {
      choices.add(Choice.WITHOUT_EVENTS);
    }
    try {
      new BackupLoader(file, node, terminal::print, terminal::complain)
          .load(realms == null ? null : new TreeSet<>(realms), choices);
    } catch (IOException e) {
      throw new CommandFailure("starling: " + FileTrouble.withFile(e));
    }
    return ExitCode.DONE;
  }
}
