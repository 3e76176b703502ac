package io.starling.agents;

import io.starling.agents.remote.ToolServers;
import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureException;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.session.Door;
import io.starling.router.Router;
import io.starling.router.policy.CallPolicies;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Tracer;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the MCP endpoint, and imports the tools of external MCP servers as procedures. */
public final class AgentFeature implements Feature {

  static final Metrics METRICS = new Metrics("starling.agents");

  private static final Metric SESSIONS =
      METRICS.gauge(
          "sessions", "Sessions of agents that use an MCP version older than 2026-07-28.");
  private static final Metric LISTENING =
      METRICS.gauge("listening", "Open streams that notify agents of changes.");
  private static final Metric KEPT_BYTES =
      METRICS.gauge(
          "kept.bytes",
          "Bytes of events buffered for agents that reconnect to a stream (agents.kept-size).");
  private static final Metric REQUESTS =
      METRICS.counter("requests", "Requests from AI agents.", "method");
  private static final Metric ERRORS =
      METRICS.counter("errors", "Agent requests that failed with a protocol error.", "method");
  private static final Metric LIMITS_REACHED =
      METRICS.counter(
          "limits.reached", "Times that an agent limit, such as check_size, was reached.", "limit");
  private static final Metric SERVER_UP =
      METRICS.gauge(
          "server.up", "1 if the MCP server's tools can be called, otherwise 0.", "server");
  private static final Metric SERVER_TOOLS =
      METRICS.gauge(
          "server.tools", "The server's tools that are registered as procedures.", "server");
  private static final Metric SERVER_CALLS =
      METRICS.counter("server.calls", "Calls to the server's tools from this node.", "server");
  private static final Metric SERVER_ERRORS =
      METRICS.counter("server.errors", "Calls to the server's tools that failed.", "server");

  private static final CallPolicies NO_POLICIES = new CallPolicies();

  private final Door door;
  private final Descriptions descriptions;
  private final AgentEndpoint endpoint;
  private final ToolServers servers;
  private volatile @Nullable Router router;

  /**
   * Creates the endpoint and the clients of the external servers.
   *
   * @param door admits agents' HTTP requests
   * @param tracer traces those requests
   * @param descriptions the descriptions that administrators have loaded
   * @throws FeatureException if a CA file cannot be read
   */
  public AgentFeature(
      AgentSettings settings,
      FeatureContext node,
      Door door,
      Tracer tracer,
      Descriptions descriptions) {
    this.door = door;
    this.descriptions = descriptions;
    this.endpoint =
        new AgentEndpoint(
            new AgentEndpoint.Surroundings(
                node.realms().directory(),
                node.realms().secrets()::incarnation,
                door,
                descriptions,
                this::offers,
                (realm, procedure) ->
                    node.features()
                        .extensions()
                        .get(CallPolicies.class, NO_POLICIES)
                        .isDurable(realm, procedure),
                data ->
                    node.credentials()
                        .loginSecret()
                        .hmac("state of an agent " + Base64.getEncoder().encodeToString(data)),
                node.version(),
                tracer),
            settings);
    this.servers = servers(settings, node);
  }

  private static ToolServers servers(AgentSettings settings, FeatureContext node) {
    Supplier<AgentSettings> current = node.credentials().current().follow(settings);
    try {
      return new ToolServers(
          new ToolServers.Surroundings(
              node.messaging()::connect,
              node.messaging()::loop,
              node.messaging().outbound(),
              node.messaging().origin(),
              node.messaging().messageSize(),
              node.messaging().values(),
              node.version()),
          () -> current.get().servers());
    } catch (IllegalArgumentException unsound) {
      throw new FeatureException("agents.servers: " + unsound.getMessage(), unsound);
    }
  }

  /** Returns a counter that changes when any user's catalog in the realm may have changed. */
  private long offers(Uri realm) {
    Router started = router;
    return (started == null ? 0 : started.callables(realm)) + descriptions.version();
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
    all.add(SESSIONS.of(endpoint.sessions()));
    all.add(LISTENING.of(endpoint.listening()));
    all.add(KEPT_BYTES.of(endpoint.keptBytes()));
    endpoint.traffic().requests().forEach((method, count) -> all.add(REQUESTS.of(count, method)));
    endpoint.traffic().errors().forEach((method, count) -> all.add(ERRORS.of(count, method)));
    endpoint.traffic().limits().forEach((limit, count) -> all.add(LIMITS_REACHED.of(count, limit)));
    for (ToolServers.State state : servers.states()) {
      all.add(SERVER_UP.of(state.problem() == null ? 1 : 0, state.server()));
      all.add(SERVER_TOOLS.of(state.tools(), state.server()));
      all.add(SERVER_CALLS.of(state.calls(), state.server()));
      all.add(SERVER_ERRORS.of(state.errors(), state.server()));
    }
    return all;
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
  public void stop() {
    servers.stop();
  }

  @Override
  public void finish(Duration patience) {
    endpoint.stop();
  }

  @Override
  public void close() {
    servers.close();
  }
}
