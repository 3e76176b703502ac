package io.starling.agents;

import io.starling.agents.remote.ToolServerSettings;
import io.starling.settings.ByteSize;
import io.starling.settings.Key;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The configuration section {@code agents}.
 *
 * @param path the path on {@code http} listeners, to which the realm is appended; empty disables
 *     the endpoint
 */
public record AgentSettings(
    @Key(
            fallback = "/mcp",
            doc =
                "Path under which HTTP listeners serve agents; the realm is appended. An empty"
                    + " path disables agents.")
        String path,
    @Key(
            fallback = "[]",
            doc = "URI prefixes of procedures to expose as tools even without a description.")
        List<String> undescribed,
    @Key(fallback = "5m", min = "1s", max = "24h", doc = "Timeout for a call made by an agent.")
        Duration callTimeout,
    @Key(
            fallback = "1000",
            min = "1",
            max = "100000",
            doc = "Number of tools, prompts or resources per page of a list.")
        int pageSize,
    @Key(
            fallback = "100000",
            min = "1",
            max = "10000000",
            doc =
                "Maximum number of sessions for agents that use an MCP version older than"
                    + " 2026-07-28. At the limit, the client with the most sessions loses its"
                    + " least recently used one. These sessions use at most an eighth of the"
                    + " heap.")
        int sessions,
    @Key(
            fallback = "1d",
            min = "1m",
            max = "365d",
            doc =
                "Time after which an MCP session expires if its client sends no requests"
                    + " and has no open stream.")
        Duration sessionIdle,
    @Key(
            fallback = "4KiB",
            min = "256",
            max = "1MiB",
            doc =
                "Maximum size of the capabilities that a client declares when it opens"
                    + " an MCP session.")
        ByteSize capabilitiesSize,
    @Key(
            fallback = "10000",
            min = "1",
            max = "1000000",
            doc = "Maximum number of resources that one client can watch.")
        int watched,
    @Key(
            fallback = "0",
            min = "1MiB",
            max = "64GiB",
            zero = "an eighth of the heap",
            doc =
                "Memory for the URIs of watched resources. One client can use at most half of the"
                    + " memory that other clients leave free.")
        ByteSize watchedSize,
    @Key(
            fallback = "64MiB",
            min = "1MiB",
            max = "64GiB",
            doc =
                "Memory for events buffered for clients that reconnect to a stream. Above this"
                    + " size, or an eighth of the heap, the oldest streams are evicted.")
        ByteSize keptSize,
    @Key(
            fallback = "128MiB",
            min = "1MiB",
            max = "1GiB",
            doc =
                "Memory for one validation of a schema, of arguments or of a result. A"
                    + " validation fails if it needs more than this, or more than an eighth of"
                    + " the heap.")
        ByteSize checkSize,
    @Key(
            fallback = "{}",
            doc =
                "External MCP servers whose [tools become"
                    + " procedures](agents.md#use-external-mcp-servers), under names"
                    + " that you choose.")
        Map<String, ToolServerSettings> servers) {

  public AgentSettings {
    undescribed = List.copyOf(undescribed);
    servers = Map.copyOf(servers);
  }

  private static long eighthOfHeap() {
    return Runtime.getRuntime().maxMemory() / 8;
  }

  /** Returns the memory limit for all sessions, in bytes. */
  long sessionsMax() {
    return eighthOfHeap();
  }

  /** Returns the memory limit for the URIs of watched resources, in bytes. */
  long watchedMax() {
    return watchedSize.bytes() == 0 ? eighthOfHeap() : watchedSize.bytes();
  }

  /** Returns the memory limit for buffered events, in bytes. */
  long keptMax() {
    return Math.min(keptSize.bytes(), eighthOfHeap());
  }

  /** Returns the memory limit for one validation, in bytes. */
  long checkMax() {
    return Math.min(checkSize.bytes(), eighthOfHeap());
  }
}
