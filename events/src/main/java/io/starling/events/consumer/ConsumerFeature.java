package io.starling.events.consumer;

import io.starling.administration.AdminProcedure;
import io.starling.administration.feature.Condition;
import io.starling.administration.feature.Condition.Severity;
import io.starling.administration.feature.Feature;
import io.starling.administration.feature.FeatureContext;
import io.starling.events.EventStorage.Name;
import io.starling.events.consumer.Report.State;
import io.starling.router.Router;
import io.starling.router.memory.Place;
import io.starling.router.port.Authorizer;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The part of a node that hands events of durable histories to procedures of clients until they are
 * done.
 */
public final class ConsumerFeature implements Feature {

  private final ConsumerSettings settings;
  private final FeatureContext node;
  private final HandlerGuard guard;
  private final Consumers consumers;

  /** Makes the feature of a node; it begins with {@link #start}. */
  public ConsumerFeature(ConsumerSettings settings, FeatureContext node) {
    this.settings = settings;
    this.node = node;
    this.guard = new HandlerGuard(node.directory());
    this.consumers =
        new Consumers(node.name(), node::nodes, node.secrets(), node.directory(), guard);
  }

  /** Returns the places behind which consumers have yet to do the events of a history. */
  public List<Place> places(Name history) {
    return consumers.unread().places(history);
  }

  @Override
  public Authorizer authorizer(Authorizer rights) {
    return guard.over(rights);
  }

  @Override
  public List<AdminProcedure> procedures() {
    return new ConsumerProcedures(consumers, node.secrets(), settings, node.masterRealm()).all();
  }

  @Override
  public void start(Router router) {
    start(router, router::follow);
  }

  void start(Router router, Surroundings.Source events) {
    consumers.start(router, events);
  }

  @Override
  public List<Measure> measures() {
    List<Measure> measures = new ArrayList<>();
    consumers
        .traffic()
        .forEach(
            (realm, traffic) -> measures.addAll(traffic.measures(Map.of("realm", realm.text()))));
    return measures;
  }

  @Override
  public List<Condition> conditions() {
    return List.of(new Condition("consumer_behind", Severity.WARNING, this::behind));
  }

  private Map<String, String> behind() {
    long limit = System.currentTimeMillis() - settings.lateAfter().toMillis();
    Map<String, String> behind = new TreeMap<>();
    for (DurableConsumer consumer : consumers.busy()) {
      Report latest = consumer.latest();
      Definition definition = consumer.definition();
      if (definition != null
          && !definition.isPaused()
          && latest != null
          && latest.node().equals(node.name())
          && isBehind(latest.state(), limit)) {
        behind.put(consumer.id().toString(), advice(latest.state()));
      }
    }
    return behind;
  }

  /**
   * Who waits without an unfinished event has none because it cannot read, which is wrong at once.
   */
  private static boolean isBehind(State state, long limit) {
    return state.behindSince() == 0 ? state.waits() != null : state.behindSince() < limit;
  }

  private static String advice(State state) {
    if (state.waits() != null) {
      return "events wait, since " + state.waits();
    }
    return state.lastError() == null
        ? "events come faster than they are done: start more workers, or set window or key"
        : "an event fails again and again; mend the procedure, or set dead_letter: "
            + state.lastError();
  }

  @Override
  public void realmRemoved(Uri realm) {
    consumers.traffic().remove(realm);
  }

  @Override
  public void stop() {
    consumers.stop();
  }

  @Override
  public void close() {
    consumers.close();
  }
}
