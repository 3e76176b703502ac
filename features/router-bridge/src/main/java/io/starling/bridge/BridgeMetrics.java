package io.starling.bridge;

import io.starling.bridge.crossing.Traffic;
import io.starling.bridge.document.SpanDocument;
import io.starling.bridge.document.SpanId;
import io.starling.bridge.document.StoredBridge;
import io.starling.kit.Feature.Measure;
import io.starling.kit.Metric;
import io.starling.kit.Metrics;
import io.starling.kit.document.Document;
import io.starling.kit.history.BacklogMetrics;
import io.starling.kit.history.Pending;
import java.util.ArrayList;
import java.util.List;

/** The metrics of bridges. Only a bridge's owner reports them. */
final class BridgeMetrics {

  static final Metrics ALL = new Metrics("starling.bridge");

  private static final String[] SPAN = {"bridge", "realm"};
  private static final String[] WAY = {"bridge", "realm", "direction"};

  private static final Metric UP =
      ALL.gauge("up", "1 if a bridge that this node owns is open, otherwise 0.", SPAN);
  private static final BacklogMetrics BACKLOG =
      BacklogMetrics.declare(ALL, "Local durable events that have not been forwarded yet.", SPAN);
  private static final Metric IN_FLIGHT =
      ALL.gauge("in.flight", "Events that were sent and are not acknowledged yet.", SPAN);
  private static final Metric EVENTS =
      ALL.counter("events", "Events forwarded by the bridge.", WAY);
  private static final Metric EVENTS_LOST =
      ALL.counter("events.lost", "Events that the bridge did not forward, for any reason.", WAY);
  private static final Metric DEAD_LETTERS =
      ALL.counter(
          "dead.letters", "Durable events that the bridge published to a dead-letter topic.", WAY);
  private static final Metric CALLS = ALL.counter("calls", "Calls forwarded by the bridge.", WAY);

  private BridgeMetrics() {}

  static List<Measure> of(Bridges bridges, String node) {
    List<Measure> all = new ArrayList<>();
    for (Span span : bridges.spans()) {
      SpanId id = span.id();
      all.add(UP.of(span.state().kind() == SpanState.Kind.OPEN ? 1 : 0, id.bridge(), id.realm()));
      all.add(IN_FLIGHT.of(span.inFlight(), id.bridge(), id.realm()));
      add(all, span.ledger().out(), id.bridge(), id.realm(), "out");
      add(all, span.ledger().in(), id.bridge(), id.realm(), "in");
    }
    for (Document<StoredBridge> bridge : bridges.documents().all()) {
      if (bridges.owner(bridge).equals(node)) {
        bridge.content().bridge().realms().forEach(shared -> add(all, bridges, bridge, shared));
      }
    }
    return all;
  }

  private static void add(List<Measure> all, Traffic traffic, String... labels) {
    all.add(EVENTS.of(traffic.events(), labels));
    all.add(EVENTS_LOST.of(traffic.lost(), labels));
    all.add(CALLS.of(traffic.calls(), labels));
    all.add(DEAD_LETTERS.of(traffic.deadLetters(), labels));
  }

  private static void add(
      List<Measure> all, Bridges bridges, Document<StoredBridge> bridge, SpanDocument shared) {
    SpanId id = bridge.content().id(shared);
    Pending pending =
        bridges
            .ledger(id)
            .backlog()
            .read(() -> bridges.backlogs(shared, bridges.positions(bridge, shared)).values());
    all.addAll(BACKLOG.of(pending, id.bridge(), id.realm()));
  }
}
