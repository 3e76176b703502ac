package io.starling.presence;

import io.starling.kit.Condition;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.presence.state.Limit;
import io.starling.presence.state.PresenceSettings;
import io.starling.presence.state.Tracker;
import io.starling.router.Router;
import io.starling.router.port.Services;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Wires presence into a node, and reports its metrics and its alarm. */
final class PresenceFeature implements Feature {

  static final Metrics METRICS = new Metrics("starling.presence");

  private static final Metric MEMBERS =
      METRICS.gauge("members", "Memberships of this node's sessions in presence rooms.", "realm");
  private static final Metric BATCHES =
      METRICS.counter("batches", "Batches of presence changes published to this node's watchers.");
  private static final Metric REFUSED =
      METRICS.counter("refused", "Presence joins and updates that a limit refused.", "limit");
  private static final Metric SKIPPED =
      METRICS.counter(
          "skipped", "Presence changes from other nodes that did not fit in the memory budget.");

  private final FeatureContext node;
  private final TrackerHost host;
  private final PresenceProcedures procedures;

  PresenceFeature(PresenceSettings settings, FeatureContext node) {
    this.node = node;
    this.host = new TrackerHost(new Tracker(settings, node.messaging().budget()));
    this.procedures = new PresenceProcedures(host, settings.stateSize(), host::executeAfterIo);
  }

  @Override
  public Services services() {
    return procedures;
  }

  @Override
  public void start(Router router) {
    host.start(router, node.messaging().loop());
    PeerChannel.open(router, host);
  }

  @Override
  public List<Measure> measures() {
    List<Measure> all = new ArrayList<>();
    host.query((tracker, _) -> tracker.members())
        .forEach((realm, members) -> all.add(MEMBERS.of(members, realm.text())));
    all.add(BATCHES.of(host.batches()));
    all.add(SKIPPED.of(host.query((tracker, _) -> tracker.skipped())));
    for (Limit limit : Limit.values()) {
      all.add(REFUSED.of(procedures.refusals(limit), limit.key()));
    }
    return all;
  }

  @Override
  public List<Condition> conditions() {
    return List.of(
        new Condition("presence_incomplete", Condition.Severity.WARNING, this::incompleteNodes));
  }

  private Map<String, String> incompleteNodes() {
    return host.query(Tracker::incompleteNodes).stream()
        .collect(
            Collectors.toMap(
                other -> other,
                other ->
                    String.format(
                            Locale.ROOT,
                            "node %s has no memory for some presence members from node %s, so its"
                                + " watchers do not see those members;",
                            node.cluster().nodeName(),
                            other)
                        + " give all nodes the same limits.memory-budget, or raise it"));
  }

  @Override
  public void close() {
    host.close();
  }
}
