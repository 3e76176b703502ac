package io.starling.rabbitmq;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureLibrary;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.http.ClientTls;
import io.starling.settings.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Declares the RabbitMQ bridge. */
@Key(name = "rabbitmq", doc = "The RabbitMQ bridge.")
public final class RabbitProvider implements FeatureProvider<RabbitSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public RabbitProvider() {}

  @Override
  public Class<RabbitSettings> settings() {
    return RabbitSettings.class;
  }

  @Override
  public Feature open(RabbitSettings settings, FeatureContext node) {
    return new RabbitFeature(
        settings,
        node,
        () -> FeatureLibrary.load("rabbitmq", AmqpClient.class, "rabbitmq.connections"));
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
    return RabbitFeature.METRICS;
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
