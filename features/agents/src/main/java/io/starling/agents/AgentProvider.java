package io.starling.agents;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.http.ClientTls;
import io.starling.router.port.Descriptions;
import io.starling.settings.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Declares the MCP endpoint for AI agents, and the external tool servers. */
@Key(name = "agents", doc = "AI agents (MCP).")
public final class AgentProvider implements FeatureProvider<AgentSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public AgentProvider() {}

  @Override
  public Class<AgentSettings> settings() {
    return AgentSettings.class;
  }

  @Override
  public Feature open(AgentSettings settings, FeatureContext node) {
    Descriptions descriptions =
        node.features().extensions().get(Descriptions.class, Descriptions.NONE);
    return new AgentFeature(
        settings, node, node.endpoints().newDoor(), node.messaging().tracer(), descriptions);
  }

  @Override
  public List<String> paths(AgentSettings settings) {
    return settings.path().isEmpty() ? List.of() : List.of(settings.path());
  }

  @Override
  public Metrics metrics() {
    return AgentFeature.METRICS;
  }

  @Override
  public Map<String, ClientTls> tlsFiles(AgentSettings settings) {
    Map<String, ClientTls> files = new HashMap<>();
    settings
        .servers()
        .forEach(
            (name, it) -> files.put("agents.servers." + name + ".ca", ClientTls.trusting(it.ca())));
    return files;
  }
}
