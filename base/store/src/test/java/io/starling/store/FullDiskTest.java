package io.starling.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.store.disk.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What other nodes change while the disk of this one takes nothing. */
class FullDiskTest {

  private static final Key ADA = new Key("r", "user", "ada");
  private static final Key BOB = new Key("r", "user", "bob");
  private static final long NOW = 1_800_000_000_000L;
  private static final long SECOND = 1_000;

  private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
  private final SimulatedDisk diskOfOther = new SimulatedDisk(new SplittableRandom(2));
  private StoreSettings settings = StoreSettings.defaults().withShared(key -> true);
  private final List<Write> told = new ArrayList<>();
  private SimulatedStore other;
  private SimulatedStore store;
  private int starts;

  private SimulatedStore open(SimulatedDisk from) throws IOException {
    return SimulatedStore.open(from, settings, new UUID(7, ++starts), NOW);
  }

  @BeforeEach
  void bothHaveAda() throws IOException {
    other = open(diskOfOther);
    other.listen(commit -> told.addAll(commit.writes()));
    store = open(disk);
    other.commit(put(ADA, 10), NOW);
    tell();
  }

  private static Transaction put(Key key, int length) {
    return new Transaction().put(key, new byte[length]);
  }

  /** The other node tells what it has written. */
  private void tell() {
    store.apply(told, NOW);
    told.clear();
  }

  private void fill() {
    disk.limit(disk.used() + 20);
  }

  private void makeRoom() {
    disk.limit(Long.MAX_VALUE);
  }

  @Test
  void aRemovalByAnotherNodeIsInForceAndIsKeptWhenThereIsRoom() throws IOException {
    Clock before = store.kept();
    fill();
    other.commit(new Transaction().remove(ADA), NOW);
    tell();

    assertThat(store.view().get(ADA)).isNull();
    assertThat(store.view().sharedClock()).isEqualTo(other.view().sharedClock());
    assertThat(store.kept()).as("what is claimed to be kept").isEqualTo(before);
    assertThat(store.shortage()).isInstanceOf(StoreException.NotWritten.class);
    assertThat(store.unwritten()).isEqualTo(1);
    assertThatThrownBy(() -> store.commit(put(BOB, 10), NOW))
        .isInstanceOf(StoreException.NotWritten.class);

    makeRoom();
    store.tick(NOW + SECOND);

    assertThat(store.shortage()).isNull();
    assertThat(store.unwritten()).isZero();
    assertThat(store.kept()).isEqualTo(other.view().sharedClock());
    store.commit(put(BOB, 10), NOW);
    store = open(disk);
    assertThat(store.view().get(ADA)).isNull();
    assertThat(store.view().get(BOB)).isNotNull();
  }

  @Test
  void whatWasNotKeptIsMissingAfterARestartAndCanBeFetchedAgain() throws IOException {
    fill();
    other.commit(new Transaction().remove(ADA), NOW);
    tell();

    store = open(disk);

    assertThat(store.view().get(ADA)).isNotNull();
    Clock seen = store.view().sharedClock();
    assertThat(seen.covers(other.view().sharedClock())).isFalse();

    Delta missing = other.missing(seen, null, 1000);
    store.merge(missing, false, missing.clock(), NOW);

    assertThat(store.view().get(ADA)).isNull();
    makeRoom();
    store.tick(NOW + SECOND);
    assertThat(open(disk).view().get(ADA)).isNull();
  }

  @Test
  void soIsALargeChangeOfSeveralRecords() throws IOException {
    settings = settings.withRecordBytes(500);
    store = open(disk);
    fill();
    Transaction large = new Transaction().remove(ADA);
    for (int i = 0; i < 20; i++) {
      large.put(new Key("r", "user", "u" + i), new byte[100]);
    }
    other.commit(large, NOW);
    tell();
    assertThat(store.view().entries("r")).hasSize(20);

    makeRoom();
    store.commit(put(BOB, 10), NOW);

    assertThat(open(disk).view().entries("r")).hasSize(21);
  }

  @Test
  void ofALargeChangeThatIsKeptInPartNothingIsThereAfterARestart() throws IOException {
    settings = settings.withRecordBytes(500);
    store = open(disk);
    fill();
    Transaction large = new Transaction().remove(ADA);
    for (int i = 0; i < 20; i++) {
      large.put(new Key("r", "user", "u" + i), new byte[100]);
    }
    other.commit(large, NOW);
    tell();
    long waiting = store.unwritten();

    disk.limit(disk.used() + 1000);
    store.tick(NOW + SECOND);
    assertThat(store.unwritten()).as("what waits").isBetween(1L, waiting - 1);
    store = open(disk);

    assertThat(store.view().entries("r")).extracting(Entry::key).containsExactly(ADA);
    makeRoom();
    store.commit(put(BOB, 10), NOW);
    Delta missing = other.missing(store.view().sharedClock(), null, 1 << 20);
    store.merge(missing, false, missing.clock(), NOW);
    assertThat(open(disk).view().entries("r")).hasSize(21);
  }

  @Test
  void changesAreInForceAlsoWhenTheDiskHasFailed() {
    disk.failSyncAfter(0);
    assertThatThrownBy(() -> store.commit(put(BOB, 10), NOW))
        .isInstanceOf(StoreException.Failed.class);

    other.commit(new Transaction().remove(ADA), NOW);
    tell();

    assertThat(store.view().get(ADA)).isNull();
    assertThat(store.kept().covers(other.view().sharedClock())).isFalse();
  }

  @Test
  void whatWaitsForRoomHasABoundBeyondWhichOnlyARestartHelps() throws IOException {
    settings = settings.withLimits(1 << 20, 1000);
    store = open(disk);
    fill();
    other.commit(put(BOB, 2000), NOW);
    tell();
    other.commit(new Transaction().remove(ADA), NOW);
    tell();

    assertThat(store.view().get(ADA)).isNull();
    makeRoom();
    assertThatThrownBy(() -> store.commit(put(ADA, 10), NOW))
        .isInstanceOf(StoreException.Failed.class)
        .hasMessageContaining("waiting for disk space");
    assertThat(open(disk).view().get(ADA)).as("after a restart").isNotNull();
  }

  @Test
  void aFailedStoreAsksToBeReopenedOnlyWhenTheDiskWorks() {
    disk.failSyncAfter(0);
    assertThatThrownBy(() -> store.commit(put(BOB, 10), NOW))
        .isInstanceOf(StoreException.Failed.class);

    disk.failSyncAfter(0);
    store.tick(NOW + SECOND);
    fill();
    store.tick(NOW + 2 * SECOND);
    assertThat(store.isReopenable()).isFalse();

    makeRoom();
    store.tick(NOW + 3 * SECOND);
    assertThat(store.isReopenable()).isTrue();
  }

  @Test
  void aStoreThatNobodyWritesToNoticesThatThereIsRoom() {
    fill();
    assertThatThrownBy(() -> store.commit(put(BOB, 10), NOW))
        .isInstanceOf(StoreException.NotWritten.class);

    store.tick(NOW + SECOND);
    assertThat(store.shortage()).isNotNull();

    makeRoom();
    store.tick(NOW + 2 * SECOND);
    assertThat(store.shortage()).isNull();
  }
}
