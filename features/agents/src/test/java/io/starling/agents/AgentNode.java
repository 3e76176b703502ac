package io.starling.agents;

import io.starling.administration.AdminProcedure;
import io.starling.contracts.ContractProvider;
import io.starling.contracts.ContractSettings;
import io.starling.kit.Condition;
import io.starling.kit.Extensions;
import io.starling.kit.Feature;
import io.starling.kit.testing.SmallNode;
import io.starling.router.Router;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Tracer;
import io.starling.transport.http.HttpRoutes;
import java.time.Duration;
import java.util.List;

/** Starts small nodes that serve agents. */
public final class AgentNode {

  private AgentNode() {}

  /** Starts one as its sections {@code agents} and {@code gateway} have it. */
  public static SmallNode start(String configuration) {
    return SmallNode.start(
        configuration,
        (written, node) -> {
          Feature contracts =
              new ContractProvider()
                  .open(written.section("contracts").as(ContractSettings.class), node);
          return new WithContracts(
              new AgentFeature(
                  written.section("agents").as(AgentSettings.class),
                  node,
                  node.endpoints().newDoor(),
                  Tracer.NONE,
                  contracts.extensions().get(Descriptions.class, Descriptions.NONE)),
              contracts);
        });
  }

  /** The agents' feature, and the feature that stores descriptions. */
  private record WithContracts(Feature agents, Feature contracts) implements Feature {

    @Override
    public Extensions extensions() {
      return contracts.extensions();
    }

    @Override
    public List<AdminProcedure> procedures() {
      return contracts.procedures();
    }

    @Override
    public void addTo(HttpRoutes routes) {
      agents.addTo(routes);
    }

    @Override
    public void start(Router router) {
      agents.start(router);
    }

    @Override
    public List<Measure> measures() {
      return agents.measures();
    }

    @Override
    public List<Condition> conditions() {
      return agents.conditions();
    }

    @Override
    public void credentialsChanged(String authid) {
      agents.credentialsChanged(authid);
    }

    @Override
    public void stop() {
      agents.stop();
    }

    @Override
    public void finish(Duration patience) {
      agents.finish(patience);
    }

    @Override
    public void close() {
      agents.close();
    }
  }
}
