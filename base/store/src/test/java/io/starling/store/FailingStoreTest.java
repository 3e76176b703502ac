package io.starling.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.store.disk.SimulatedDisk;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** What becomes of a store when something fails on the way to its disk. */
class FailingStoreTest {

  private static final Key ADA = new Key("r", "user", "ada");
  private static final Key BOB = new Key("r", "user", "bob");
  private static final StoreSettings SHARED = StoreSettings.defaults().withShared(key -> true);

  private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));

  /** Does something before a value is encoded. */
  private record Before(Runnable encoding) implements ValueCodec {

    @Override
    public byte[] encode(Key key, String field, byte[] value) {
      encoding.run();
      return value;
    }

    @Override
    public byte[] decode(Key key, String field, byte[] stored) {
      return stored;
    }
  }

  private static Transaction put(Key key) {
    return new Transaction().put(key, new byte[10]);
  }

  @Test
  void whatCannotBeEncodedIsNotInTheNextRecord() throws IOException {
    Delta ofAnother;
    try (Store other = Store.open(new SimulatedDisk(new SplittableRandom(2)), SHARED)) {
      other.commit(put(ADA)).join();
      ofAnother = other.missing(Clock.EMPTY, null, 1000);
    }
    boolean[] fails = {false};
    ValueCodec codec =
        new Before(
            () -> {
              if (fails[0]) {
                throw new IllegalStateException("there is no key");
              }
            });
    try (Store store = Store.open(disk, SHARED.withCodec(codec))) {
      fails[0] = true;
      assertThatThrownBy(store.merge(ofAnother, ofAnother.clock())::join)
          .hasMessageContaining("there is no key");
      fails[0] = false;
      store.commit(put(BOB)).join();
    }

    try (Store again = Store.open(disk, SHARED)) {
      assertThat(again.get(BOB)).isNotNull();
      assertThat(again.get(ADA)).isNull();
    }
  }

  @Test
  void aNodeDoesNotJoinOthersWithoutANoteOfWhatItHasForgotten() throws IOException {
    try (Store alone = Store.open(disk, StoreSettings.defaults())) {
      alone.commit(put(ADA)).join();
    }
    disk.limit(disk.used() + 20);

    assertThatThrownBy(() -> Store.open(disk, SHARED).close())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("No space left on device");

    disk.limit(Long.MAX_VALUE);
    try (Store joined = Store.open(disk, SHARED)) {
      assertThat(joined.missing(Clock.EMPTY, null, 1000).forgotten()).isNotEqualTo(Clock.EMPTY);
    }
  }

  @Test
  void toCloseAStoreIsNoFailureOfItsCheckpoint() throws Exception {
    CountDownLatch isBegun = new CountDownLatch(1);
    CountDownLatch mayEnd = new CountDownLatch(1);
    ValueCodec codec =
        new Before(
            () -> {
              if (Thread.currentThread().getName().endsWith("checkpoint")) {
                isBegun.countDown();
                awaitUninterrupted(mayEnd);
              }
            });
    Store store = Store.open(disk, StoreSettings.defaults().withCodec(codec));
    store.commit(put(ADA)).join();
    CompletableFuture<Void> checkpoint = store.checkpoint();
    isBegun.await();
    Thread closing = Thread.startVirtualThread(() -> assertThat(store).satisfies(Store::close));
    while (!store.commit(put(BOB)).isCompletedExceptionally()) {
      Thread.onSpinWait();
    }

    mayEnd.countDown();
    closing.join();

    assertThat(checkpoint).isCompletedExceptionally();
    assertThat(store.count(StoreCounter.CHECKPOINT_FAILURES)).isZero();
  }

  private static void awaitUninterrupted(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
