package io.starling.agents.remote;

import io.starling.agents.rpc.RpcMessage;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches a server's tool list.
 *
 * <p>Threads: safe for all; waits for the server.
 */
final class ToolList {

  private static final Logger LOG = LoggerFactory.getLogger(ToolList.class);

  /** A server that filters its tools can have some pages without any. */
  private static final int EMPTY_PAGES_MAX = 50;

  private final String server;
  private final ToolServerSettings settings;
  private final McpClient client;

  ToolList(String server, ToolServerSettings settings, McpClient client) {
    this.server = server;
    this.settings = settings;
    this.client = client;
  }

  /**
   * Returns the tools by procedure URI.
   *
   * @param limit the deadline for all pages, because the list may be endless
   * @throws ServerFailure if the server returns no list, too many tools, or an endless list
   */
  Map<Uri, RemoteTool> read(TimeLimit limit) throws InterruptedException {
    Map<Uri, RemoteTool> found = new LinkedHashMap<>();
    Object cursor = null;
    int emptyPages = 0;
    do {
      Map<String, ?> params = cursor == null ? Map.of() : Map.of("cursor", cursor);
      Map<String, @Nullable Object> page =
          client.ask(new Question("tools/list", params, limit.left()));
      if (!(page.get("tools") instanceof List<?> list)) {
        throw ServerFailure.away("the server's response has no list of tools");
      }
      int before = found.size();
      list.forEach(each -> add(found, Untyped.dict(each)));
      Object next = page.get("nextCursor");
      if (next != null
          && found.size() == before
          && (next.equals(cursor) || ++emptyPages > EMPTY_PAGES_MAX)) {
        throw ServerFailure.away(
            "the server's list of tools does not end: its nextCursor leads to no new tools");
      }
      cursor = next;
      if (found.size() > settings.tools()) {
        throw ServerFailure.away(
            "the server has more than "
                + settings.tools()
                + " tools; raise agents.servers."
                + server
                + ".tools");
      }
    } while (cursor != null);
    return found;
  }

  private void add(Map<Uri, RemoteTool> found, Map<String, @Nullable Object> told) {
    if (Untyped.dict(told.get("_meta")).containsKey(RpcMessage.ORIGIN)) {
      return; // Otherwise two nodes that import each other would add tools endlessly.
    }
    String prefix = settings.prefix() == null ? "mcp." + server + "." : settings.prefix();
    try {
      RemoteTool tool = RemoteTool.of(told, server, prefix);
      RemoteTool other = found.putIfAbsent(tool.uri(), tool);
      if (other != null) {
        throw new IllegalArgumentException("would get the same procedure URI as " + other.name());
      }
    } catch (IllegalArgumentException unsound) {
      LOG.atWarn()
          .addKeyValue("server", server)
          .addKeyValue("tool", told.get("name"))
          .addKeyValue("error", unsound.getMessage())
          .log("skipping a tool of an MCP server");
    }
  }
}
