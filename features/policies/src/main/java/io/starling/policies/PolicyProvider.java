package io.starling.policies;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.settings.Key;
import java.util.List;

/** Declares call policies. */
@Key(name = "policies", doc = "Limits for [call policies](call-policies.md).")
public final class PolicyProvider implements FeatureProvider<PolicySettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public PolicyProvider() {}

  @Override
  public Class<PolicySettings> settings() {
    return PolicySettings.class;
  }

  @Override
  public Feature open(PolicySettings settings, FeatureContext node) {
    return new PolicyFeature(settings, node);
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new PolicyKind());
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(PolicyCommand.class);
  }

  @Override
  public Metrics metrics() {
    return PolicyMetrics.METRICS;
  }
}
