package io.starling.agents;

import io.starling.gateway.api.GatewaySettings;
import io.starling.gateway.testing.SmallNode;
import io.starling.router.port.Tracer;

/** Starts small nodes that serve agents. */
public final class AgentNode {

  private AgentNode() {}

  /** Starts one as its sections {@code agents} and {@code gateway} have it. */
  public static SmallNode start(String configuration) {
    return SmallNode.start(
        configuration,
        (written, node) ->
            new AgentFeature(
                written.section("agents").as(AgentSettings.class),
                node,
                written.section("gateway").as(GatewaySettings.class).door(node),
                Tracer.NONE));
  }
}
