package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.SessionListener;
import io.starling.cluster.port.ClusterCounter;
import io.starling.node.NodeInternals;
import io.starling.simulator.InVirtualTime;
import io.starling.simulator.Simulation;
import io.starling.testing.LongTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a cluster's idle traffic before and after its route checks begin. */
@LongTier
@InVirtualTime
class RouteCheckTrafficTest {
  private static final String INTERVAL_PROPERTY = "starling.route-check-seconds";
  private static final Duration OBSERVED = Duration.ofMinutes(2);

  @TempDir private Path folder;

  private final LinkTraffic traffic = new LinkTraffic();
  private final List<Host> hosts = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(ints = {3, 22})
  void checksAddLittleTrafficAndOpenNoLink(int nodes) throws Exception {
    Simulation.current().watchConnections(traffic);
    startWithTheDefaultInterval(nodes);
    sleepUntil(Duration.ofMinutes(1));
    long without = observe();
    assertThat(checks()).isZero();

    sleepUntil(Duration.ofMinutes(5));
    long with = observe();

    System.out.printf(
        "%d nodes: %d bytes without checks, and %d with %d%n", nodes, without, with, checks());
    assertThat(checks()).isGreaterThanOrEqualTo(3L * nodes);
    assertThat((double) with / without).isLessThanOrEqualTo(1.05);
    assertThat(traffic.of(LinkTraffic.HANDSHAKES).count()).isZero();
  }

  private void startWithTheDefaultInterval(int nodes) throws Exception {
    String shortened = System.clearProperty(INTERVAL_PROPERTY);
    try {
      for (int i = 0; i < nodes; i++) {
        hosts.add(new Host(folder, "node-" + i, i, /* isClustered= */ true).withOneLoop());
        hosts.getLast().start();
      }
    } finally {
      if (shortened != null) {
        System.setProperty(INTERVAL_PROPERTY, shortened);
      }
    }
    Cluster cluster = new Cluster(hosts, new Random(1));
    cluster.change("realm.create", Deployment.realm(Application.USER));
    for (Host host : hosts) {
      cluster
          .join(host, REALM, Application.USER, new SessionListener() {})
          .subscribe(Deployment.PREFIX + host.number(), _ -> {})
          .join();
    }
  }

  private static void sleepUntil(Duration elapsed) throws InterruptedException {
    Thread.sleep(elapsed.minus(Simulation.current().elapsed()));
  }

  private long observe() throws InterruptedException {
    traffic.reset();
    Thread.sleep(OBSERVED);
    return traffic.of(LinkTraffic.PACKETS).bytes();
  }

  private long checks() {
    return hosts.stream()
        .mapToLong(host -> NodeInternals.count(host.node(), ClusterCounter.ROUTE_CHECKS))
        .sum();
  }
}
