package io.starling.agents.offer;

import io.starling.agents.rpc.RpcException;
import io.starling.agents.rpc.RpcMessage;
import io.starling.kit.description.Kind;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.TaskUris;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * MCP's tasks extension. An MCP task is a router task, so this class has no state, and the router
 * authorizes each request.
 */
final class Tasks {

  private static final long POLL_MILLIS = 1000;

  private final Caller caller;
  private final Catalogs catalogs;
  private final BiPredicate<Uri, Uri> isDurable;

  Tasks(Caller caller, Catalogs catalogs, BiPredicate<Uri, Uri> isDurable) {
    this.caller = caller;
    this.catalogs = catalogs;
    this.isDurable = isDurable;
  }

  /** A procedure with {@code format: mcp} may ask the user, which a task cannot do. */
  boolean appliesTo(Offer tool, Conversation agent) {
    return agent.takesTasks()
        && !tool.description.speaksMcp()
        && isDurable.test(agent.realm(), tool.uri);
  }

  Map<String, ?> start(Offer tool, Map<String, ?> arguments, Conversation agent) {
    ValuePayload input = Caller.payload(tool, arguments);
    Payload payload = Payload.of(List.of(tool.uri.text(), input.args(), input.kwargs()), Map.of());
    CallOutcome outcome = caller.callRouter(TaskUris.START, payload, agent);
    if (outcome instanceof CallOutcome.Failure failure) {
      return Tools.failed(tool, failure);
    }
    // Reading the task's own times could fail, and the agent would then never learn its id.
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    Map<String, @Nullable Object> view = working(value(outcome), now, now, null);
    view.put("resultType", "task");
    return view;
  }

  Map<String, ?> get(Map<String, ?> params, Conversation agent) {
    Map<String, ?> task = call(TaskUris.GET, params, agent);
    Instant created = time(task, "created");
    long ttl = Duration.between(created, time(task, "expires")).toMillis();
    Map<String, @Nullable Object> view = working(task, created, time(task, "updated"), ttl);
    switch (RpcMessage.text(task, "state")) {
      case "completed", "failed" -> view.putAll(finished(task, agent));
      case "canceled" -> view.put("status", "cancelled");
      default -> {
        if (task.get("waiting") instanceof Map<?, ?> waiting) {
          view.put("statusMessage", "waiting: " + waiting.get("reason"));
        }
      }
    }
    return view;
  }

  /** A task never requests input, and the specification says to ignore unrequested responses. */
  Map<String, ?> update(Map<String, ?> params, Conversation agent) {
    call(TaskUris.GET, params, agent);
    return Map.of();
  }

  Map<String, ?> cancel(Map<String, ?> params, Conversation agent) {
    call(TaskUris.CANCEL, params, agent);
    return Map.of();
  }

  private Map<String, ?> call(Uri procedure, Map<String, ?> params, Conversation agent) {
    Payload id = Payload.of(List.of(RpcMessage.text(params, "taskId")), Map.of());
    CallOutcome outcome = caller.callRouter(procedure, id, agent);
    if (outcome instanceof CallOutcome.Failure failure
        && failure.error().equals(TaskUris.NO_SUCH_TASK)) {
      throw RpcException.invalid("Task not found: it has expired, or belongs to another user");
    }
    return value(Caller.resultOf(outcome));
  }

  /**
   * Returns a finished task's state. It is {@code failed} only if a blocking call would return a
   * JSON-RPC error.
   */
  private Map<String, ?> finished(Map<String, ?> task, Conversation agent) {
    CallOutcome outcome = outcome(task);
    Offer tool = tool(Uri.of(RpcMessage.text(task, "procedure")), outcome, agent);
    if (!(outcome instanceof CallOutcome.Failure failure)) {
      return completed(Tools.storedResult(tool, outcome, agent));
    }
    try {
      return completed(Tools.failed(tool, failure));
    } catch (RpcException error) {
      return Map.of(
          "status", "failed", "statusMessage", Caller.textOf(failure), "error", error.error());
    }
  }

  private static Map<String, ?> completed(Map<String, ?> toolResult) {
    Map<String, @Nullable Object> result = new LinkedHashMap<>(toolResult);
    result.put("resultType", "complete");
    return Map.of("status", "completed", "result", result);
  }

  /**
   * Finds a task's tool, or builds a substitute, because a description disappears with its last
   * worker. The agent may have seen a result schema, so the substitute has one too, which makes the
   * result structured.
   */
  private Offer tool(Uri procedure, CallOutcome outcome, Conversation agent) {
    for (Offer tool : catalogs.of(agent.session()).of(Kind.TOOL).values()) {
      if (tool.uri.equals(procedure)) {
        return tool;
      }
    }
    boolean isBinary = Contents.value(outcome) instanceof byte[];
    return catalogs.unlisted(
        agent.realm(), procedure, isBinary ? Map.of() : Map.of("result", Map.of()));
  }

  private static CallOutcome outcome(Map<String, ?> task) {
    Map<String, ?> stored = Untyped.dict(task.get(task.containsKey("error") ? "error" : "result"));
    List<@Nullable Object> args =
        new ArrayList<>(stored.get("args") instanceof List<?> list ? list : List.of());
    Map<String, @Nullable Object> kwargs = Untyped.dict(stored.get("kwargs"));
    return stored.get("uri") instanceof String error
        ? new CallOutcome.Failure(Uri.of(error), args, kwargs)
        : new CallOutcome.Result(args, kwargs);
  }

  private static Map<String, @Nullable Object> working(
      Map<String, ?> task, Instant created, Instant updated, @Nullable Long ttlMillis) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("taskId", task.get("id"));
    view.put("status", "working");
    view.put("createdAt", created.toString());
    view.put("lastUpdatedAt", updated.toString());
    view.put("ttlMs", ttlMillis);
    view.put("pollIntervalMs", POLL_MILLIS);
    return view;
  }

  private static Instant time(Map<String, ?> task, String field) {
    return Instant.parse(RpcMessage.text(task, field));
  }

  private static Map<String, ?> value(CallOutcome result) {
    return Untyped.dict(result.args().getFirst());
  }
}
