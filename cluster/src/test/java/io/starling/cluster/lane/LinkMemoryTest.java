package io.starling.cluster.lane;

import static io.starling.cluster.lane.RealmIsolationTest.event;
import static io.starling.cluster.lane.RealmIsolationTest.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Relayed;
import io.starling.router.port.RelayStep;
import io.starling.router.port.WhenFull;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The links of a node with the default queue limit and a heap of 128 MiB. */
class LinkMemoryTest {

  private static final Uri BUSY = Uri.of("busy");
  private static final Uri QUIET = Uri.of("quiet");
  private static final int HEAP = 128 << 20;

  private final LaneLimits limits = LaneLimits.of(16 << 20, HEAP);
  private final List<LaneEnd> ends = new ArrayList<>();

  @AfterEach
  void allMemoryIsReleased() {
    ends.forEach(LaneEnd::close);
    assertThat(limits.sending().used()).isZero();
    assertThat(limits.receiving().used()).isZero();
  }

  @Test
  void aBurstOfEventsForTwoNodesFits() {
    List<LaneEnd> links = List.of(stalledLink(), stalledLink());
    NodeMessage event = event(BUSY, 6_000);

    for (int i = 0; i < 2_000; i++) {
      assertThat(links).as("event %d", i).allMatch(link -> takes(link, event, WhenFull.SHED));
    }

    assertThat(limits.sending().used()).isLessThan(2 * 2_000 * 6_000 * 11 / 10);
  }

  @Test
  void thirtyLargeResultsFit() {
    assertThat(fill(stalledLink(), result(BUSY, 1 << 20), WhenFull.FAIL_CALL))
        .isGreaterThanOrEqualTo(30);
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"WAIT", "PAUSE"})
  void aSenderThatNeverStopsLeavesTheLinkToOtherRealms(WhenFull whenFull) {
    LaneEnd link = stalledLink();

    fill(link, event(BUSY, 1_000_000), whenFull);
    link.lane.flush();

    assertThat(link.wire().isOpen()).isTrue();
    assertThat(takes(link, event(QUIET, 10_000), WhenFull.SHED)).isTrue();
  }

  @Test
  void endlessShortMessagesOutlastResultsAndLeaveMemoryToOtherRealms() {
    LaneEnd link = stalledLink();
    fill(link, result(BUSY, 1_000_000), WhenFull.FAIL_CALL);
    NodeMessage shortMessage = event(BUSY, 80);

    long taken =
        IntStream.range(0, 500_000)
            .takeWhile(_ -> takes(link, shortMessage, WhenFull.SHED_LATE))
            .count();
    link.lane.flush();

    assertThat(taken).isBetween(30_000L, 100_000L);
    assertThat(link.wire().isOpen()).isTrue();
    assertThat(takes(link, event(QUIET, 3_000_000), WhenFull.SHED)).isTrue();
  }

  @Test
  void relaysGetHalfOfAQueueWhetherOrNotEventsHaveFilledIt() {
    long number = LinkOrder.number(LinkOrder.keyOf(BUSY), 1, 0);
    NodeMessage relayed =
        new Relayed(number, true, RelayStep.MESSAGE, Payload.of(new byte[1 << 20]));
    LaneEnd link = stalledLink();
    fill(link, event(BUSY, 1_000_000), WhenFull.SHED);
    assertThat(fill(link, relayed, WhenFull.WAIT)).isEqualTo(8);

    link.wire().allow(Long.MAX_VALUE);
    link.lane.flush();
    link.wire().allow(0);

    assertThat(fill(link, relayed, WhenFull.WAIT)).isEqualTo(8);
    assertThat(takes(link, event(BUSY, 1_000_000), WhenFull.SHED)).isTrue();
  }

  @Test
  void fullSendingQueuesLeaveRoomForReceiving() {
    fill(stalledLink(), event(BUSY, 1_000_000), WhenFull.FAIL_LAST);
    LaneEnd receiver = busyReceiver();

    receive(receiver, event(QUIET, 100_000), 50);

    assertThat(receiver.core.shedCount).hasValue(0);
    assertThat(receiver.wire().config().isAutoRead()).isTrue();
  }

  @Test
  void fullReceivingQueuesLeaveRoomForSending() {
    LaneEnd receiver = busyReceiver();
    receive(receiver, result(BUSY, 1_000_000), 46);
    assertThat(receiver.wire().config().isAutoRead()).isFalse();

    assertThat(fill(stalledLink(), result(BUSY, 1_000_000), WhenFull.FAIL_CALL)).isBetween(7, 10);
  }

  @ParameterizedTest
  @EnumSource(names = {"FAIL_LAST", "PAUSE"})
  void aFailedAllocationClosesTheLinkOnlyIfTheMessageCannotBeRefused(WhenFull whenFull) {
    LaneEnd link = end(limits);
    link.wire()
        .config()
        .setAllocator(
            new PooledByteBufAllocator() {
              @Override
              public ByteBuf directBuffer(int capacity) {
                throw new OutOfMemoryError("no direct memory");
              }
            });

    assertThat(takes(link, event(BUSY, 1_000), WhenFull.SHED)).isFalse();
    assertThat(link.lane.output().unsentEvents()).isZero();
    assertThat(link.wire().isOpen()).isTrue();

    takes(link, result(BUSY, 10), whenFull);
    assertThat(link.wire().isOpen()).isFalse();
  }

  private LaneEnd end(LaneLimits ofNode) {
    ends.add(new LaneEnd(ofNode, false));
    return ends.getLast();
  }

  private LaneEnd stalledLink() {
    LaneEnd link = end(limits);
    link.wire().allow(0);
    return link;
  }

  private LaneEnd busyReceiver() {
    LaneEnd receiver = end(limits);
    receiver.core.keepsUp = false;
    return receiver;
  }

  private void receive(LaneEnd receiver, NodeMessage message, int count) {
    LaneEnd other = end(LaneLimits.of(16 << 20, HEAP));
    for (int i = 0; i < count; i++) {
      other.send(message);
      other.wire().carryTo(receiver.wire(), Integer.MAX_VALUE);
      receiver.pass(Duration.ZERO);
    }
  }

  /** Returns how many copies of a message the link takes. */
  private static int fill(LaneEnd link, NodeMessage message, WhenFull whenFull) {
    int count = 0;
    while (takes(link, message, whenFull)) {
      assertThat(++count).isLessThan(60);
    }
    return count;
  }

  private static boolean takes(LaneEnd link, NodeMessage message, WhenFull whenFull) {
    return link.lane.offer(message, whenFull) != LaneOutput.REFUSED;
  }
}
