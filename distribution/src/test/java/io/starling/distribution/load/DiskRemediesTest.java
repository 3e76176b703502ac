package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.simulator.InVirtualTime;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The remedies for alarms about disks. */
@FullTier
@InVirtualTime
class DiskRemediesTest extends AlarmScenarios {
  private static final int ADMIN_PORT = 4000;

  @Test
  void freeingAFullDiskEndsItsAlarmAndAllConsequences() throws Exception {
    Host full = start(2);
    store();
    full.process().setDiskFull(true);
    for (Host host : fleet.hosts) {
      items.tryWriteAt(host, items.kinds());
    }
    awaitAlarms(
        "disk_full", "changes_unwritten", "events_without_room", "mqtt_sessions_not_stored");
    assertOnlyCause("disk_full");
    fleet.awaitAlarm("mqtt_replica_missing .*check their disks.*");

    full.process().setDiskFull(false);
    awaitHealthWithAllData();
  }

  @Test
  @LongTier
  void freeingSpaceCompletesWritesAndErasures() throws Exception {
    Host host = start(2);
    store();
    host.process().setDiskFull(true);
    items.tryWriteAt(host, EnumSet.of(ItemKind.RETAINED));
    items.tryDeleteAt(fleet.hosts.getFirst());
    awaitAlarms("events_unwritten", "erasure_pending");
    assertOnlyCause("disk_full");

    host.process().setDiskFull(false);
    awaitHealthWithAllData();
  }

  @Test
  @LongTier
  void eachAlarmOfASmallDiskEndsWithItsOwnRemedy() throws Exception {
    Host host = start(1);
    createRealm();
    change("history.set", Map.of("uri", ORDERS, "durable", true));
    host.process().setFreeBytes(200 << 20);
    awaitAlarms("disk_nearly_full", "events_without_room", "histories_exceed_disk");
    assertOnlyCause("events_without_room");

    restart(host, "events.space-left=50MiB");
    host.process().setFreeBytes(200 << 20);
    Thread.sleep(Duration.ofSeconds(5));
    awaitAlarms("disk_nearly_full", "histories_exceed_disk");
    fleet.awaitNoAlarm("events_without_room .*");

    change("history.set", Map.of("uri", ORDERS, "size", "100MiB"));
    fleet.awaitNoAlarm("histories_exceed_disk .*");

    host.process().setFreeBytes(2L << 30);
    awaitHealth();
  }

  @Test
  @LongTier
  void aRepairedBackupFolderIsUsedAtTheNextRetry() throws Exception {
    Path obstacle = Files.createFile(folder.resolve("mount"));
    start(
        1,
        "listeners.admin-http.enabled=true",
        "listeners.admin-http.bind=127.0.0.1:" + ADMIN_PORT,
        "store.backups=" + obstacle.resolve("backups"),
        "store.backup-schedule.every=1h");
    fleet.awaitAlarm("backup_overdue .*mount.*");

    Files.delete(obstacle);
    Thread.sleep(Duration.ofMinutes(10));
    awaitHealth();
    assertThat(get(ADMIN_PORT, "/metrics"))
        .containsPattern("starling_backup_age_seconds \\d\\d\\.0");
  }

  @Test
  @LongTier
  void aDrillEndsWithARealRestore() throws Exception {
    Host host = start(1);
    Path backup = Files.copy(fleet.cluster.backUp(), folder.resolve("saved"));
    host.stop();
    host.load(backup, "--drill");
    host.start();
    awaitAlarms("restore_drill");

    host.stop();
    host.load(backup);
    host.start();
    awaitHealth();
  }
}
