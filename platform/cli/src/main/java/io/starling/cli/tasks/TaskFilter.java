package io.starling.cli.tasks;

import io.starling.cli.AdminOptions;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select tasks. */
final class TaskFilter {

  @Option(names = "--procedure", paramLabel = "URI", description = "Only this procedure's tasks.")
  private @Nullable String procedure;

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description = "Only waiting, running, completed, failed or canceled tasks.")
  private @Nullable String state;

  @Option(names = "--owner", paramLabel = "USER", description = "Only this user's tasks.")
  private @Nullable String owner;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Only tasks that ended at or after a time such as 2026-11-20T10:30:00Z. Unfinished tasks"
              + " are selected by their start.")
  private @Nullable String since;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "Like --since, for tasks before this time.")
  private @Nullable String until;

  @Option(names = "--unread", description = "Only failed tasks whose error no client has read.")
  private @Nullable Boolean unread;

  /** Returns the given options as keyword arguments, together with further names and values. */
  Map<String, Object> keywords(@Nullable Object... further) {
    Map<String, Object> keywords =
        AdminOptions.given(
            "procedure",
            procedure,
            "state",
            state,
            "owner",
            owner,
            "since",
            since,
            "until",
            until,
            "unread",
            unread);
    keywords.putAll(AdminOptions.given(further));
    return keywords;
  }
}
