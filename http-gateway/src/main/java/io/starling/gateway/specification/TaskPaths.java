package io.starling.gateway.specification;

import io.starling.documents.expression.Expression;
import io.starling.documents.expression.Expression.Constant;
import io.starling.documents.expression.Expression.Path;
import io.starling.documents.expression.Expression.Pipe;
import io.starling.documents.expression.Expression.Step;
import io.starling.documents.expression.Function;
import io.starling.gateway.endpoint.Conditions;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Action.UseTask.Verb;
import io.starling.gateway.endpoint.Endpoint.Media;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Endpoint.Reply;
import io.starling.gateway.endpoint.Passing;
import io.starling.transport.http.SentEvents;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The paths that a {@code wamp_task} action adds below its own path. They share its security. */
public final class TaskPaths {

  public static final String KEY_HEADER = "Idempotency-Key";
  public static final String POSITION_HEADER = "Last-Event-ID";

  private static final String PARAMETER = "task_id";

  /** The id of the task that a request refers to. */
  public static final Expression ID = new Path(List.of("request", "bindings", PARAMETER));

  /** The default response body of all task operations. */
  public static final Expression BODY = new Path(List.of("action", "result", "kwargs"));

  private static final String TASKS = "tasks/";
  private static final String EVENTS = "/events";

  private static final Step NO_STORE =
      new Step(Function.PUT, List.of(new Constant("cache-control"), new Constant("no-store")));

  private TaskPaths() {}

  /** Fills in the defaults of the response to a started task. */
  static Reply accepted(Reply reply) {
    return new Reply(
        reply.status() == null ? new Constant(202L) : reply.status(),
        reply.headers(),
        reply.body(),
        reply.uri() == null
            ? new Path(List.of("action", "result", "kwargs", "status_url"))
            : reply.uri());
  }

  /** Returns the id and the URLs of a task that a request to {@code path} has started. */
  public static Map<String, Object> links(String path, String id) {
    String status = SpecificationReader.shown(path, TASKS + id);
    Map<String, Object> links = new LinkedHashMap<>();
    links.put("id", id);
    links.put("status_url", status);
    links.put("events_url", status + EVENTS);
    return links;
  }

  /** Returns the added endpoints. A signature covers only a body, so webhooks get none. */
  static List<Endpoint> below(Endpoint parent, Level level) {
    Operation post = parent.operations().get("POST");
    if (post == null
        || !(post.action() instanceof Action.StartTask start)
        || parent.security() instanceof Endpoint.Security.Signed) {
      return List.of();
    }
    Reply reply =
        new Reply(null, new Pipe(level.defaultOf("headers"), List.of(NO_STORE)), BODY, null);
    String path = SpecificationReader.shown(parent.path(), TASKS + ":" + PARAMETER);
    Map<String, Operation> status = new TreeMap<>();
    status.put("GET", operation(Verb.GET, start, reply, level));
    status.put("DELETE", operation(Verb.CANCEL, start, reply, level));
    return List.of(
        parent.at(path, parent.media(), status),
        parent.at(
            path + EVENTS,
            new Media(List.of(), List.of(SentEvents.MEDIA_TYPE)),
            Map.of("GET", operation(Verb.FOLLOW, start, reply, level))));
  }

  private static Operation operation(Verb verb, Action.StartTask start, Reply reply, Level level) {
    Action action = new Action.UseTask(verb, start.procedure());
    return new Operation(
        action, reply, null, Conditions.of(reply), level.defaultOf("timeout"), 0, Passing.NOTHING);
  }
}
