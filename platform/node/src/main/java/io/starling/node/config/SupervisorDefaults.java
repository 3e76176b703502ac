package io.starling.node.config;

import io.starling.settings.binding.Layers;
import java.util.Map;
import java.util.Set;

/**
 * The defaults of a node that the package's unit, the chart or a Compose file runs. Those
 * supervisors wait long enough for a paced drain.
 *
 * <p>They identify themselves with a variable instead of setting the keys, because a configured
 * timeout would also apply to a {@linkplain EffectiveConfiguration#loneDrainTimeout lone node}.
 */
final class SupervisorDefaults {
  private static final String VARIABLE = "STARLING_SUPERVISOR";
  private static final Set<String> SUPERVISORS = Set.of("systemd", "kubernetes", "compose");

  private SupervisorDefaults() {}

  static void addTo(Layers layers, Map<String, String> environment) {
    if (SUPERVISORS.contains(environment.getOrDefault(VARIABLE, ""))) {
      layers.defaults("limits: {drain-rate: 200, drain-timeout: 60s}");
    }
  }
}
