package io.starling.faulty;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Declares a feature that shows that the contract test can fail. It does not check its files. */
@Key(name = "faulty", doc = "Breaks the feature contract.")
public final class FaultyProvider implements FeatureProvider<FaultyProvider.Settings> {

  public record Settings(@Key(fallback = "[]", doc = "Files with documents.") List<Path> files) {}

  @Override
  public Class<Settings> settings() {
    return Settings.class;
  }

  @Override
  public Feature open(Settings settings, FeatureContext node) {
    return new FaultyFeature(node);
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return Stream.of(FaultyKind.values()).<DocumentKind<?>>map(FaultyKind::kind).toList();
  }

  @Override
  public Metrics metrics() {
    Metrics metrics = new Metrics("starling.faulty");
    metrics.counter("unplotted", "Is on no dashboard.");
    return metrics;
  }
}
