package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetentionClockTest {

  private static final Duration WEEK = Duration.ofDays(7);
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final long START = 20_000 * DAY;

  @TempDir Path folder;
  private long trueMillis = START;
  private long error;

  private RetentionClock start() {
    return new RetentionClock(
        folder.resolve("clock"),
        () -> Instant.ofEpochMilli(trueMillis + error),
        () -> (trueMillis - START) * 1_000_000,
        OptionalLong::empty);
  }

  @Test
  void aJumpIsIgnoredForOneRetentionTime() {
    RetentionClock clock = start();

    error = 8 * DAY;
    assertThat(clock.millis(WEEK)).isEqualTo(trueMillis);
    trueMillis += 6 * DAY;
    assertThat(clock.millis(WEEK)).isEqualTo(trueMillis);
    assertThat(clock.millis(Duration.ofDays(1))).isEqualTo(trueMillis + error);
    trueMillis += DAY;
    assertThat(clock.millis(WEEK)).isEqualTo(trueMillis + error);
  }

  @Test
  void downtimeDelaysExpiryOnlyForOneRetentionTime() {
    start().save();
    trueMillis += 2 * DAY;

    RetentionClock clock = start();

    assertThat(clock.millis(WEEK)).isEqualTo(trueMillis - 2 * DAY);
    trueMillis += 7 * DAY;
    assertThat(clock.millis(WEEK)).isEqualTo(trueMillis);
  }

  @Test
  void aQuickRestartDelaysNothing() {
    start().save();
    trueMillis += 30_000;

    assertThat(start().millis(WEEK)).isEqualTo(trueMillis);
  }

  @Test
  void aNewNodeWhoseClockIsAheadFollowsItsPeers() {
    error = 8 * DAY;
    RetentionClock clock = start();

    clock.setPeerOffset(-error);
    assertThat(clock.millis(WEEK)).isEqualTo(trueMillis);
    clock.setPeerOffset(0);
    assertThat(clock.millis(WEEK)).isEqualTo(trueMillis);
  }

  @Test
  void aDamagedFileIsIgnored() throws IOException {
    Files.writeString(folder.resolve("clock"), "12 3\nnonsense");

    assertThat(start().millis(WEEK)).isEqualTo(trueMillis);
  }

  @Test
  void noEventExpiresEarlyWhateverTheWallClockDoes() {
    Random random = new Random(Long.getLong("seed", 1));
    TreeMap<Long, Long> timestamps = new TreeMap<>();
    RetentionClock clock = start();
    for (int step = 0; step < 2_000; step++) {
      trueMillis += random.nextLong(1, 24) * DAY / 24;
      error = random.nextInt(4) == 0 ? random.nextLong(-20, 20) * DAY : error;
      if (random.nextInt(100) == 0) {
        clock.save();
        trueMillis += random.nextLong(3) * DAY;
        clock = start();
      }
      timestamps.put(trueMillis, trueMillis + error);

      long oldest = clock.millis(WEEK) - WEEK.toMillis();

      assertThat(timestamps.tailMap(trueMillis - WEEK.toMillis(), false).values())
          .allMatch(timestamp -> timestamp >= oldest);
    }
  }
}
