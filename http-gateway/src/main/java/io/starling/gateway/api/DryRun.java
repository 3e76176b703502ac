package io.starling.gateway.api;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.json.Json;
import io.starling.gateway.endpoint.Arguments;
import io.starling.gateway.endpoint.Endpoint;
import io.starling.gateway.endpoint.Endpoint.Action;
import io.starling.gateway.endpoint.Endpoint.Operation;
import io.starling.gateway.endpoint.Forwarding;
import io.starling.gateway.endpoint.PathTable;
import io.starling.gateway.endpoint.Rendered;
import io.starling.gateway.endpoint.RequestFacts;
import io.starling.gateway.http.Bodies;
import io.starling.gateway.http.Target;
import io.starling.gateway.specification.Compatibility;
import io.starling.gateway.specification.Specification;
import io.starling.gateway.specification.TaskPaths;
import io.starling.kit.document.ParsedDocuments;
import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.Untyped;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Validates specifications and simulates requests, without a node.
 *
 * <p>Threads: none of its own.
 */
final class DryRun {

  private static final String ID = "trial";

  private final List<Specification> specifications;

  /**
   * Reads specifications.
   *
   * @param text the content of a file
   * @throws IllegalArgumentException with all errors
   */
  DryRun(String text) {
    this.specifications = ParsedDocuments.offline(new ApiKind(), text).contents();
  }

  /** Returns a hint for each API that seems to come from Bondy and sets no compatibility. */
  List<String> hints() {
    return specifications.stream()
        .filter(api -> Compatibility.isUndecided(api.document().get()))
        .map(
            api ->
                api.id()
                    + " seems to come from Bondy; add \"compatibility\": \"bondy\" to get Bondy's"
                    + " HTTP statuses for errors")
        .toList();
  }

  /**
   * A request.
   *
   * @param target path and query
   * @param body as text; empty for none
   */
  record Request(String method, String target, HttpHeaders headers, String body) {}

  /**
   * Describes the action that a request would run.
   *
   * @param result the procedure's assumed result; null to omit the response
   * @throws IllegalArgumentException with the reason, if the request would be refused
   */
  Map<String, @Nullable Object> of(Request request, @Nullable Map<String, ?> result) {
    try {
      return told(request, result);
    } catch (ApiError refusal) {
      throw new IllegalArgumentException(refusal.status() + ": " + refusal.getMessage(), refusal);
    } catch (ExpressionException lacking) {
      throw new IllegalArgumentException("400: " + lacking.text(), lacking);
    }
  }

  private Map<String, @Nullable Object> told(Request request, @Nullable Map<String, ?> result) {
    Target target = Target.of("http", request.headers, request.target);
    PathTable table = PathClaims.of(specifications).table();
    PathTable.Match match = table.find(target.host(), target.scheme(), target.segments());
    Operation operation =
        match == null ? null : match.place().endpoint().operations().get(request.method);
    if (match == null || operation == null) {
      throw new IllegalArgumentException(
          (match == null ? "404: no path" : "405: no method")
              + " in the specification matches this request");
    }
    if (operation.action() instanceof Action.Forward forward) {
      Forwarding.check(forward, request.method, target, request.headers, table, match.place());
    }
    Endpoint endpoint = match.place().endpoint();
    Map<String, @Nullable Object> facts =
        RequestFacts.request(
            new RequestFacts.Sender(ID, request.method, "127.0.0.1", request.headers),
            target,
            match);
    if (!request.body.isEmpty()) {
      byte[] octets = request.body.getBytes(StandardCharsets.UTF_8);
      String type = request.headers.get(HttpHeaderNames.CONTENT_TYPE, Bodies.JSON);
      facts.put("body", Bodies.read(octets, type, _ -> {}));
      facts.put("body_length", (long) octets.length);
    }
    Map<String, @Nullable Object> names = new HashMap<>();
    names.put("request", facts);
    names.put("security", RequestFacts.nobody(endpoint.realm()));
    Context context = Context.of(names);
    Map<String, @Nullable Object> told = new LinkedHashMap<>();
    told.put("api", endpoint.specification());
    told.put("path", endpoint.path());
    tell(request, operation.action(), context, told);
    if (operation.action() instanceof Action.StartTask) {
      Map<String, ?> started = Map.of("kwargs", TaskPaths.links(target.path(), ID));
      told.put("answer", answer(request, operation, context, started));
    } else if (result != null) {
      told.put("answer", answer(request, operation, context, result));
    }
    return told;
  }

  private static void tell(
      Request request, Action action, Context context, Map<String, @Nullable Object> told) {
    switch (action) {
      case Action.Call call -> {
        told.put("procedure", Arguments.uri(call.procedure(), context).text());
        tell(call.arguments(), context, told);
      }
      case Action.StartTask start -> {
        told.put("task", Arguments.uri(start.procedure(), context).text());
        tell(start.arguments(), context, told);
        told.put(
            "options",
            TaskCalls.keywords(start, context, request.headers.get(TaskPaths.KEY_HEADER)));
      }
      case Action.UseTask use -> {
        told.put("task", Arguments.uri(use.procedure(), context).text());
        told.put("operation", use.verb().name());
      }
      case Action.Publish publish -> {
        told.put("topic", Arguments.uri(publish.topic(), context).text());
        tell(publish.arguments(), context, told);
      }
      case Action.Fixed fixed -> told.put("body", fixed.body().valueIn(context));
      case Action.Forward forward ->
          told.put("forward", forward.upstream().host() + ":" + forward.upstream().port());
      case Action.Alias alias -> told.put("alias", alias.path());
      case Action.Token token -> told.put("tokens", token.kind().name());
      case Action.None _ -> told.put("action", null);
    }
  }

  private static void tell(
      Endpoint.Arguments arguments, Context context, Map<String, @Nullable Object> told) {
    told.put("args", Arguments.list(arguments.args(), context));
    told.put("kwargs", Arguments.map("kwargs", arguments.kwargs(), context));
    told.put("options", Arguments.map("options", arguments.options(), context));
  }

  private static Map<String, @Nullable Object> answer(
      Request request, Operation operation, Context context, Map<String, ?> result) {
    Map<String, @Nullable Object> full =
        RequestFacts.outcome(
            ID,
            operation.action(),
            new CallOutcome.Result(
                result.get("args") instanceof List<?> args ? new ArrayList<>(args) : List.of(),
                Untyped.dict(
                    result.get("kwargs") instanceof Map<?, ?> kwargs ? kwargs : Map.of())));
    full.putAll(result);
    Map<String, @Nullable Object> names = new HashMap<>(context.names());
    names.put("action", Map.of("result", full));
    Rendered rendered =
        Rendered.of(
            operation.onResult(),
            Context.of(names),
            new Rendered.Manner(200, request.method.equals("POST"), Bodies.JSON));
    Map<String, @Nullable Object> answer = new LinkedHashMap<>();
    answer.put("status", (long) rendered.status());
    Map<String, String> headers = new LinkedHashMap<>();
    rendered.headers().forEach(header -> headers.put(header.getKey(), header.getValue()));
    answer.put("headers", headers);
    answer.put("body", Json.readOrText(new String(rendered.body(), StandardCharsets.UTF_8)));
    return answer;
  }
}
