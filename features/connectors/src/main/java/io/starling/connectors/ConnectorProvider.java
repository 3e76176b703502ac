package io.starling.connectors;

import io.starling.connectors.cli.ConnectorCommand;
import io.starling.connectors.cli.WebhookCommand;
import io.starling.connectors.document.ConnectorKind;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.settings.Key;
import java.util.List;

/** Declares connectors and outgoing webhooks. */
@Key(name = "connectors", doc = "HTTP services as procedures, and outgoing webhooks.")
public final class ConnectorProvider implements FeatureProvider<ConnectorSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public ConnectorProvider() {}

  @Override
  public Class<ConnectorSettings> settings() {
    return ConnectorSettings.class;
  }

  @Override
  public Feature open(ConnectorSettings settings, FeatureContext node) {
    return new ConnectorFeature(settings, node);
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new ConnectorKind());
  }

  @Override
  public Metrics metrics() {
    return ConnectorReports.METRICS;
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(ConnectorCommand.class, WebhookCommand.class);
  }
}
