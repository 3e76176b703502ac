package io.starling.contract;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.router.port.Outlet;
import io.starling.settings.Key;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A feature that gives the tests access to a node's store and to its other features. */
@Key(name = "probe", doc = "Access for tests.")
public final class Probe implements FeatureProvider<Probe.Settings> {

  /** The context of each node that has started, by node name. */
  static final Map<String, FeatureContext> NODES = new ConcurrentHashMap<>();

  /** The outlet of every node. It takes only its own topic. */
  static final Faults FAULTS = new Faults();

  public record Settings(@Key(fallback = "true", doc = "Registers the node.") boolean enabled) {}

  @Override
  public Class<Settings> settings() {
    return Settings.class;
  }

  @Override
  public Feature open(Settings settings, FeatureContext node) {
    if (settings.enabled()) {
      NODES.put(node.cluster().nodeName(), node);
    }
    return new Feature() {
      @Override
      public Outlet outlet() {
        return FAULTS;
      }
    };
  }
}
