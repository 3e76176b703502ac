package io.starling.graphql;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.settings.Key;
import java.util.List;
import java.util.stream.Stream;

/** Declares the GraphQL gateway. */
@Key(name = "graphql", doc = "The GraphQL gateway.")
public final class GraphqlProvider implements FeatureProvider<GraphqlSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public GraphqlProvider() {}

  @Override
  public Class<GraphqlSettings> settings() {
    return GraphqlSettings.class;
  }

  @Override
  public Feature open(GraphqlSettings settings, FeatureContext node) {
    return new GraphqlFeature(settings, node);
  }

  @Override
  public List<String> paths(GraphqlSettings settings) {
    return Stream.concat(Stream.of(settings.prefix()), settings.targets().keySet().stream())
        .filter(path -> !path.isEmpty())
        .distinct()
        .toList();
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new SchemaKind());
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(GraphqlCommand.class);
  }

  @Override
  public Metrics metrics() {
    return GraphqlFeature.METRICS;
  }
}
