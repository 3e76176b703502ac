package io.starling.distribution.feature;

import io.starling.agents.AgentFeature;
import io.starling.agents.AgentSettings;
import io.starling.bridge.BridgeFeature;
import io.starling.bridge.BridgeSettings;
import io.starling.events.EventFeature;
import io.starling.events.EventSettings;
import io.starling.events.consumer.ConsumerFeature;
import io.starling.events.consumer.ConsumerSettings;
import io.starling.gateway.api.GatewayFeature;
import io.starling.gateway.api.GatewaySettings;
import io.starling.kafka.feature.KafkaFeature;
import io.starling.kafka.feature.KafkaSettings;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.security.model.Cidr;
import io.starling.settings.Key;
import java.util.Collection;
import java.util.List;

/** The features of a node: the section of each, and how the feature is made of it. */
public record FeatureSettings(
    @Key(doc = "Durable events.") EventSettings events,
    @Key(doc = "Durable consumers.") ConsumerSettings consumers,
    @Key(doc = "The HTTP API gateway.") GatewaySettings gateway,
    @Key(doc = "AI agents (MCP).") AgentSettings agents,
    @Key(doc = "The Kafka bridge.") KafkaSettings kafka,
    @Key(doc = "Bridges to other clusters.") BridgeSettings bridges,
    @Key(doc = "Trace export.") TelemetrySettings telemetry) {

  /**
   * Makes the features, in the order in which they start.
   *
   * @param taken paths that listeners serve themselves
   * @param reachable networks besides those of the configuration that the gateway may forward to
   * @throws io.starling.kit.FeatureException when one cannot be made
   */
  public List<Feature> open(FeatureContext node, Collection<String> taken, List<Cidr> reachable) {
    Feature traces = telemetry.open(node);
    GatewaySettings reaching = gateway.withReachable(reachable);
    ConsumerFeature readers = new ConsumerFeature(consumers, node);
    return List.of(
        traces,
        new EventFeature(events, node, readers::places),
        readers,
        new GatewayFeature(reaching, node, taken, traces.tracer()),
        new AgentFeature(agents, node, reaching.door(node), traces.tracer()),
        new KafkaFeature(kafka, node, traces.tracer(), KafkaLibrary::provider),
        new BridgeFeature(bridges, node));
  }
}
