package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.simulator.InVirtualTime;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When a disk that completes no write raises an alarm, and when it ends its node. */
@FullTier
@InVirtualTime
class StalledDiskTest extends AlarmScenarios {
  private static final int ADMIN_PORT = 4000;

  @Test
  void theNodeIsNamedEverywhereAndLeavesItsWorkToTheOthers() throws Exception {
    start(3);
    store();
    for (Host stalled : fleet.hosts.reversed()) { // One of them runs the tasks.
      stall(stalled);
      Thread.sleep(Duration.ofSeconds(8));
      for (Host host : fleet.hosts) {
        assertThat(stalledNodesAt(host)).containsExactly(stalled.toString());
      }
      assertThat(stateOf(stalled)).isEqualTo("disk_stalled");

      Thread.sleep(Duration.ofSeconds(30));
      assertThat(fleet.hosts).filteredOn(host -> !host.isUp()).containsExactly(stalled);
      for (Host host : fleet.hosts.stream().filter(Host::isUp).toList()) {
        items.writeAt(host);
        assertThat(stalledNodesAt(host)).containsExactly(stalled.toString());
      }
      stalled.start();
      fleet.awaitReady(stalled);
      fleet.awaitNoAlarm("disk_stalled .*");
    }
    startWorker();
    awaitHealthWithAllData();
  }

  @Test
  void aSingleNodeReportsTheStallAndKeepsServing() throws Exception {
    Host host =
        start(
            1,
            "listeners.admin-http.enabled=true",
            "listeners.admin-http.bind=127.0.0.1:" + ADMIN_PORT);
    store();
    stall(host);
    Thread.sleep(DiskStall.TAKEOVER);

    assertThat(stalledNodesAt(host)).containsExactly("node-0");
    assertThat(get(ADMIN_PORT, "/serving")).contains("200 OK");
    assertThat(get(ADMIN_PORT, "/metrics")).containsPattern("starling_disk_wait_seconds 5\\d");

    DiskStall.end(host);
    awaitHealthWithAllData();
  }

  @Test
  void aStallOfAllDisksEndsNoNodeEvenIfOneRecoversFirst() throws Exception {
    Host last = start(2);
    store();
    DiskStall.begin(fleet.hosts.getFirst());
    stall(last);
    Thread.sleep(DiskStall.TAKEOVER);
    for (Host host : fleet.hosts) {
      assertThat(stalledNodesAt(host)).containsExactlyInAnyOrder("node-0", "node-1");
      assertThat(stateOf(host)).isEqualTo("ready");
    }

    for (Host host : fleet.hosts) {
      DiskStall.end(host);
      Thread.sleep(Duration.ofSeconds(10));
    }
    assertThat(fleet.hosts).allMatch(Host::isUp);
    awaitHealthWithAllData();
  }

  @Test
  void aPauseDuringASyncIsNoStall() throws Exception {
    Host host = start(2);
    store();
    stall(host);
    host.freeze();
    Thread.sleep(DiskStall.TAKEOVER);
    host.thaw();
    DiskStall.end(host);

    Thread.sleep(Duration.ofSeconds(3));
    assertThat(stalledNodesAt(host)).isEmpty();
  }

  @Test
  void aCrawlingDiskEndsItsNode() throws Exception {
    Host host = start(3);
    store();

    DiskStall.crawl(host, items, Duration.ofSeconds(20));

    assertThat(host.isUp()).isFalse();
    items.writeAt(fleet.hosts.getFirst());
  }

  @Test
  void aCrawlingDiskOnlyRaisesTheAlarmIfTheExitIsOff() throws Exception {
    Host host = start(2, "node.exit-on-disk-stall=off");
    store();

    DiskStall.crawl(host, items, Duration.ofSeconds(5));

    assertThat(stalledNodesAt(fleet.hosts.getFirst())).containsExactly("node-1");
    assertThat(stateOf(host)).isEqualTo("disk_stalled");
    DiskStall.end(host);
    awaitHealthWithAllData();
  }

  @Test
  @LongTier
  void aSlowDiskEndsNoNode() throws Exception {
    Host host = start(2);
    store();

    DiskStall.crawl(host, items, Duration.ofSeconds(2));

    assertThat(host.isUp()).isTrue();
    assertThat(stalledNodesAt(host)).isEmpty();
  }

  @Test
  @LongTier
  void theLastNodeStaysAlthoughItHasSeenAWorkingDisk() throws Exception {
    Host host = start(2);
    store();
    stall(host);
    Thread.sleep(Duration.ofSeconds(18));
    fleet.hosts.getFirst().kill();

    Thread.sleep(DiskStall.TAKEOVER);
    assertThat(host.isUp()).isTrue();
  }

  /** Returns after eight seconds, when the writes have timed out. */
  private void stall(Host host) {
    Simulation.current().log("stall " + host);
    DiskStall.begin(host);
    items.tryWriteAt(host, items.kinds());
  }

  private Object stateOf(Host host) {
    return ((Map<?, ?>) fleet.call(host, "node.status")).get("state");
  }

  private List<String> stalledNodesAt(Host host) {
    return ((List<?>) fleet.call(host, "alarm.list"))
        .stream()
            .map(alarm -> (Map<?, ?>) alarm)
            .filter(alarm -> alarm.get("name").equals("disk_stalled"))
            .map(alarm -> (String) alarm.get("subject"))
            .toList();
  }
}
