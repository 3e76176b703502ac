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
   * What they work with.
   *
   * @param connector connects them to the router
   * @param loops gives the event loops that their connections live on
   * @param origin of clients that need no proof of who they are
   * @param messageMax the longest message of a server, in bytes
   * @param values the memory for what is in calls and answers
   * @param version of this software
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
   * How a server is.
   *
   * @param problem why its tools cannot be called; null when they can
   * @param tools how many are procedures
   * @param calls so far
   * @param errors of these
   */
  public record State(String server, @Nullable String problem, int tools, long calls, long errors) {

    /** Returns whether it was tried in vain. */
    public boolean isAway() {
      return problem != null && !problem.equals(ToolServer.NOT_YET);
    }
  }

  private record Server(String name, ToolServer server, ServerRequests requests) {}

  private final List<Server> servers = new ArrayList<>();

  /**
   * Makes them; {@link #start} follows.
   *
   * @throws IllegalArgumentException when a file with authorities has none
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

  /** Begins to ask the servers; the realms may come later. */
  public void start() {
    servers.forEach(each -> Thread.startVirtualThread(each.server));
  }

  /** Returns how each server is. */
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

  /** Takes up no more; calls that are open are answered. */
  public void stop() {
    servers.forEach(each -> each.server.stop());
  }

  @Override
  public void close() {
    stop();
    servers.forEach(each -> each.requests.close());
  }
}
