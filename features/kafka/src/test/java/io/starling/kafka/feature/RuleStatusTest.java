package io.starling.kafka.feature;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RuleStatusTest {

  @Test
  void aProblemOnAnyNodeShowsInTheSum() {
    Map<String, ?> healthy =
        Map.of(
            "sent",
            2L,
            "consumers",
            List.of("a"),
            "connections",
            Map.of("default", Map.of("away", false), "other", "not on this node"));
    Map<String, ?> troubled =
        Map.of(
            "sent",
            3L,
            "last_error",
            "refused",
            "consumers",
            List.of("b"),
            "connections",
            Map.of("default", Map.of("away", true), "other", Map.of("away", false)));

    assertThat(RuleStatus.add(healthy, troubled))
        .isEqualTo(
            Map.of(
                "sent",
                5L,
                "last_error",
                "refused",
                "consumers",
                List.of("a", "b"),
                "connections",
                Map.of("default", Map.of("away", true), "other", Map.of("away", false))));
  }
}
