package io.starling.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.store.disk.SimulatedDisk;
import io.starling.store.disk.SimulatedDisk.PowerLost;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Transactions that need several records of the log: all of one counts, or nothing. */
class LargeTransactionTest {

  private static final int ENTRIES = 60;
  private static final int SEEDS = 100;

  private final StoreSettings settings =
      StoreSettings.defaults().withSizes(4096, 8000).withRecordBytes(500);

  private static Transaction all(int value) {
    Transaction transaction = new Transaction();
    for (int i = 0; i < ENTRIES; i++) {
      transaction.put(
          new Key("r", "user", "user" + i), ByteBuffer.allocate(40).putInt(0, value).array());
    }
    return transaction;
  }

  /** The one value that all entries have; 0 when there are none. */
  private static int valueOf(View view) {
    Set<Integer> values =
        view.entries()
            .map(entry -> ByteBuffer.wrap(entry.value()).getInt())
            .collect(Collectors.toSet());
    assertThat(values).as("of one transaction").hasSizeLessThanOrEqualTo(1);
    assertThat(view.entries().count()).isIn(0L, (long) ENTRIES);
    return values.stream().findAny().orElse(0);
  }

  private static CompletableFuture<Long> commit(Core core, int value) {
    Transaction transaction = all(value);
    CompletableFuture<Long> done = new CompletableFuture<>();
    core.handle(
        List.of(new Request.Transact(transaction.steps(), transaction.bytes(), done)), value);
    return done;
  }

  @Test
  @FullTier
  void aPowerCutLeavesAllOfATransactionOrNothing() throws IOException {
    Long seed = Long.getLong("seed");
    for (long i = 0; i < SEEDS; i++) {
      long one = seed == null ? i : seed;
      try {
        cutPower(new SplittableRandom(one));
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError("replay with -Dseed=" + one + ": " + failure, failure);
      }
    }
  }

  private void cutPower(RandomGenerator random) throws IOException {
    SimulatedDisk disk = new SimulatedDisk(random);
    int acknowledged = 0;
    int tried = 0;
    for (int life = 0; life < 5; life++) {
      disk.losePowerAfter(random.nextInt(200));
      try {
        Core core = Core.open(disk, settings, new UUID(1, 1), tried);
        assertThat(valueOf(core.view())).isBetween(acknowledged, tried);
        acknowledged = valueOf(core.view());
        while (true) {
          disk.limit(random.nextInt(4) == 0 ? disk.used() + random.nextInt(9000) : Long.MAX_VALUE);
          tried++;
          boolean isTaken = !commit(core, tried).isCompletedExceptionally();
          acknowledged = isTaken ? tried : acknowledged;
          assertThat(valueOf(core.view())).isEqualTo(acknowledged);
          Checkpoint checkpoint = core.checkpointIfDue(tried);
          finish(core, checkpoint);
        }
      } catch (PowerLost cut) {
        disk = disk.restart();
      }
    }
  }

  private static void finish(Core core, Checkpoint checkpoint) {
    if (checkpoint == null) {
      return;
    }
    try {
      while (checkpoint.step()) {
        assertThat(core.failure()).isNull();
      }
      core.finished(checkpoint);
    } catch (IOException full) {
      core.abandoned(checkpoint, full);
    }
  }

  @Test
  void whatAFullDiskRefusesLeavesNothingBehind() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
    try (Store store = Store.open(disk, settings)) {
      store.commit(all(1)).join();
      long used = disk.used();
      disk.limit(used + 3000);

      assertThatThrownBy(() -> store.commit(all(2)).join())
          .hasCauseInstanceOf(StoreException.NotWritten.class);

      assertThat(disk.used()).isEqualTo(used);
      assertThat(valueOf(store.view())).isEqualTo(1);
    }
  }

  /** So that they refuse what they would misread, and read all else. */
  @Test
  void onlyPartsAreOfAFormatThatOlderVersionsDoNotKnow() throws IOException {
    assertThat(formatOfTheFirstRecord(settings)).isEqualTo(2);
    assertThat(formatOfTheFirstRecord(StoreSettings.defaults())).isEqualTo(1);
  }

  private static int formatOfTheFirstRecord(StoreSettings settings) throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
    try (Store store = Store.open(disk, settings)) {
      store.commit(all(1)).join();
      ByteBuffer format = ByteBuffer.allocate(1);
      disk.open("log-00000000000000000001").read(24 + 24, format);
      return format.get(0);
    }
  }

  @Test
  void aTransactionMayBeLargerThanWhatMayWait() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
    try (Store store = Store.open(disk, settings.withLimits(100, 200))) {
      store.commit(all(1)).join();

      assertThat(valueOf(store.view())).isEqualTo(1);
      assertThat(store.count(StoreCounter.COMMITS)).isOne();
    }
  }
}
