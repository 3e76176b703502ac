package io.starling.postgres;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.settings.Key;
import java.util.List;

/** Declares the PostgreSQL outbox. */
@Key(name = "postgres", doc = "The PostgreSQL outbox.")
public final class PostgresProvider implements FeatureProvider<PostgresSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public PostgresProvider() {}

  @Override
  public Class<PostgresSettings> settings() {
    return PostgresSettings.class;
  }

  @Override
  public Feature open(PostgresSettings settings, FeatureContext node) {
    return new PostgresFeature(node, new Databases(settings, node.messaging().outbound()));
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new OutboxKind());
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(PostgresCommand.class);
  }

  @Override
  public Metrics metrics() {
    return PostgresFeature.METRICS;
  }
}
