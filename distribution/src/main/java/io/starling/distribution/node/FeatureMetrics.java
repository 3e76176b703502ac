package io.starling.distribution.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.starling.kit.Feature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the features of a node measure.
 *
 * <p>Threads: one at a time.
 */
final class FeatureMetrics {

  private final Feature features;
  private final MeterRegistry registry;
  private final Map<String, MultiGauge> gauges = new HashMap<>();

  FeatureMetrics(Feature features, MeterRegistry registry) {
    this.features = features;
    this.registry = registry;
  }

  /** Takes up what there is now. */
  void update() {
    Map<String, List<MultiGauge.Row<?>>> rows = new HashMap<>();
    gauges.keySet().forEach(name -> rows.put(name, new ArrayList<>()));
    for (Feature.Measure measure : features.measures()) {
      List<Tag> tags = new ArrayList<>();
      measure.tags().forEach((name, value) -> tags.add(Tag.of(name, value)));
      rows.computeIfAbsent(measure.name(), _ -> new ArrayList<>())
          .add(MultiGauge.Row.of(Tags.of(tags), measure::value));
    }
    rows.forEach(
        (name, all) ->
            gauges
                .computeIfAbsent(name, _ -> MultiGauge.builder(name).register(registry))
                .register(all, true));
  }
}
