package io.starling.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.DiskFile;
import io.starling.store.disk.SimulatedDisk;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The disk refuses the superblock, which the store rewrites a second after each change. */
class SuperblockFailureTest {
  private static final Key ADA = new Key("r", "user", "ada");
  private static final Key BOB = new Key("r", "user", "bob");

  /** Enough to change a slot's sequence number, but not its checksum. */
  private static final int TORN_BYTES = 20;

  private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
  private long now = 1_800_000_000_000L;
  private SimulatedStore store;

  @BeforeEach
  void storeAda() throws IOException {
    store = open(disk);
    put(ADA);
  }

  private SimulatedStore open(SimulatedDisk from) throws IOException {
    return SimulatedStore.open(from, StoreSettings.defaults(), new UUID(7, 1), now);
  }

  private void put(Key key) {
    store.commit(new Transaction().put(key, new byte[10]), now);
  }

  private void passSecond() {
    now += 1000;
    store.tick(now);
  }

  @Test
  void theStoreAcceptsChangesAgainWhenTheDiskDoes() throws IOException {
    disk.limitWrites(0);
    passSecond();
    assertThatThrownBy(() -> put(BOB)).isInstanceOf(StoreException.NotWritten.class);

    disk.limitWrites(Integer.MAX_VALUE);
    passSecond();

    assertThat(store.shortage()).isNull();
    put(BOB);
    assertThat(open(disk.restart()).view().entries("r")).hasSize(2);
  }

  @Test
  void repeatedTornWritesLeaveTheOtherSlotIntact() throws IOException {
    disk.limitWrites(TORN_BYTES);
    passSecond();
    passSecond();
    assertThat(store.shortage()).isNotNull();

    disk.limitWrites(Integer.MAX_VALUE);

    assertThat(open(disk).view().get(ADA)).isNotNull();
  }

  @Test
  void aFailedSyncIsRepeatedSoThatALostRecordIsStillNoticed() throws IOException {
    disk.failSyncAfter(0);
    passSecond();
    assertThat(store.shortage()).isNotNull();
    passSecond();
    assertThat(store.shortage()).isNull();

    SimulatedDisk found = disk.restart();
    String segment =
        found.list().stream().filter(it -> it.startsWith("log-")).findAny().orElseThrow();
    try (DiskFile file = found.open(segment)) {
      file.truncate(file.size() - 1);
    }

    assertThatThrownBy(() -> open(found)).isInstanceOf(DamagedException.class);
  }
}
