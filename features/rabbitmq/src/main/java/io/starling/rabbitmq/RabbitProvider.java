package io.starling.rabbitmq;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureLibrary;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.http.ClientTls;
import io.starling.kit.rule.BrokerRuleFeature;
import io.starling.kit.rule.RuleMetrics;
import io.starling.settings.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Declares the RabbitMQ bridge. */
@Key(name = "rabbitmq", doc = "The RabbitMQ bridge.")
public final class RabbitProvider implements FeatureProvider<RabbitSettings> {

  private static final RuleMetrics METRICS =
      new RuleMetrics(new Metrics("starling.rabbitmq"), "RabbitMQ", "confirmed and routed");

  /** Called by {@link java.util.ServiceLoader}. */
  public RabbitProvider() {}

  @Override
  public Class<RabbitSettings> settings() {
    return RabbitSettings.class;
  }

  @Override
  public Feature open(RabbitSettings settings, FeatureContext node) {
    return open(
        settings,
        node,
        () -> FeatureLibrary.load("rabbitmq", AmqpClient.class, "rabbitmq.connections"));
  }

  static Feature open(RabbitSettings settings, FeatureContext node, Supplier<AmqpClient> library) {
    Supplier<RabbitSettings> current = node.credentials().current().follow(settings);
    return new BrokerRuleFeature<>(
        new RabbitBridge(current, node.messaging(), library), METRICS, node);
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new RuleKind());
  }

  @Override
  public List<String> check(RabbitSettings settings) {
    return settings.files().check(new RuleKind());
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(RabbitCommand.class);
  }

  @Override
  public Metrics metrics() {
    return METRICS.declared();
  }

  @Override
  public Map<String, ClientTls> tlsFiles(RabbitSettings settings) {
    Map<String, ClientTls> files = new HashMap<>();
    settings
        .connections()
        .forEach((name, it) -> files.put("rabbitmq.connections." + name + ".tls", it.tlsFiles()));
    return files;
  }
}
