package io.starling.cli.tasks;

import static java.util.Objects.requireNonNull;

import io.starling.cli.AdminOptions;
import io.starling.cli.ClientOptions;
import io.starling.cli.CommandFailure;
import io.starling.cli.CommandHelp;
import io.starling.cli.ExitCode;
import io.starling.cli.PageOptions;
import io.starling.cli.PayloadOptions;
import io.starling.cli.Replies;
import io.starling.cli.RequestSession;
import io.starling.cli.Rows;
import io.starling.cli.Terminal;
import io.starling.client.CallRequest;
import io.starling.documents.json.Json;
import io.starling.wamp.message.ValuePayload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling task}. */
@Command(name = "task", description = "Starts, inspects, repairs and holds tasks.")
public final class TaskCommand {

  private static final long PAGE_SIZE = 1000;

  private final Terminal terminal;

  TaskCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Command(
      name = "start",
      description = "Starts a task, and prints its id. Logs in as a client, like 'starling call'.",
      footer =
          CommandHelp.EXAMPLE
              + "starling task start shop.bill 42 --idempotency-key order-42 --realm shop")
  int start(
      @Mixin PayloadOptions payload,
      @Option(
              names = "--idempotency-key",
              paramLabel = "KEY",
              description = "Repeating the command with the same key returns the same task.")
          @Nullable String key,
      @Option(
              names = "--delay",
              paramLabel = "TIME",
              description = "Delays the task, for example by 10m.")
          @Nullable String delay,
      @Mixin ClientOptions client) {
    ValuePayload input = payload.payload();
    CallRequest request =
        CallRequest.to("starling.task.start")
            .withArgs(payload.uri(), input.args(), input.kwargs())
            .withKwargs(AdminOptions.given("key", key, "delay", delay));
    try (RequestSession connected = client.session()) {
      Map<?, ?> started = object(Replies.await(connected.call(request)).args().getFirst());
      terminal.print(String.valueOf(started.get("id")));
    }
    return ExitCode.DONE;
  }

  @Command(
      name = "status",
      description = "Counts each procedure's tasks by state, and shows what blocks them.")
  int status(
      @Mixin AdminOptions admin,
      @Mixin PageOptions page,
      @Parameters(paramLabel = "REALM") String realm) {
    return admin.run(
        "realm.task.status",
        List.of(realm),
        page.onePage(),
        "procedure",
        "state",
        "waiting",
        "running",
        "completed",
        "failed",
        "canceled",
        "node",
        "problem");
  }

  @Command(name = "list", description = "Lists a realm's tasks, newest first.")
  int list(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM") String realm,
      @Mixin TaskFilter filter,
      @Mixin PageOptions options) {
    long wanted = options.limit();
    try (AdminOptions.Session session = admin.session()) {
      Rows rows =
          admin.rows(
              "id", "procedure", "owner", "state", "attempt", "created", "last_error", "due");
      Object next = options.kwargs().get("after");
      do {
        Map<String, Object> keywords =
            filter.keywords("limit", Math.min(PAGE_SIZE, wanted - rows.count()), "after", next);
        Map<?, ?> page = object(session.call("realm.task.list", List.of(realm), keywords));
        List<?> tasks = (List<?>) requireNonNull(page.get("tasks"));
        rows.add(admin.isJson() ? tasks : tasks.stream().map(TaskCommand::tableRow).toList());
        next = page.get("next");
      } while (next != null && rows.count() < wanted && !terminal.isUnread());
      rows.end();
      PageOptions.suggest(terminal, rows.count() < wanted ? null : next);
    }
    return ExitCode.DONE;
  }

  /** A table has room only for the URI of an error. */
  private static Map<?, ?> tableRow(@Nullable Object task) {
    Map<Object, @Nullable Object> row = new LinkedHashMap<>(object(task));
    if (row.get("last_error") instanceof Map<?, ?> error) {
      row.put("last_error", error.get("uri"));
    }
    return row;
  }

  @Command(name = "get", description = "Shows a task's state, without payloads.")
  int get(@Mixin AdminOptions admin, @Mixin TaskId task) {
    return admin.run("realm.task.get", task.args());
  }

  @Command(
      name = "inspect",
      description = "Shows a task with its arguments, and its result or error.")
  int inspect(@Mixin AdminOptions admin, @Mixin TaskId task) {
    return admin.run("realm.task.inspect", task.args());
  }

  @Command(
      name = "follow",
      description =
          "Prints a task's output and then its result, as lines of JSON. Exits with code 1 if the"
              + " task fails or is canceled.")
  int follow(@Mixin AdminOptions admin, @Mixin TaskId task) {
    try (AdminOptions.Session session = admin.session()) {
      long printed = 0;
      Map<String, Object> keywords = Map.of();
      while (!terminal.isUnread()) {
        Map<?, ?> page = object(session.call("realm.task.output", task.args(), keywords));
        printed = printOutput(page, printed);
        if (Boolean.TRUE.equals(page.get("done"))) {
          printOutcome(object(page.get("task")));
          break;
        }
        keywords = AdminOptions.given("after", page.get("position"), "wait", true);
      }
    }
    return ExitCode.DONE;
  }

  /** Returns the index of the next item. */
  private long printOutput(Map<?, ?> page, long printed) {
    long index = ((Number) requireNonNull(page.get("offset"))).longValue();
    if (index < printed) {
      terminal.complain("starling: a new attempt replaces the output from index " + index);
    }
    for (Object item : (List<?>) requireNonNull(page.get("output"))) {
      Map<Object, @Nullable Object> line = new LinkedHashMap<>();
      line.put("index", index++);
      line.putAll(object(item));
      terminal.print(Json.write(line));
    }
    return index;
  }

  private void printOutcome(Map<?, ?> task) {
    if (task.containsKey("error")) {
      throw new CommandFailure(Json.write(task.get("error")));
    }
    terminal.print(Json.write(task.get("result")));
  }

  @Command(
      name = "cancel",
      description =
          "Cancels unfinished tasks, and interrupts their workers. Exits with code 1 if the task"
              + " with the given ID has already completed or failed.")
  int cancel(@Mixin AdminOptions admin, @Mixin TaskTargets task) {
    if (task.areMany()) {
      return task.repairAll(admin, "realm.task.cancel_many", "canceled");
    }
    try (AdminOptions.Session session = admin.session()) {
      Map<?, ?> ended = object(session.call("realm.task.cancel", task.args(), Map.of()));
      admin.print(ended);
      return "canceled".equals(ended.get("state")) ? ExitCode.DONE : ExitCode.FAILED;
    }
  }

  @Command(
      name = "retry",
      description =
          "Restarts failed or canceled tasks, or makes waiting tasks due now. Without ID or"
              + " --state, it takes only failed tasks.")
  int retry(@Mixin AdminOptions admin, @Mixin TaskTargets task) {
    return task.areMany()
        ? task.repairAll(admin, "realm.task.retry_many", "retried")
        : admin.run("realm.task.retry", task.args());
  }

  @Command(
      name = "delete",
      description = "Deletes finished tasks, with their output and their keys.")
  int delete(@Mixin AdminOptions admin, @Mixin TaskTargets task) {
    return task.areMany()
        ? task.repairAll(admin, "realm.task.delete_many", "deleted")
        : admin.run("realm.task.delete", task.args());
  }

  @Command(
      name = "hold",
      description =
          "Holds the execution of tasks. New tasks are still accepted, and running attempts"
              + " finish.")
  int hold(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM") String realm,
      @Option(
              names = "--procedure",
              paramLabel = "URI",
              description = "Only this procedure's tasks.")
          @Nullable String procedure) {
    return admin.run("realm.task.hold", List.of(realm), AdminOptions.given("procedure", procedure));
  }

  @Command(name = "release", description = "Lets held tasks run again.")
  int release(
      @Mixin AdminOptions admin,
      @Parameters(paramLabel = "REALM") String realm,
      @Option(
              names = "--procedure",
              paramLabel = "URI",
              description = "Only this procedure's tasks.")
          @Nullable String procedure) {
    return admin.run(
        "realm.task.release", List.of(realm), AdminOptions.given("procedure", procedure));
  }

  static Map<?, ?> object(@Nullable Object value) {
    return (Map<?, ?>) requireNonNull(value);
  }
}
