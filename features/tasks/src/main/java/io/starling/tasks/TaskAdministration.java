package io.starling.tasks;

import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.instant;
import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.administration.TimeRange;
import io.starling.kit.report.JobStatus;
import io.starling.router.port.Authorizer;
import io.starling.router.port.ServiceCall;
import io.starling.tasks.run.Remedy;
import io.starling.tasks.run.Reply;
import io.starling.tasks.run.Request;
import io.starling.tasks.run.Request.Detail;
import io.starling.tasks.run.Selection;
import io.starling.tasks.run.TaskIds;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Phase;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.realm.task.*}. They are outside {@code starling.task}, so that a
 * grant on that prefix opens no other user's tasks.
 */
final class TaskAdministration {

  private static final long WAIT_MILLIS = 5_000;
  private static final Uri PAYLOADS = Uri.of("starling.trace.payload");

  private static final String TASK_SHAPE =
      """
      Task {
        id: string, procedure: string, owner: string, state: string, attempt: integer,
        created: instant, updated: instant, expires: instant, output_count: integer,
        due?: instant, conflict?: boolean,
        waiting?: {reason: string, message: string},
        last_error?: {uri: string, message?: string},
        result?: Payload, error?: {uri: string, ...Payload}
      }
      """;

  private static final String OUTPUT_SHAPE =
      """
      TaskOutput {
        offset: integer, output: Payload[], position: string, done: boolean, task: Task
      }
      """;

  private static final String STATUS_SHAPE =
      """
      TaskStatus {
        procedure: string, node: string, ...JobStatus, waiting: integer, running: integer,
        failed: integer, canceled: integer, completed: integer, all_held: boolean
      }
      """;

  private final TaskStorage storage;

  TaskAdministration(TaskStorage storage) {
    this.storage = storage;
  }

  List<AdminProcedure> all() {
    return Stream.concat(ofRunner().stream(), storage.holds().procedures().stream()).toList();
  }

  private List<AdminProcedure> ofRunner() {
    return List.of(
        selecting(AdminProcedure.ofRealm("realm.task.list", this::list))
            .returns("TaskPage {tasks: Task[], next: string | null}")
            .keywords(number("limit"), text("after"))
            .at("GET /realms/{realm}/tasks"),
        procedure(
                "get",
                call -> new Request.Get(idOf(call), Caller.OPERATOR, Detail.ERROR_URI),
                text("id"))
            .returns(TASK_SHAPE)
            .at("GET /realms/{realm}/tasks/{id}"),
        procedure(
                "inspect",
                call -> new Request.Get(idOf(call), Caller.OPERATOR, Detail.INPUT_AND_OUTCOME),
                text("id"))
            .returns("InspectedTask {...Task, input: Payload}")
            .showsPayloads()
            .at("GET /realms/{realm}/tasks/{id}/payloads"),
        procedure("output", TaskAdministration::output, text("id"))
            .returns(OUTPUT_SHAPE)
            .keywords(text("after"), flag("wait"))
            .showsPayloads()
            .at("GET /realms/{realm}/tasks/{id}/output"),
        AdminProcedure.ofRealm("realm.task.cancel", this::cancel, text("id"))
            .returns("Task")
            .tells("realm.task.canceled")
            .at("POST /realms/{realm}/tasks/{id}/cancel"),
        procedure("retry", call -> new Request.Retry(idOf(call)), text("id"))
            .returns("Task")
            .tells("realm.task.retried")
            .at("POST /realms/{realm}/tasks/{id}/retry"),
        procedure("delete", call -> new Request.Delete(idOf(call)), text("id"))
            .returns("{deleted: integer}")
            .tells("realm.task.deleted")
            .at("DELETE /realms/{realm}/tasks/{id}"),
        repairing("cancel_many", Remedy.CANCEL, "POST /realms/{realm}/services/cancel_tasks"),
        repairing("retry_many", Remedy.RETRY, "POST /realms/{realm}/services/retry_tasks"),
        repairing("delete_many", Remedy.DELETE, "POST /realms/{realm}/services/delete_tasks"),
        AdminProcedure.ofRealm("realm.task.status", this::status)
            .returns(STATUS_SHAPE + "[]")
            .inPagesBy("procedure")
            .at("GET /realms/{realm}/services/task_status"));
  }

  private @Nullable Object cancel(AdminCall call) {
    Object task = ask(call.realm().uri(), new Request.Cancel(idOf(call), Caller.OPERATOR));
    if (task instanceof Map<?, ?> view && view.get("state") instanceof String state) {
      call.record("state", state);
      if (!state.equals(Phase.CANCELED.label())) {
        call.warn("nothing was canceled, because the task has already " + state);
      }
    }
    return task;
  }

  private Object status(AdminCall call) {
    storage.holds().warnOfHolds(call);
    Uri realm = call.realm().uri();
    long lost = storage.lost(realm);
    List<Map<String, @Nullable Object>> rows = new ArrayList<>();
    for (Object reported : (List<?>) Objects.requireNonNull(ask(realm, new Request.Summary()))) {
      Map<String, @Nullable Object> row = new LinkedHashMap<>();
      ((Map<?, ?>) reported).forEach((name, value) -> row.put((String) name, value));
      JobStatus.complete(row, "waiting", lost);
      row.put("all_held", storage.holds().holdsAll(realm));
      rows.add(row);
    }
    return rows;
  }

  /** Returns the number of a realm's tasks, in any state. */
  long count(Uri realm) {
    long tasks = 0;
    for (Object row : (List<?>) Objects.requireNonNull(ask(realm, new Request.Summary()))) {
      for (Phase phase : Phase.values()) {
        tasks += ((Map<?, ?>) row).get(phase.label()) instanceof Number some ? some.longValue() : 0;
      }
    }
    return tasks;
  }

  private static AdminProcedure selecting(AdminProcedure procedure) {
    return procedure.keywords(
        text("procedure"),
        text("state"),
        text("owner"),
        instant("since"),
        instant("until"),
        flag("unread"));
  }

  private static Selection selectionOf(AdminCall call) {
    return ClientFormat.selection(call.call())
        .within(TimeRange.of(call), call.flagKeyword("unread"));
  }

  private @Nullable Object list(AdminCall call) {
    Request search = ClientFormat.search(call.call(), callerOf(call.call()), selectionOf(call));
    Object result = ask(call.realm().uri(), search);
    if (result instanceof Map<?, ?> page) {
      call.continuesAfter(page.get("next"));
    }
    return result;
  }

  private AdminProcedure repairing(String verb, Remedy remedy, String path) {
    return selecting(AdminProcedure.ofRealm("realm.task." + verb, call -> repair(call, remedy)))
        .returns(
            "{" + remedy.participle() + ": integer, skipped: {*: integer}, next: string | null}")
        .keywords(flag("all"), text("after"))
        .tells("realm.task." + remedy.participle() + "_many")
        .at(path);
  }

  private @Nullable Object repair(AdminCall call, Remedy remedy) {
    Request request =
        new Request.Repair(
            remedy, checkedSelection(call, remedy), ClientFormat.text(call.call(), "after"));
    call.record("selection", call.call().kwargs());
    Object result = ask(call.realm().uri(), request);
    call.record("result", Objects.requireNonNull(result));
    return result;
  }

  private static Selection checkedSelection(AdminCall call, Remedy remedy) {
    Selection selection = selectionOf(call);
    for (String condition : List.of("procedure", "state", "owner")) {
      if ("".equals(call.textKeyword(condition))) { // A script's unset variable selects no task.
        throw AdminException.invalid(condition + ": must not be empty");
      }
    }
    if (!call.flagKeyword("all") && selection.equals(Selection.ALL)) {
      throw AdminException.invalid(
          "select the tasks with 'procedure', 'state', 'owner', 'since', 'until' or 'unread', or"
              + " use 'all'");
    }
    String refusal =
        selection.state().isEmpty() ? null : remedy.refusal(Phase.of(selection.state()));
    if (refusal != null) {
      throw AdminException.invalid(refusal);
    }
    return selection;
  }

  private Caller callerOf(ServiceCall call) {
    return storage.isStarted()
            && storage
                .rights(call.realm())
                .allowByName(call.principal().rights(), Authorizer.Action.CALL, PAYLOADS)
        ? Caller.OPERATOR
        : Caller.OBSERVER;
  }

  private static UUID idOf(AdminCall call) {
    return TaskIds.parse(call.text(0));
  }

  private static Request output(AdminCall call) {
    return new Request.Follow(
        idOf(call),
        Caller.OPERATOR,
        ClientFormat.text(call.call(), "after"),
        call.flagKeyword("wait") ? WAIT_MILLIS : 0);
  }

  private AdminProcedure procedure(
      String verb, Function<AdminCall, Request> request, Argument... arguments) {
    return AdminProcedure.ofRealm(
        "realm.task." + verb, call -> ask(call.realm().uri(), request.apply(call)), arguments);
  }

  @Nullable Object ask(Uri realm, Request request) {
    CompletableFuture<Reply> answered = new CompletableFuture<>();
    storage.submit(storage.clusterName(realm), request, answered::complete);
    Reply reply = answered.join();
    if (Objects.equals(reply.error(), WampUris.UNAVAILABLE)) {
      throw AdminException.unavailable(reply.value().toString());
    }
    if (reply.error() != null) {
      String error = reply.error().text();
      throw new AdminException(
          error.substring(error.lastIndexOf('.') + 1), reply.value().toString());
    }
    return ClientFormat.expand(reply.value());
  }
}
