package io.starling.postgres;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.http.ClientTls;
import io.starling.settings.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
    return new PostgresFeature(
        node,
        new Databases(node.credentials().current().follow(settings), node.messaging().outbound()));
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

  @Override
  public Map<String, ClientTls> tlsFiles(PostgresSettings settings) {
    Map<String, ClientTls> files = new HashMap<>();
    settings
        .connections()
        .forEach(
            (name, it) -> files.put("postgres.connections." + name + ".tls", it.parsed().tls()));
    return files;
  }
}
