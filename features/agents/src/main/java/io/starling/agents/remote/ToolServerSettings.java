package io.starling.agents.remote;

import io.starling.settings.Applies;
import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import io.starling.settings.Secret;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An MCP server whose tools are procedures: {@code agents.servers.NAME}. */
public record ToolServerSettings(
    @Key(
            applies = Applies.AT_RESTART_WITH_SECTION,
            doc = "The server's URL, such as `https://tools.example.com/mcp`.")
        String url,
    @Key(doc = "Realm in which the server's tools are registered.") String realm,
    @Key(
            unset = "`mcp.NAME.`",
            doc = "URI prefix for the procedures. Each tool's name is appended.")
        @Nullable String prefix,
    @Key(
            unset = "none",
            applies = Applies.AT_RELOAD,
            doc = "Bearer token that the node sends to the server.")
        @Nullable Secret token,
    @Key(
            fallback = "{}",
            applies = Applies.AT_RELOAD,
            doc = "Additional request headers, such as `X-Api-Key`.")
        Map<String, Secret> headers,
    @Key(
            unset = "Java's default authorities",
            applies = Applies.AT_RELOAD,
            doc = "PEM file with the certificate authorities to trust for the server.")
        @Nullable Path ca,
    @Key(fallback = "10s", min = "100ms", max = "10m", doc = "Connect timeout.")
        Duration connectTimeout,
    @Key(fallback = "5m", min = "100ms", max = "24h", doc = "Timeout for one tool call.")
        Duration callTimeout,
    @Key(
            fallback = "1m",
            min = "1s",
            max = "1d",
            doc =
                "Interval at which the node reloads the tool list, even without a change"
                    + " notification.")
        Duration refresh,
    @Key(
            fallback = "1000",
            min = "1",
            max = "1000000",
            doc =
                "Maximum number of open calls. Further calls are routed to other nodes, or"
                    + " refused.")
        int calls,
    @Key(
            fallback = "10000",
            min = "1",
            max = "1000000",
            doc =
                "Maximum number of tools. If the server has more tools, the node logs a warning and"
                    + " does not use the server.")
        int tools) {

  public ToolServerSettings {
    headers = Map.copyOf(headers);
    try {
      Address.of(url);
    } catch (IllegalArgumentException unsound) {
      throw ConfigException.of("url", String.valueOf(unsound.getMessage()));
    }
  }
}
