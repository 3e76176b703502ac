package io.starling.agents.remote;

import io.netty.channel.EventLoop;
import io.starling.agents.rpc.Versions;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.session.ActingSession;
import io.starling.kit.session.ServingSession;
import io.starling.router.port.Origin;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The MCP servers whose tools are procedures of realms.
 *
 * <pre>{@code
 * ToolServers servers = new ToolServers(surroundings, () -> current.get().servers());
 * servers.start();
 * }</pre>
 *
 * <p>Threads: safe for all.
 */
public final class ToolServers implements AutoCloseable {

  /**
   * The dependencies of the MCP clients.
   *
   * @param connector opens sessions on the router
   * @param loops supplies the event loops for connections
   * @param origin the origin of clients that need no authentication
   * @param messageMax the maximum size of a server's message, in bytes
   * @param values the memory for call arguments and results
   * @param version the Starling version
   */
  public record Surroundings(
      ActingSession.Connector connector,
      Supplier<EventLoop> loops,
      OutboundPolicy outbound,
      Origin origin,
      int messageMax,
      ValueMemory values,
      String version) {}

  /**
   * A server's status.
   *
   * @param problem why its tools cannot be called; null if they can
   * @param tools the number of registered tools
   * @param calls the calls so far
   * @param errors the failed calls
   */
  public record State(String server, @Nullable String problem, int tools, long calls, long errors) {

    /** Returns whether the last attempt to use the server failed. */
    public boolean isAway() {
      return problem != null && !problem.equals(ToolServer.NOT_YET);
    }
  }

  private record Server(String name, ToolServer server, ServerRequests requests) {}

  private final List<Server> servers = new ArrayList<>();

  /**
   * Creates the clients, which connect after {@link #start}.
   *
   * @throws IllegalArgumentException if a CA file contains no certificate
   */
  public ToolServers(
      Surroundings surroundings, Supplier<Map<String, ToolServerSettings>> settings) {
    settings
        .get()
        .forEach(
            (name, one) ->
                servers.add(
                    server(surroundings, name, () -> settings.get().getOrDefault(name, one))));
  }

  private static Server server(
      Surroundings surroundings, String name, Supplier<ToolServerSettings> current) {
    ToolServerSettings settings = current.get();
    ServerRequests requests =
        new ServerRequests(
            current, surroundings.loops(), surroundings.outbound(), surroundings.messageMax());
    McpClient client =
        new McpClient(requests, settings.connectTimeout(), Versions.server(surroundings.version()));
    Uri realm = Uri.of(settings.realm());
    ToolServer server =
        new ToolServer(
            name,
            settings,
            client,
            ended ->
                ServingSession.open(
                    surroundings.connector(),
                    surroundings.origin(),
                    realm,
                    name,
                    surroundings.values(),
                    ended));
    return new Server(name, server, requests);
  }

  /** Starts connecting to the servers. Their realms need not exist yet. */
  public void start() {
    servers.forEach(each -> Thread.startVirtualThread(each.server));
  }

  public List<State> states() {
    return servers.stream()
        .map(
            each -> {
              ToolCalls calls = each.server.calls();
              return new State(
                  each.name,
                  each.server.problem(),
                  each.server.tools().size(),
                  calls.count(),
                  calls.errors());
            })
        .toList();
  }

  /** Stops refreshing the tool lists. Open calls are still answered. */
  public void stop() {
    servers.forEach(each -> each.server.stop());
  }

  @Override
  public void close() {
    stop();
    servers.forEach(each -> each.requests.close());
  }
}
