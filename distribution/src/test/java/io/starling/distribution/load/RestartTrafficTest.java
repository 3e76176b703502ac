package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.CONSUMER;
import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.PROCEDURE;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.simulator.InVirtualTime;
import io.starling.simulator.Simulation;
import io.starling.testing.LongTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the traffic of a restart by kind, for {@code -Dnodes} whole nodes with the data of {@code
 * dev/run cluster-size}.
 */
@LongTier
@InVirtualTime
class RestartTrafficTest {
  private static final int NODES = Integer.getInteger("nodes", 22);
  private static final Duration OBSERVED = Duration.ofSeconds(20);

  @TempDir private Path folder;

  private final LinkTraffic traffic = new LinkTraffic();
  private final List<Host> hosts = new ArrayList<>();
  private Cluster cluster;
  private int roundTrips;

  @Test
  void restartsCauseNoExchangeBetweenAllNodes() throws Exception {
    Simulation.current().watchConnections(traffic);
    startCluster();
    observe("idle", () -> {});

    observe("a restart", () -> restart(Duration.ofSeconds(3)));
    long surveys = traffic.of("starling.nodes.report").count() / 2 / (NODES - 1);
    long records = traffic.of("Members").count() + traffic.of("forwarded Members").count();

    for (int i = 0; i < 3; i++) {
      restart(Duration.ofSeconds(15));
      Thread.sleep(Duration.ofSeconds(2));
    }
    observe("a restart after a minute of restarts", () -> restart(Duration.ofSeconds(8)));

    assertThat(surveys).as("requests for the reports of all nodes").isLessThanOrEqualTo(10);
    assertThat(records).as("hops of membership messages").isLessThan(30L * NODES);
    assertThat(traffic.of(LinkTraffic.HANDSHAKES).count()).isLessThan(10L * NODES);
    assertThat(roundTrips).isLessThan(60);
  }

  private void startCluster() throws Exception {
    for (int i = 0; i < NODES; i++) {
      hosts.add(new Host(folder, "node-" + i, i, /* isClustered= */ true).withOneLoop());
    }
    cluster = new Cluster(hosts, new Random(1));
    hosts.getFirst().start();
    cluster.change("realm.create", Deployment.realm(Application.USER));
    cluster.change("history.set", REALM, Map.of("uri", ORDERS, "durable", true));
    cluster.change(
        "consumer.create",
        REALM,
        Map.of("name", CONSUMER, "topic", ORDERS, "procedure", PROCEDURE));
    publish(hosts.getFirst(), PublishRequest.to("com.state.on").withRetain());
    hosts.stream().map(RestartTrafficTest::start).toList().forEach(CompletableFuture::join);
    hosts.forEach(host -> publish(host, PublishRequest.to(ORDERS)));
    join(hosts.getFirst()).register(PROCEDURE, _ -> true).join();
    Thread.sleep(OBSERVED);
  }

  private static CompletableFuture<?> start(Host host) {
    return CompletableFuture.runAsync(host::start, Thread::startVirtualThread);
  }

  private void publish(Host host, PublishRequest event) {
    try (WampClient client = join(host)) {
      client.publish(event.withArgs(1).withAcknowledge()).join();
    }
  }

  private WampClient join(Host host) {
    return cluster.join(host, REALM, Application.USER, new SessionListener() {});
  }

  /** A new JVM is slow, so the starting node reacts to each message only after a delay. */
  private void restart(Duration downtime) throws InterruptedException {
    Host host = hosts.getLast();
    host.stop();
    Thread.sleep(downtime);
    CompletableFuture<?> start = start(host);
    roundTrips = 0;
    for (Thread.sleep(1); !start.isDone(); roundTrips++) {
      host.freeze();
      Thread.sleep(50);
      host.thaw();
      Thread.sleep(Duration.ofNanos(20_000));
    }
    start.join();
    System.out.println("sequential round trips of the start: " + roundTrips);
  }

  private interface Phase {
    void run() throws InterruptedException;
  }

  private void observe(String name, Phase phase) throws InterruptedException {
    traffic.reset();
    Duration end = Simulation.current().elapsed().plus(OBSERVED);
    phase.run();
    Thread.sleep(end.minus(Simulation.current().elapsed()));
    System.out.println(name + ", " + NODES + " nodes, " + OBSERVED.toSeconds() + " s:\n" + traffic);
  }
}
