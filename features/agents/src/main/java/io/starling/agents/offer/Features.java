package io.starling.agents.offer;

import io.starling.agents.rpc.RpcException;
import io.starling.agents.rpc.RpcMessage;
import io.starling.documents.json.Json;
import io.starling.kit.description.Kind;
import io.starling.router.port.Descriptions;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Implements the MCP methods that all versions share.
 *
 * <p>Threads: safe for all; waits for procedures, so never on an event loop.
 */
public final class Features {

  /** The server capabilities that are announced in all versions. */
  public static final Map<String, ?> CAPABILITIES =
      Map.of(
          "tools", Map.of("listChanged", true),
          "prompts", Map.of("listChanged", true),
          "resources", Map.of("listChanged", true, "subscribe", true),
          "completions", Map.of());

  private final Catalogs catalogs;
  private final int pageSize;
  private final Tools tools;
  private final Tasks tasks;
  private final Prompts prompts;
  private final Resources resources;

  /**
   * Creates the method handlers.
   *
   * @param pageSize the maximum number of entries per page
   * @param timeout the timeout of each call
   */
  public Features(
      Catalogs catalogs,
      Checks checks,
      Descriptions written,
      BiPredicate<Uri, Uri> isDurable,
      int pageSize,
      Duration timeout,
      StateSeal seal) {
    Caller caller = new Caller(timeout, seal);
    this.catalogs = catalogs;
    this.pageSize = pageSize;
    this.tools = new Tools(caller, checks, written);
    this.tasks = new Tasks(caller, catalogs, isDurable);
    this.prompts = new Prompts(caller, checks);
    this.resources = new Resources(caller);
  }

  /**
   * Answers a request.
   *
   * @throws RpcException when it cannot be served
   */
  public Map<String, ?> answer(String method, Map<String, ?> params, Conversation agent) {
    return switch (method) {
      case "tools/list" ->
          list(
              "tools",
              Kind.TOOL,
              params,
              agent,
              (name, offer) -> Tools.told(name, offer, agent.takesAnyValue()));
      case "tools/call" -> call(find(Kind.TOOL, params, agent), params, agent);
      case "prompts/list" -> list("prompts", Kind.PROMPT, params, agent, Prompts::told);
      case "prompts/get" -> prompts.get(find(Kind.PROMPT, params, agent), params, agent);
      case "resources/list" -> resources("resources", false, params, agent);
      case "resources/templates/list" -> resources("resourceTemplates", true, params, agent);
      case "resources/read" -> resources.read(resource(params, agent), params, agent);
      case "completion/complete" -> complete(params, agent);
      default -> throw RpcException.noMethod(method);
    };
  }

  /** Answers a request of the tasks extension. */
  public Map<String, ?> answerTask(String method, Map<String, ?> params, Conversation agent) {
    return switch (method) {
      case "tasks/get" -> tasks.get(params, agent);
      case "tasks/update" -> tasks.update(params, agent);
      case "tasks/cancel" -> tasks.cancel(params, agent);
      default -> throw RpcException.noMethod(method);
    };
  }

  private Map<String, ?> call(Offer tool, Map<String, ?> params, Conversation agent) {
    return tools.withArguments(
        tool,
        params,
        agent,
        arguments ->
            tasks.appliesTo(tool, agent)
                ? tasks.start(tool, arguments, agent)
                : tools.call(tool, arguments, params, agent));
  }

  private Map<String, ?> list(
      String key,
      Kind kind,
      Map<String, ?> params,
      Conversation agent,
      BiFunction<String, Offer, @Nullable Map<String, Object>> told) {
    Catalog catalog = catalogs.of(agent.session());
    Object cursor = params.get("cursor");
    return cursor == null
        ? catalog.beginning(
            List.of(key, agent.takesAnyValue()),
            () -> list(key, catalog.page(kind, null, pageSize), told))
        : list(key, catalog.page(kind, cursor, pageSize), told);
  }

  private static Map<String, ?> list(
      String key,
      Catalog.Page page,
      BiFunction<String, Offer, @Nullable Map<String, Object>> told) {
    List<Map<String, Object>> entries = new ArrayList<>();
    for (Map.Entry<String, Offer> offer : page.offers()) {
      Map<String, Object> entry = told.apply(offer.getKey(), offer.getValue());
      if (entry != null) {
        entries.add(entry);
      }
    }
    Map<String, Object> result = new LinkedHashMap<>();
    result.put(key, new Json.Written(Json.write(entries)));
    if (page.next() != null) {
      result.put("nextCursor", page.next());
    }
    return result;
  }

  private Map<String, ?> resources(
      String key, boolean areTemplates, Map<String, ?> params, Conversation agent) {
    return list(
        key,
        Kind.RESOURCE,
        params,
        agent,
        (resource, offer) ->
            Resources.isTemplate(offer) == areTemplates ? Resources.told(resource, offer) : null);
  }

  private Resources.Found resource(Map<String, ?> params, Conversation agent) {
    String uri = RpcMessage.text(params, "uri");
    Resources.Found found = Resources.find(catalogs.of(agent.session()), uri);
    if (found == null) {
      throw new RpcException(agent.noResource(), 200, "Resource not found", Map.of("uri", uri));
    }
    return found;
  }

  private Offer find(Kind kind, Map<String, ?> params, Conversation agent) {
    String name = RpcMessage.text(params, "name");
    Offer found = catalogs.of(agent.session()).find(kind, name);
    if (found == null) {
      throw RpcException.invalid("Unknown " + kind.wireName() + ": " + name);
    }
    return found;
  }

  private Map<String, ?> complete(Map<String, ?> params, Conversation agent) {
    Map<String, @Nullable Object> ref = Untyped.dict(params.get("ref"));
    Offer offer =
        "ref/prompt".equals(ref.get("type"))
            ? find(Kind.PROMPT, ref, agent)
            : template(RpcMessage.text(ref, "uri"), agent);
    return Prompts.complete(offer, Untyped.dict(params.get("argument")));
  }

  private Offer template(String uri, Conversation agent) {
    Offer found = catalogs.of(agent.session()).find(Kind.RESOURCE, uri);
    if (found == null) {
      throw RpcException.invalid("Unknown resource: " + uri);
    }
    return found;
  }

  /**
   * Returns the {@code Mcp-Param-*} headers that a tool call must have; empty for an unknown tool.
   */
  public Map<String, String> headersOf(String tool, Map<String, ?> arguments, Conversation agent) {
    Offer offer = catalogs.of(agent.session()).find(Kind.TOOL, tool);
    Map<String, String> headers = new LinkedHashMap<>();
    if (offer != null) {
      collect(offer.argumentSchema(), arguments, headers);
    }
    return headers;
  }

  private static void collect(
      Map<String, ?> schema, Map<String, ?> arguments, Map<String, String> headers) {
    Untyped.dict(schema.get("properties"))
        .forEach(
            (name, each) -> {
              Map<String, @Nullable Object> property = Untyped.dict(each);
              Object value = arguments.get(name);
              if (property.get("x-mcp-header") instanceof String header && value != null) {
                headers.put("Mcp-Param-" + header, String.valueOf(value));
              } else if (value instanceof Map) {
                collect(property, Untyped.dict(value), headers);
              }
            });
  }
}
