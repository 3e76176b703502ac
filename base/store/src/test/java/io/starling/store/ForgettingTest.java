package io.starling.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.disk.SimulatedDisk;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a store that shares entries with others remembers of those that are gone. */
class ForgettingTest {

  private static final Key TICKET = new Key("r", "ticket", "1");
  private static final Key USER = new Key("r", "user", "ada");
  private static final StoreSettings SHARED = StoreSettings.defaults().withShared(key -> true);

  private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
  private long now = 1_800_000_000_000L;

  private SimulatedStore open() throws IOException {
    return SimulatedStore.open(disk, SHARED, new UUID(1, 1), now);
  }

  private void pass(Duration time) {
    now += time.toMillis();
  }

  @Test
  void aRemovalIsRememberedAsLongAsWhatItRemovedCouldHaveBeenGood() throws IOException {
    SimulatedStore store = open();
    Instant expires = Instant.ofEpochMilli(now).plus(Duration.ofHours(2));
    store.commit(new Transaction().put(TICKET, new byte[10], expires).put(USER, new byte[10]), now);
    store.commit(new Transaction().remove(TICKET).remove(USER), now);

    pass(Duration.ofHours(25));
    store.tick(now);

    assertThat(store.cells(TICKET)).hasSize(1);
    pass(Duration.ofHours(2));
    store.tick(now);
    assertThat(store.cells(TICKET)).isEmpty();
    assertThat(store.cells(USER)).as("what never expires may come back any time").hasSize(1);
    SimulatedStore again = open();
    assertThat(again.cells(TICKET)).isEmpty();
    assertThat(again.cells(USER)).hasSize(1);
  }

  @Test
  void whatComesLateAfterItsRemovalIsForgottenIsGoneAsWell() throws IOException {
    SimulatedStore store = open();
    Write[] late = new Write[1];
    store.listen(commit -> late[0] = commit.writes().getFirst());
    Instant expires = Instant.ofEpochMilli(now).plus(Duration.ofHours(2));
    store.commit(new Transaction().put(TICKET, new byte[10], expires), now);
    SimulatedStore other =
        SimulatedStore.open(
            new SimulatedDisk(new SplittableRandom(2)), SHARED, new UUID(2, 2), now);

    pass(Duration.ofDays(30));
    other.apply(List.of(late[0]), now);
    other.tick(now + 1000);

    assertThat(other.cells(TICKET)).isEmpty();
  }

  @Test
  void aRemovalIsForgottenWhenAllNodesKnowThatAllHaveSeenIt() throws IOException {
    SimulatedStore store = open();
    store.commit(new Transaction().put(USER, new byte[10]), now);
    store.commit(new Transaction().remove(USER), now);

    store.settle(store.view().sharedClock(), now);
    assertThat(store.cells(USER)).as("others may not know that it is settled").hasSize(1);
    Clock before = store.view().sharedClock();
    store.settle(store.view().settled(), now);
    assertThat(store.view().sharedClock()).as("not all know of the first step").isEqualTo(before);
    store.settle(before, now);

    assertThat(store.cells(USER)).isEmpty();
    Clock end = store.view().sharedClock();
    store.settle(end, now);
    assertThat(store.view().sharedClock()).as("nothing is left to forget").isEqualTo(end);
    assertThat(open().cells(USER)).isEmpty();
  }

  @Test
  void whatIsWrittenAnewIsNotRemovedWhereTheRemovalIsStillRemembered() throws IOException {
    SimulatedStore store = open();
    SimulatedStore other =
        SimulatedStore.open(
            new SimulatedDisk(new SplittableRandom(2)), SHARED, new UUID(2, 2), now);
    store.listen(commit -> other.apply(commit.writes(), now));
    store.commit(new Transaction().put(USER, new byte[10]), now);
    store.commit(new Transaction().remove(USER), now);
    store.settle(store.view().sharedClock(), now);
    Clock all = store.view().sharedClock();
    SimulatedStore slow =
        SimulatedStore.open(
            new SimulatedDisk(new SplittableRandom(3)), SHARED, new UUID(3, 3), now);
    slow.merge(store.missing(Clock.EMPTY, null, 10_000), true, all, now);
    store.settle(all, now);

    store.commit(new Transaction().put(USER, new byte[5]), now);

    assertThat(store.cells(USER)).hasSize(1);
    assertThat(other.cells(USER)).hasSize(1);
    assertThat(slow.cells(USER)).as("it remembers the removal").hasSize(1);
    slow.merge(store.missing(all, null, 10_000), false, store.view().sharedClock(), now);
    assertThat(slow.view().get(USER)).isNotNull();
    assertThat(slow.contents().hash(Span.ALL)).isEqualTo(store.contents().hash(Span.ALL));
  }
}
