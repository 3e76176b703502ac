package io.starling.gateway.api;

import io.starling.kit.testing.SmallNode;
import io.starling.router.port.Tracer;
import java.util.List;

/** Starts a {@link SmallNode} with the HTTP API gateway. */
public final class GatewayNode {

  private GatewayNode() {}

  /** Starts a node whose gateway reads the section {@code gateway}. */
  public static SmallNode start(String configuration) {
    return SmallNode.start(
        configuration,
        (written, node) ->
            new GatewayFeature(
                written.section("gateway").as(GatewaySettings.class),
                node,
                List.of("/ws"),
                Tracer.NONE));
  }
}
