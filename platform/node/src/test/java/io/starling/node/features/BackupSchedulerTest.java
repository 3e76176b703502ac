package io.starling.node.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.backup.BackupRotation;
import io.starling.administration.backup.BackupSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupSchedulerTest {

  private static final Duration DAY = Duration.ofDays(1);
  private static final BackupSchedule DAILY = new BackupSchedule(DAY, Duration.ofHours(3), 2, null);

  @TempDir private Path folder;

  private final Map<String, BackupScheduler> nodes = new TreeMap<>();
  private final Set<String> failing = new HashSet<>();
  private final List<String> attempts = new ArrayList<>();
  private Instant now = Instant.parse("2026-03-01T12:00:00Z");
  private int cluster = 1;
  private Runnable duringBackup = () -> {};
  private Runnable afterReport = () -> {};
  private String gap = "orders are unreachable";

  private BackupScheduler start(String node) {
    return start(node, folder.resolve(node), nodes);
  }

  private BackupScheduler start(String node, Path own, Map<String, BackupScheduler> members) {
    BackupRotation rotation =
        new BackupRotation(
            own,
            () -> HexFormat.of().toHexDigits(cluster),
            DAILY.keep(),
            now,
            name -> {
              attempts.add(node);
              Files.createFile(Files.createDirectories(own).resolve(name));
              duringBackup.run();
              return failing.contains(node) ? List.of(gap) : List.of();
            });
    members.put(node, new BackupScheduler(node, DAILY, rotation, () -> states(members), () -> now));
    return members.get(node);
  }

  private Map<String, Object> states(Map<String, BackupScheduler> members) {
    Map<String, Object> states =
        members.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().state()));
    Runnable once = afterReport;
    afterReport = () -> {};
    once.run();
    return states;
  }

  private void run(Duration time) {
    for (Instant end = now.plus(time); now.isBefore(end); now = now.plus(Duration.ofMinutes(5))) {
      List.copyOf(nodes.values()).forEach(BackupScheduler::tick);
    }
  }

  private String[] files(String node) {
    return folder.resolve(node).toFile().list();
  }

  @Test
  void oneNodeCreatesEachBackupAndDeletesOnlyOldScheduledOnes() throws IOException {
    Files.createFile(Files.createDirectory(folder.resolve("a")).resolve("scheduled-mine.backup"));
    Files.createFile(folder.resolve("a/scheduled-20260301-110000-00000001.backup.incomplete.tmp"));
    start("a");
    BackupScheduler other = start("b");

    run(DAY.multipliedBy(3));

    assertThat(attempts).containsExactly("a", "a", "a", "a");
    assertThat(files("a"))
        .containsExactlyInAnyOrder(
            "scheduled-mine.backup",
            "scheduled-20260303-030000-00000001.backup",
            "scheduled-20260304-030000-00000001.backup");
    assertThat(other.overdue()).isEmpty();
  }

  @Test
  void aRestartRepeatsNoBackupAndMakesUpForMissedOnesOnce() {
    start("a").tick();
    start("a").tick();
    assertThat(attempts).hasSize(1);

    now = now.plus(DAY.multipliedBy(5));
    start("a");
    run(Duration.ofHours(1));
    assertThat(attempts).hasSize(2);
  }

  @Test
  void anotherNodeTakesOverFromOneThatFailsOrStops() {
    Stream.of("a", "b", "c").forEach(this::start);
    failing.add("a");
    run(BackupScheduler.RETRY);
    assertThat(attempts).containsExactly("a");
    assertThat(nodes.get("c").overdue().orElseThrow()).contains("failed on node a");

    run(BackupScheduler.RETRY);
    nodes.remove("b");
    run(DAY);
    assertThat(attempts).containsExactly("a", "b", "c");
  }

  @Test
  void aNodeThatJoinsDuringABackupStartsNoSecondOne() {
    duringBackup = () -> start("a").tick();
    start("b");
    run(Duration.ofHours(1));
    assertThat(attempts).containsExactly("b");
  }

  @Test
  void everyNodeKnowsTheAgeOfTheNewestCompleteBackupEvenAfterARestart() {
    assertThat(start("a").age()).isEmpty();
    start("b");
    run(Duration.ofHours(1));
    failing.addAll(nodes.keySet());
    start("a");
    run(DAY);

    assertThat(nodes.values())
        .allSatisfy(node -> assertThat(node.age()).contains(DAY.plusHours(1)));
  }

  @Test
  void incompleteBackupsDisplaceNoCompleteOneAndRaiseTheAlarm() {
    BackupScheduler node = start("a");
    run(DAY);
    String[] complete = files("a");
    failing.add("a");

    run(DAY);
    assertThat(node.overdue()).isEmpty();
    run(DAY);
    assertThat(node.overdue().orElseThrow()).contains("2026-03-02T03:00", "orders are unreachable");
    assertThat(files("a")).contains(complete).hasSize(3);

    failing.clear();
    run(Duration.ofHours(1));
    assertThat(node.overdue()).isEmpty();
    assertThat(files("a")).hasSize(2);
  }

  @Test
  void movedBackupsChangeTheAgeButCauseNoAlarmAndNoExtraBackup() throws IOException {
    Stream.of("a", "b").forEach(this::start);
    run(DAY);

    Files.delete(folder.resolve("a/scheduled-20260302-030000-00000001.backup"));
    run(Duration.ofHours(1));
    assertThat(nodes.values()).allSatisfy(it -> assertThat(it.age()).contains(DAY.plusHours(1)));

    Files.delete(folder.resolve("a/scheduled-20260301-120000-00000001.backup"));
    run(Duration.ofHours(1));
    for (BackupScheduler node : nodes.values()) {
      assertThat(node.age()).isEmpty();
      assertThat(node.overdue()).isEmpty();
    }
    assertThat(attempts).hasSize(2);

    Files.createFile(folder.resolve("a/scheduled-20260302-030000-00000001.backup"));
    run(Duration.ofHours(1));
    assertThat(nodes.values()).allSatisfy(it -> assertThat(it.age()).isPresent());
  }

  @Test
  void theBackupOfAStoppedNodeStillCounts() {
    Stream.of("a", "b").forEach(this::start);
    run(Duration.ofHours(1));

    nodes.remove("a");
    run(Duration.ofHours(1));

    assertThat(nodes.get("b").age()).contains(Duration.ofHours(2));
  }

  @Test
  void theAlarmNamesACauseBeforeDuringAndAfterAnAttempt() {
    BackupScheduler first = start("a");
    BackupScheduler second = start("b");
    now = now.plus(DAY.multipliedBy(3));
    assertThat(second.overdue().orElseThrow()).contains("waiting for the cluster's data");

    second.tick();
    assertThat(second.overdue().orElseThrow()).contains("node a has yet to start");

    failing.add("a");
    duringBackup =
        () -> {
          second.tick();
          assertThat(nodes.values())
              .allSatisfy(
                  it -> assertThat(it.overdue().orElseThrow()).contains("a is still writing"));
        };
    first.tick();
    assertThat(first.overdue().orElseThrow()).contains("orders are unreachable");
  }

  @Test
  void aClockThatWasAheadDoesNotSuppressBackups() {
    now = now.plus(DAY.multipliedBy(400));
    start("a").tick();
    now = now.minus(DAY.multipliedBy(400));

    run(DAY);

    assertThat(files("a"))
        .contains(
            "scheduled-20260301-120000-00000001.backup",
            "scheduled-20260302-030000-00000001.backup");
  }

  @Test
  void aClusterThatStartsEmptyKeepsTheBackupsOfItsPredecessor() {
    start("a");
    run(DAY);
    String[] earlier = files("a");

    cluster++;
    start("a");
    run(DAY.multipliedBy(3));

    assertThat(files("a")).contains(earlier).hasSize(2 * DAILY.keep());
  }

  @Test
  void aCopiedDataDirectoryNeitherSuppressesNorDeletesTheBackupsOfItsOriginal() {
    BackupScheduler original = start("a");
    original.tick();
    now = now.plusSeconds(60);
    BackupScheduler copy = start("a", folder.resolve("a"), new TreeMap<>());

    for (int day = 0; day < 3; day++) {
      now = now.plus(DAY);
      copy.tick();
      now = now.plusSeconds(1);
      original.tick();
    }

    assertThat(files("a"))
        .contains(
            "scheduled-20260303-120102-00000001.backup",
            "scheduled-20260304-120103-00000001.backup")
        .hasSize(2 * DAILY.keep());
  }

  @Test
  void membersWithOneFolderRotateEachOthersBackups() {
    start("a");
    start("b", folder.resolve("a"), nodes);
    run(DAY);
    nodes.remove("a");

    run(DAY.multipliedBy(2));

    assertThat(attempts).containsExactly("a", "a", "b", "b");
    assertThat(files("a")).hasSize(DAILY.keep());
  }

  @Test
  void aNodeThatJoinsJustBeforeABackupCausesNoSecondOne() {
    start("b");
    afterReport = () -> start("a", folder.resolve("b"), nodes).tick();

    run(Duration.ofHours(1));

    assertThat(attempts).hasSize(1);
    assertThat(files("b")).containsExactly("scheduled-20260301-120000-00000001.backup");
  }

  @Test
  void aNodeThatWasCatchingUpTriesAgainAtOnceWithoutAnAlarm() {
    BackupScheduler node = start("a");
    gap = CheckedArchive.BEHIND;
    failing.add("a");
    node.tick();
    assertThat(node.overdue()).isEmpty();

    failing.clear();
    now = now.plusSeconds(15);
    node.tick();
    assertThat(files("a")).containsExactly("scheduled-20260301-120015-00000001.backup");
  }

  @Test
  void aNodeThatNeverCatchesUpLeavesTheBackupToAnother() {
    Stream.of("a", "b").forEach(this::start);
    gap = CheckedArchive.BEHIND;
    failing.add("a");

    run(Duration.ofHours(1));

    assertThat(attempts).containsExactly("a", "a", "a", "a", "b");
  }
}
