package io.starling.node.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.Metrics;
import io.starling.router.port.Services;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class FeaturesTest {
  private final List<String> seen = new CopyOnWriteArrayList<>();

  @Test
  void featuresStopTogetherAndThenCloseInReverse() {
    Features features = new Features(List.of(new Recorder("a"), new Recorder("b")));

    features.stop();
    features.close();

    assertThat(seen)
        .containsExactlyInAnyOrder("stop b", "stop a", "close b", "close a")
        .endsWith("close b", "close a");
  }

  @Test
  void aFeatureHasOnlyWhatItNeeds() {
    Features features = new Features(List.of(new Feature() {}, new Recorder("a")));

    assertThat(features.services()).isSameAs(Services.NONE);
    assertThat(features.conditions()).extracting(Condition::name).containsExactly("a");
    assertThat(features.measures()).extracting(Feature.Measure::name).containsExactly("test.a");
  }

  private final class Recorder implements Feature {
    private final String name;

    Recorder(String name) {
      this.name = name;
    }

    @Override
    public List<Condition> conditions() {
      return List.of(new Condition(name, Condition.Severity.WARNING, Map::of));
    }

    @Override
    public List<Measure> measures() {
      return List.of(new Metrics("test").gauge(name, "One.").of(1));
    }

    @Override
    public void stop() {
      seen.add("stop " + name);
    }

    @Override
    public void close() {
      seen.add("close " + name);
    }
  }
}
