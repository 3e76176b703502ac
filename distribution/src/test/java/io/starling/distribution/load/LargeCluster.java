package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.CONSUMER;
import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.PROCEDURE;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.client.SessionListener;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Two publishers and a reader in a cluster whose idle links close. It returns each node's packets
 * under that traffic, as a multiple of its packets while the cluster is idle.
 *
 * <p>The reader is a follower. With {@code -Dconsumer=true} it is a consumer, whose progress
 * reports reach all nodes through the store.
 */
public final class LargeCluster implements Callable<List<Double>> {

  /** Long enough for the links that a start has opened to close. */
  private static final Duration SETTLING = Duration.ofSeconds(12);

  private static final Duration MEASUREMENT = Duration.ofSeconds(10);
  private static final Duration PUBLISH_INTERVAL = Duration.ofMillis(100);

  private static final int NEW_WRITERS = 6;

  private final Path folder;
  private final int size;
  private final List<Host> hosts = new ArrayList<>();
  private final List<Integer> consumed = new ArrayList<>();
  private Cluster cluster;
  private int published;

  /** Creates a run that keeps the nodes' data directories in a folder. */
  public LargeCluster(Path folder, int size) {
    this.folder = folder;
    this.size = size;
  }

  @Override
  public List<Double> call() throws Exception {
    start();
    if (Boolean.getBoolean("consumer")) {
      startConsumer();
    } else {
      startFollower();
    }
    List<WampClient> publishers = List.of(join(0), join(1));
    Thread.sleep(SETTLING);
    long[] idle = packetsDuring(() -> Thread.sleep(MEASUREMENT));
    publishFor(SETTLING, publishers);
    long[] busy = packetsDuring(() -> publishFor(MEASUREMENT, publishers));
    Simulation.current()
        .log(
            "idle " + java.util.Arrays.toString(idle) + " busy " + java.util.Arrays.toString(busy));

    checkNewWriters(publishers.getFirst());
    return IntStream.range(0, size).mapToObj(node -> (double) busy[node] / idle[node]).toList();
  }

  /** A node's first event must arrive at once, and before the next one of a known writer. */
  private void checkNewWriters(WampClient known) throws InterruptedException {
    for (int node = size - NEW_WRITERS; node < size; node++) {
      publish(join(node));
      if (node % 2 == 0) {
        publish(known);
      }
      Thread.sleep(PUBLISH_INTERVAL);
      assertThat(consumed).isEqualTo(IntStream.range(0, published).boxed().toList());
    }
  }

  private void start() throws Exception {
    for (int i = 0; i < size; i++) {
      hosts.add(new Host(folder, "node-" + i, i, /* isClustered= */ true).withOneLoop());
    }
    cluster = new Cluster(hosts, new Random()); // The simulation seeds it.
    cluster.startAll();
    cluster.change("realm.create", Deployment.realm(Application.USER));
    Thread.sleep(Duration.ofSeconds(1));
    cluster.change("history.set", REALM, Map.of("uri", ORDERS, "durable", true));
    Thread.sleep(Duration.ofSeconds(1));
  }

  private void startFollower() {
    join(2)
        .subscribe(SubscribeRequest.to(ORDERS).withAfter("earliest"), event -> read(event.value()))
        .join();
  }

  private void startConsumer() throws InterruptedException {
    cluster.change(
        "consumer.create",
        REALM,
        Map.of("name", CONSUMER, "topic", ORDERS, "procedure", PROCEDURE, "window", 1));
    join(2).register(PROCEDURE, call -> read(call.args().getFirst())).join();
  }

  private boolean read(Object event) {
    return consumed.add(((Number) event).intValue());
  }

  private WampClient join(int node) {
    return cluster.join(hosts.get(node), REALM, Application.USER, new SessionListener() {});
  }

  private void publishFor(Duration time, List<WampClient> publishers) throws InterruptedException {
    Duration end = Simulation.current().elapsed().plus(time);
    while (Simulation.current().elapsed().compareTo(end) < 0) {
      publishers.forEach(this::publish);
      Thread.sleep(PUBLISH_INTERVAL);
    }
  }

  private void publish(WampClient publisher) {
    publisher.publish(PublishRequest.to(ORDERS).withArgs(published++).withAcknowledge()).join();
  }

  private interface Phase {
    void run() throws InterruptedException;
  }

  private long[] packetsDuring(Phase phase) throws InterruptedException {
    long[] before = hosts.stream().mapToLong(Host::packets).toArray();
    phase.run();
    return IntStream.range(0, size).mapToLong(i -> hosts.get(i).packets() - before[i]).toArray();
  }
}
