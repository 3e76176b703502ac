package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.simulator.InVirtualTime;
import io.starling.simulator.Simulation;
import io.starling.testing.LongTier;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The remedies for alarms about members and their links. */
@LongTier
@InVirtualTime
class ClusterRemediesTest extends AlarmScenarios {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMissingNodeIsStartedOrForgotten(boolean returns) throws Exception {
    Host missing = start(2);
    store();
    Thread.sleep(Duration.ofSeconds(20));
    missing.stop();
    fleet.hosts.remove(missing);
    items.tryWriteAt(fleet.hosts.getFirst(), items.kinds());
    awaitAlarms("node_down", "event_copies_missing", "mqtt_replica_missing", "mqtt_expiry_delayed");
    assertOnlyCause("node_down");

    if (returns) {
      fleet.start(missing);
    } else {
      fleet.call(fleet.hosts.getFirst(), "cluster.forget", missing.toString());
    }
    awaitHealthWithAllData();
  }

  @Test
  void missingReplicasAreRebuiltWhileTheOperatorWaits() throws Exception {
    start(3);
    store();
    fleet.kill(fleet.hosts.get(1));
    awaitAlarms("data_under_replicated");
    assertOnlyCause("node_down");

    fleet.awaitNoAlarm("(?!node_down|mqtt_expiry_delayed).*");
  }

  @Test
  void unreachableDataIsNeverListedAsAConsequence() throws Exception {
    start(2);
    store();
    List<Host> holders = List.copyOf(fleet.hosts);
    fleet.awaitReady(fleet.startEmpty(2));
    holders.forEach(fleet::kill);
    awaitAlarms("node_down", "data_unreachable");
    assertThat(fleet.cluster.listOnAllNodes("alarm.list"))
        .filteredOn(alarm -> alarm.containsKey("caused_by"))
        .noneMatch(alarm -> alarm.get("name").equals("data_unreachable"));

    holders.forEach(fleet::start);
    startWorker();
    awaitHealthWithAllData();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRepairedNetworkRestoresTheDirectLink(boolean relays) throws Exception {
    start(3, "cluster.link.tunnels=" + (relays ? 1 : 0));
    store();
    Simulation.current().cutNetwork("node-1", "node-2");
    awaitAlarms(relays ? "link_carried" : "link_down");

    Simulation.current().healNetwork();
    awaitHealthWithAllData();
  }

  @Test
  void aClockIsSynchronized() throws Exception {
    Host host = start(2);
    host.skewClock(Duration.ofMinutes(10));
    awaitAlarms("clocks_differ");

    host.skewClock(Duration.ZERO);
    awaitHealth();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void eitherOfTwoNodesWithDifferentIdsIsRestarted(int restarted) throws Exception {
    // Nodes that have met once keep the same ids, so these two start apart.
    Simulation.current().cutNetwork("node-0", "node-1");
    Host first = startWithSubscriber(0);
    startWithSubscriber(1);
    fleet.hosts.addFirst(first);
    Simulation.current().healNetwork();
    awaitAlarms("ids_differ");

    restart(fleet.hosts.get(restarted));
    join(fleet.hosts.get(restarted)).subscribe(ORDERS, _ -> {}).join();
    awaitHealth();
  }

  /** Starts an empty node as the only host of a new fleet. */
  private Host startWithSubscriber(int number) throws Exception {
    fleet = new Fleet(folder, 0, new Random());
    Host host = fleet.start(Host.member(folder, number, 0, 1).with("bootstrap: true"));
    createRealm();
    join(host).subscribe(ORDERS, _ -> {}).join();
    return host;
  }

  @Test
  void aMisspeltNameIsCorrected() throws Exception {
    Host host = start(2);
    restart(host, "cluster.join=misspelt.invalid:2000");
    awaitAlarms("address_unknown");

    restart(host);
    awaitHealth();
  }

  @Test
  void aWrongSecretIsCorrected() throws Exception {
    Host host = start(2);
    assertThatThrownBy(() -> restart(host, "cluster.secret=the-secret-of-another-cluster"))
        .hasMessageContaining("the secrets differ");
    fleet.awaitAlarm("node_refused .*secret.*");

    host.configure().start();
    awaitHealth();
  }

  @Test
  void aNodeWithDataIsStarted() throws Exception {
    Host first = start(1);
    createRealm();
    fleet.kill(first);
    fleet.start(Host.member(folder, 1, 0, 1));
    awaitAlarms("cluster_not_joined");

    fleet.start(first);
    awaitHealth();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberBecomesASingleNode(boolean keepsData) throws Exception {
    Host other = start(2);
    Host host = fleet.hosts.getFirst();
    store();
    fleet.hosts.forEach(Host::stop);
    fleet.hosts.remove(other);
    host.startAlone();
    awaitAlarms("cluster_settings_missing");

    if (keepsData) {
      restart(host);
      fleet.awaitReady(fleet.start(other));
      fleet.call(other, "cluster.leave");
      fleet.kill(other);
    } else {
      Files.delete(host.data().resolve("cluster-members"));
    }
    host.stop();
    host.startAlone();
    startWorker();
    awaitHealth();
  }
}
