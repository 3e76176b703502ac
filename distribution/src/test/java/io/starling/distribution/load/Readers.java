package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.AbortException;
import io.starling.client.RegisterRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.simulator.Simulation;
import io.starling.wamp.message.InvocationPolicy;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A follower, and workers for a consumer and for tasks. They count how often each item arrives. */
final class Readers {
  /** A fault can make a reader repeat an item, but not again and again. */
  private static final int DELIVERIES_MAX = 10;

  private final StoredItems items;
  private final RandomGenerator random;
  private final Map<Integer, Integer> followed = new TreeMap<>();
  private final Map<Integer, Integer> consumed = new TreeMap<>();
  private final Map<Integer, Integer> executed = new TreeMap<>();
  private final Map<Host, Application> workers = new HashMap<>();
  private String position = "earliest";
  private int deliveries;

  Readers(Cluster cluster, StoredItems items, RandomGenerator random) throws InterruptedException {
    this.items = items;
    this.random = random;
    if (items.kinds().contains(ItemKind.HISTORY)) {
      cluster.change(
          "consumer.create",
          REALM,
          Map.of("name", "billing", "topic", ORDERS, "procedure", Deployment.PROCEDURE));
      start(cluster, this::follow);
    }
  }

  /**
   * Connects a worker to a host whenever it listens, ready or not, so that each side of a network
   * partition has one.
   */
  void addWorker(Host host) throws InterruptedException {
    workers.put(
        host,
        start(
            new Cluster(List.of(host), random),
            client -> {
              register(client, Deployment.PROCEDURE, consumed);
              register(client, ItemKind.JOB, executed);
            }));
  }

  void removeWorker(Host host) {
    workers.remove(host).stop();
  }

  private static Application start(Cluster cluster, Consumer<WampClient> session)
      throws InterruptedException {
    Application application =
        new Application(cluster) {
          @Override
          void joined(WampClient client) {
            session.accept(client);
          }

          @Override
          void refused(WampException refusal) {
            super.refused(refusal);
            if (refusal instanceof AbortException) { // A real client would stop for good.
              Simulation.current().fail(new AssertionError("a valid login got " + refusal));
            }
          }
        };
    application.start();
    return application;
  }

  private void follow(WampClient client) {
    client
        .subscribe(
            SubscribeRequest.to(ORDERS).withAfter(position),
            event -> {
              count(followed, event.value());
              position = (String) event.details().attributes().get("x_place");
            })
        .join();
  }

  private void register(WampClient client, String procedure, Map<Integer, Integer> counts) {
    client
        .register(
            RegisterRequest.of(procedure).withInvoke(InvocationPolicy.ROUNDROBIN),
            call -> count(counts, call.args().getFirst()))
        .join();
  }

  private int count(Map<Integer, Integer> counts, Object item) {
    deliveries++;
    int count = counts.merge(((Number) item).intValue(), 1, Integer::sum);
    if (count > DELIVERIES_MAX) {
      Simulation.current()
          .fail(new AssertionError("item " + item + " has arrived " + count + " times"));
    }
    return count;
  }

  int deliveries() {
    return deliveries;
  }

  /** Describes the acknowledged items that have not reached their readers. */
  List<String> backlog() {
    return Stream.of(
            backlog("the follower", followed, ItemKind.HISTORY),
            backlog("the consumer", consumed, ItemKind.HISTORY),
            backlog("the task worker", executed, ItemKind.TASK))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> backlog(String reader, Map<Integer, Integer> counts, ItemKind kind) {
    BitSet missing = items.kept(kind);
    counts.keySet().forEach(missing::clear);
    return missing.isEmpty() ? Optional.empty() : Optional.of(reader + " lacks " + missing);
  }

  void checkCanceledTasks() {
    assertThat(items.deleted(ItemKind.TASK).stream().filter(executed::containsKey))
        .as("canceled tasks that ran")
        .isEmpty();
  }
}
