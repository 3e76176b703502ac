package io.starling.agents;

import io.starling.administration.AdminProcedure;
import io.starling.agents.remote.ToolServers;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureException;
import io.starling.kit.session.Door;
import io.starling.router.Router;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Tracer;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What AI agents are served, and the servers whose tools are procedures. */
public final class AgentFeature implements Feature {

  private final Door door;
  private final WrittenDescriptions descriptions;
  private final AgentEndpoint endpoint;
  private final ToolServers servers;
  private volatile @Nullable Router router;

  /**
   * Makes it.
   *
   * @param door by which requests of agents come in
   * @param tracer records them
   * @throws FeatureException when a file with authorities cannot be read
   */
  public AgentFeature(AgentSettings settings, FeatureContext node, Door door, Tracer tracer) {
    this.door = door;
    this.descriptions = new WrittenDescriptions(node.secrets(), settings);
    this.endpoint =
        new AgentEndpoint(
            new AgentEndpoint.Surroundings(
                node.directory(),
                door,
                descriptions,
                this::offers,
                data ->
                    node.loginSecret()
                        .hmac("state of an agent " + Base64.getEncoder().encodeToString(data)),
                node.version(),
                tracer),
            settings);
    this.servers = servers(settings, node);
  }

  private static ToolServers servers(AgentSettings settings, FeatureContext node) {
    try {
      return new ToolServers(
          new ToolServers.Surroundings(
              node::connect,
              node::loop,
              node.origin(),
              node.messageSize(),
              node.values(),
              node.version()),
          settings.servers());
    } catch (IllegalArgumentException unsound) {
      throw new FeatureException("agents.servers: " + unsound.getMessage(), unsound);
    }
  }

  /** Returns another number when somebody in a realm may be offered something else. */
  private long offers(Uri realm) {
    Router started = router;
    return (started == null ? 0 : started.callables(realm)) + descriptions.version();
  }

  @Override
  public Descriptions descriptions() {
    return descriptions;
  }

  @Override
  public List<AdminProcedure> procedures() {
    return descriptions.procedures();
  }

  @Override
  public void addTo(HttpRoutes routes) {
    endpoint.addTo(routes);
  }

  @Override
  public void start(Router started) {
    router = started;
    servers.start();
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    all.add(new Measure("starling.agents.sessions", Map.of(), endpoint.sessions()));
    all.add(new Measure("starling.agents.listening", Map.of(), endpoint.listening()));
    all.add(new Measure("starling.agents.kept.bytes", Map.of(), endpoint.keptBytes()));
    add(all, "starling.agents.requests", "method", endpoint.traffic().requests());
    add(all, "starling.agents.errors", "method", endpoint.traffic().errors());
    add(all, "starling.agents.limits.reached", "limit", endpoint.traffic().limits());
    for (ToolServers.State state : servers.states()) {
      Map<String, String> tags = Map.of("server", state.server());
      all.add(new Measure("starling.agents.server.up", tags, state.problem() == null ? 1 : 0));
      all.add(new Measure("starling.agents.server.tools", tags, state.tools()));
      all.add(new Measure("starling.agents.server.calls", tags, state.calls()));
      all.add(new Measure("starling.agents.server.errors", tags, state.errors()));
    }
    return all;
  }

  private static void add(List<Measure> all, String name, String label, Map<String, Long> numbers) {
    numbers.forEach((each, number) -> all.add(new Measure(name, Map.of(label, each), number)));
  }

  @Override
  public List<Condition> conditions() {
    return List.of(new Condition("tool_server_away", Condition.Severity.WARNING, this::away));
  }

  private Map<String, String> away() {
    Map<String, String> away = new TreeMap<>();
    for (ToolServers.State server : servers.states()) {
      if (server.isAway()) {
        away.put(
            server.server(),
            "the tools of agents.servers."
                + server.server()
                + " cannot be called: "
                + server.problem());
      }
    }
    return away;
  }

  @Override
  public void credentialsChanged(String authid) {
    door.sessions().forget(authid);
  }

  @Override
  public void realmRemoved(Uri realm) {
    descriptions.forget(realm);
  }

  @Override
  public void stop() {
    servers.stop();
  }

  @Override
  public void close() {
    servers.close();
  }
}
