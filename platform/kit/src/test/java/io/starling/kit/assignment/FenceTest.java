package io.starling.kit.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FenceTest {

  private static final Duration TICK = Duration.ofMillis(500);
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private long nanos = Long.MAX_VALUE - PAUSE.toNanos();
  private Instant wallTime = Instant.EPOCH;
  private final Fence fence = new Fence(Duration.ofSeconds(2), () -> nanos, () -> wallTime);

  private static Set<UUID> nodes(int count) {
    return IntStream.range(0, count).mapToObj(it -> new UUID(0, it)).collect(Collectors.toSet());
  }

  private void pass(Duration time) {
    nanos += time.toNanos();
    wallTime = wallTime.plus(time);
  }

  private void hearFrom(int links) {
    fence.update(
        nodes(links), Set.of(), links == 0 ? OptionalLong.empty() : OptionalLong.of(nanos));
  }

  private Duration timeUntilOpen(Runnable update) {
    Duration time = Duration.ZERO;
    for (update.run(); fence.isClosed() && time.toMinutes() == 0; update.run()) {
      pass(TICK);
      time = time.plus(TICK);
    }
    return time;
  }

  @Test
  void aPauseClosesItBeforeTheNextUpdateAndOnlyALaterEchoOpensIt() {
    hearFrom(2);
    OptionalLong oldEcho = OptionalLong.of(nanos);
    pass(PAUSE);
    assertThat(fence.isClosed()).isTrue();

    fence.update(nodes(2), Set.of(), oldEcho);
    assertThat(fence.isClosed()).isTrue();

    hearFrom(2);
    assertThat(fence.isClosed()).isFalse();
  }

  @Test
  void aSuspendedMachineNoticesThePauseByItsWallClock() {
    hearFrom(2);
    wallTime = wallTime.plus(PAUSE);

    assertThat(fence.isClosed()).isTrue();
  }

  @Test
  void aNodeWithoutLinksOrWithShortStallsKeepsWorking() {
    hearFrom(0);
    pass(PAUSE);
    assertThat(fence.isClosed()).isFalse();

    hearFrom(2);
    pass(Duration.ofMillis(2900));
    assertThat(fence.isClosed()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, 0, false", "2, 1, false", "2, 0, true", "3, 1, false", "4, 1, true"})
  void onlyTheLossOfMostNodesClosesItAndNotForLong(int before, int after, boolean closes) {
    for (int links = before; links > after; links--) {
      hearFrom(links);
    }

    assertThat(timeUntilOpen(() -> hearFrom(after)))
        .isEqualTo(closes ? Fence.LINK_PATIENCE : Duration.ZERO);
  }

  @Test
  void nodesThatShutDownAreNotExpectedBack() {
    hearFrom(2);
    fence.update(Set.of(), nodes(2), OptionalLong.empty());

    assertThat(fence.isClosed()).isFalse();
  }

  @Test
  void aSecondPauseDoesNotUseUpTheWait() {
    hearFrom(1);
    pass(PAUSE);
    hearFrom(0);
    pass(Duration.ofHours(1));

    assertThat(timeUntilOpen(() -> hearFrom(0))).isEqualTo(Fence.LINK_PATIENCE);
  }

  @Test
  void aNodeThatNeverCatchesUpResumesInTheEnd() {
    hearFrom(2);
    pass(PAUSE);

    assertThat(timeUntilOpen(() -> fence.update(nodes(2), Set.of(), OptionalLong.empty())))
        .isEqualTo(Fence.WAIT_MAX);
  }
}
