package io.starling.agents;

import io.netty.handler.codec.http.HttpHeaders;
import io.starling.agents.offer.Changes;
import io.starling.agents.offer.Conversation;
import io.starling.agents.offer.Features;
import io.starling.agents.rpc.RpcException;
import io.starling.agents.rpc.RpcMessage;
import io.starling.agents.rpc.Versions;
import io.starling.wamp.message.Untyped;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Serves MCP version 2026-07-28, in which each request carries its client's version and
 * capabilities.
 *
 * <p>Threads: safe for all; waits for procedures.
 */
final class Stateless {

  private static final String META = "io.modelcontextprotocol/";
  private static final String LISTEN = "subscriptions/listen";
  private static final String TASKS = META + "tasks";
  private static final Map<String, ?> EXTENSIONS = Map.of("extensions", Map.of(TASKS, Map.of()));
  private static final int HOUR_MILLIS = 3_600_000;

  /** The parameter that the {@code Mcp-Name} header must repeat, by method. */
  private static final Map<String, String> NAMED =
      Map.of(
          "tools/call", "name",
          "prompts/get", "name",
          "resources/read", "uri",
          "tasks/get", "taskId",
          "tasks/update", "taskId",
          "tasks/cancel", "taskId");

  /** The methods whose results a client may cache. */
  private static final Set<String> CACHEABLE =
      Set.of(
          "tools/list",
          "prompts/list",
          "resources/list",
          "resources/templates/list",
          "resources/read");

  private static final List<String> LEVELS =
      List.of("debug", "info", "notice", "warning", "error", "critical", "alert", "emergency");

  private final Features features;
  private final Changes changes;
  private final Map<String, ?> server;
  private final AgentLimits limits;

  Stateless(Features features, Changes changes, Map<String, ?> server, AgentLimits limits) {
    this.limits = limits;
    this.features = features;
    this.changes = changes;
    this.server = server;
  }

  /** Returns whether a log level is at least as severe as {@code wanted}. */
  static boolean isAtLeast(String level, String wanted) {
    return LEVELS.indexOf(level) >= LEVELS.indexOf(wanted);
  }

  /**
   * Validates the name of a log level, and returns it.
   *
   * @throws RpcException if the level is unknown
   */
  static String level(String name) {
    if (!LEVELS.contains(name)) {
      throw RpcException.invalid("level: expected one of " + String.join(", ", LEVELS));
    }
    return name;
  }

  void serve(
      AgentRequest agentRequest, Object id, String method, Map<String, @Nullable Object> params)
      throws InterruptedException {
    Agent agent = new Agent(agentRequest, params);
    check(agentRequest.headers(), method, params, agent.meta);
    switch (method) {
      case "server/discover" -> answer(agentRequest, id, discovered(), HOUR_MILLIS, "public");
      case LISTEN -> {
        Map<String, ?> wanted = Untyped.dict(params.get("notifications"));
        if (wanted.containsKey("taskIds")) {
          requireTasks(agent);
        }
        listen(agentRequest, id, wanted);
      }
      case "tasks/get", "tasks/update", "tasks/cancel" -> {
        requireTasks(agent);
        answer(agentRequest, id, features.answerTask(method, params, agent), -1, "private");
      }
      default -> {
        checkArguments(agentRequest.headers(), method, params, agent);
        Map<String, ?> result = features.answer(method, params, agent);
        answer(agentRequest, id, result, CACHEABLE.contains(method) ? 0 : -1, "private");
      }
    }
  }

  private Map<String, ?> discovered() {
    Map<String, Object> capabilities = new LinkedHashMap<>(Features.CAPABILITIES);
    capabilities.putAll(EXTENSIONS);
    return Map.of("supportedVersions", Versions.ALL, "capabilities", capabilities);
  }

  private static void requireTasks(Agent agent) {
    if (!agent.takesTasks()) {
      throw new RpcException(
          RpcException.MISSING_CAPABILITY,
          400,
          "the request must declare the extension " + TASKS,
          Map.of("requiredCapabilities", EXTENSIONS));
    }
  }

  private void answer(
      AgentRequest agentRequest,
      Object id,
      Map<String, ?> result,
      int cachedMillis,
      String cacheScope) {
    Map<String, @Nullable Object> whole = new LinkedHashMap<>();
    whole.put("resultType", "complete");
    whole.putAll(result);
    if (cachedMillis >= 0 && "complete".equals(whole.get("resultType"))) {
      whole.put("ttlMs", cachedMillis);
      whole.put("cacheScope", cacheScope);
    }
    Map<String, @Nullable Object> meta = Untyped.dict(result.get("_meta"));
    meta.put(META + "serverInfo", server);
    whole.put("_meta", meta);
    agentRequest.reply().finish(200, RpcMessage.response(id, whole));
  }

  // ------------------------------------------------------------------------------- validation

  private static void check(
      HttpHeaders headers, String method, Map<String, ?> params, Map<String, ?> meta) {
    if (!(meta.get(META + "protocolVersion") instanceof String version)
        || !(meta.get(META + "clientCapabilities") instanceof Map)) {
      throw RpcException.malformed(
          RpcException.INVALID_PARAMS,
          "_meta: expected " + META + "protocolVersion and " + META + "clientCapabilities");
    }
    checkHeader(headers, Versions.HEADER, version);
    if (!version.equals(Versions.STATELESS)) {
      throw new RpcException(
          RpcException.UNSUPPORTED_VERSION,
          400,
          "Unsupported protocol version",
          Map.of("supported", Versions.ALL, "requested", version));
    }
    checkHeader(headers, "Mcp-Method", method);
    String named = NAMED.get(method);
    if (named != null && params.get(named) instanceof String name) {
      checkHeader(headers, "Mcp-Name", name);
    }
  }

  private void checkArguments(
      HttpHeaders headers, String method, Map<String, ?> params, Conversation agent) {
    if (method.equals("tools/call") && params.get("name") instanceof String tool) {
      features
          .headersOf(tool, Untyped.dict(params.get("arguments")), agent)
          .forEach((name, value) -> checkHeader(headers, name, value));
    }
  }

  private static void checkHeader(HttpHeaders headers, String name, String expected) {
    String found = headers.get(name);
    if (found == null || !isSame(decoded(found.strip()), expected)) {
      throw RpcException.malformed(
          RpcException.HEADER_MISMATCH,
          "Header mismatch: "
              + name
              + (found == null ? " is missing" : " is " + found)
              + ", the body has "
              + expected);
    }
  }

  private static boolean isSame(String found, String expected) {
    return found.equals(expected)
        || (found.endsWith(".0") && found.substring(0, found.length() - 2).equals(expected));
  }

  private static String decoded(String value) {
    if (!value.startsWith("=?base64?") || !value.endsWith("?=")) {
      return value;
    }
    try {
      byte[] text = Base64.getDecoder().decode(value.substring(9, value.length() - 2));
      return new String(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      return value;
    }
  }

  // ----------------------------------------------------------------------------- subscriptions

  private void listen(AgentRequest agentRequest, Object id, Map<String, ?> wanted)
      throws InterruptedException {
    if (!agentRequest.reply().takesEvents()) {
      throw RpcException.invalid("Accept: expected text/event-stream");
    }
    Map<String, @Nullable Object> agreed = new LinkedHashMap<>();
    Set<String> lists = new HashSet<>();
    for (String kind : new String[] {"tools", "prompts", "resources"}) {
      if (Boolean.TRUE.equals(wanted.get(kind + "ListChanged"))) {
        agreed.put(kind + "ListChanged", true);
        lists.add("notifications/" + kind + "/list_changed");
      }
    }
    Map<String, ?> tag = Map.of(META + "subscriptionId", id);
    StreamKeepAlive streamKeepAlive = new StreamKeepAlive(agentRequest, () -> {});
    try (WatchList watched = new WatchList(AgentSession.Owner.of(agentRequest), limits)) {
      if (wanted.get("resourceSubscriptions") instanceof List<?> named) {
        named.forEach(uri -> watched.add(String.valueOf(uri)));
        agreed.put("resourceSubscriptions", named);
      }
      changes.follow(
          agentRequest.realm(),
          agentRequest.login(),
          lists,
          watched.resources(),
          () ->
              agentRequest
                  .reply()
                  .tell(
                      RpcMessage.notification(
                          "notifications/subscriptions/acknowledged",
                          Map.of("_meta", tag, "notifications", agreed))),
          (method, params) -> {
            Map<String, @Nullable Object> tagged = new LinkedHashMap<>(params);
            tagged.put("_meta", tag);
            agentRequest.reply().tell(RpcMessage.notification(method, tagged));
          },
          streamKeepAlive::goesOn);
    }
  }

  /** A request that carries its client's capabilities in {@code _meta}. */
  private static final class Agent extends RequestingAgent {

    Agent(AgentRequest agentRequest, Map<String, ?> params) {
      super(agentRequest, params);
    }

    @Override
    public Map<String, ?> capabilities() {
      return Untyped.dict(meta.get(META + "clientCapabilities"));
    }

    @Override
    public boolean wantsLog(String level) {
      return meta.get(META + "logLevel") instanceof String wanted && isAtLeast(level, wanted);
    }

    @Override
    public void tell(String method, Map<String, ?> params) {
      agentRequest.reply().tell(RpcMessage.notification(method, params));
    }

    @Override
    public void onGone(Runnable action) {
      agentRequest.onGone(action);
    }

    @Override
    public boolean takesAnyValue() {
      return true;
    }

    @Override
    public boolean takesTasks() {
      return Untyped.dict(capabilities().get("extensions")).get(TASKS) instanceof Map;
    }

    @Override
    public int noResource() {
      return RpcException.INVALID_PARAMS;
    }

    @Override
    public @Nullable Map<String, ?> ask(Map<String, Map<String, ?>> requests) {
      return null;
    }
  }
}
