package io.starling.contract.driver;

import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.HttpMessage;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** AI agents that call tools. */
public final class AgentDriver implements Driver {

  private static final String VERSION = "2026-07-28";

  /** Stands for an external MCP server. The node tries to reach it from its start. */
  private final Echo server = new Echo();

  @Override
  public String name() {
    return "agents";
  }

  @Override
  public String feature() {
    return "agents";
  }

  @Override
  public String valueFormat() {
    return "WAMP";
  }

  @Override
  public String configuration() {
    return """
    agents:
      undescribed: [feed.]
      servers:
        echo:
          url: %s/mcp
          realm: bystander
          token: {file: secret}
          headers: {x-token: {file: secret}}
    """
        .formatted(server.url());
  }

  /** Returns the request that calls a tool. */
  public static HttpMessage toolCall(String tool, Map<String, ?> arguments) {
    return request("tools/call", tool, Map.of("name", tool, "arguments", arguments));
  }

  /** Returns a request about a tool or resource. */
  public static HttpMessage request(String method, String name, Map<String, ?> parameters) {
    Map<String, ?> meta =
        Map.of(
            "io.modelcontextprotocol/protocolVersion",
            VERSION,
            "io.modelcontextprotocol/clientCapabilities",
            Map.of());
    Map<String, Object> params = new HashMap<>(parameters);
    params.put("_meta", meta);
    return HttpMessage.post(
        "/mcp/" + Tenant.REALM,
        Map.of("mcp-protocol-version", VERSION, "mcp-method", method, "mcp-name", name),
        Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params));
  }

  private static Map<?, ?> structuredContent(HttpMessage response) {
    return ((Map<?, ?>) response.json()).get("result") instanceof Map<?, ?> result
        ? (Map<?, ?>) result.get("structuredContent")
        : null;
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) throws IOException {
    return new Poller(tenant, inbox) {
      @Override
      HttpMessage request(String feed) {
        return toolCall("feed_next", Map.of("args", List.of(feed)));
      }

      @Override
      Map<?, ?> result(HttpMessage response) {
        return structuredContent(response);
      }
    }.online();
  }

  @Override
  public Sender sender(Tenant tenant) {
    Testbed.get(
        tenant
            .service()
            .register(
                "feed.send",
                call -> {
                  tenant.publish(call.args().getFirst());
                  return Map.of("sent", true);
                }));
    return value -> {
      HttpMessage request = toolCall("feed_send", Map.of("args", Arrays.asList(value)));
      return structuredContent(Http.exchange(tenant, request)) != null;
    };
  }

  @Override
  public List<Object> leakSecrets(Tenant tenant) {
    server.awaitSecret(tenant);
    return List.of();
  }

  @Override
  public void close() {
    server.close();
  }
}
