package io.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.util.ReferenceCountUtil;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.NodeMessage.Yielded;
import io.starling.router.port.Told;
import io.starling.router.port.WhenFull;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A quiet realm shares a data connection with busy ones. */
class RealmIsolationTest {

  private static final Uri BUSY = Uri.of("busy");
  private static final Uri QUIET = Uri.of("quiet");
  private static final int QUEUE = 1 << 20;
  private static final int MEMORY = 16 << 20;
  private static final Duration MOMENT = Duration.ofMillis(5);

  private final LaneLimits limits = LaneLimits.of(QUEUE, 3L * MEMORY);
  private final LaneEnd a = new LaneEnd(limits, false);
  private final LaneEnd b = new LaneEnd(limits, false);
  private final LaneOutput output = a.lane.output();
  private final List<Integer> arrived = new ArrayList<>();

  RealmIsolationTest() {
    b.core.observer = message -> arrived.add(LinkOrder.keyOf(message));
  }

  @AfterEach
  void allMemoryIsReleased() {
    a.close();
    b.close();
    assertThat(limits.sending().used()).isZero();
    assertThat(limits.receiving().used()).isZero();
  }

  @Test
  void onASlowLinkAQuietRealmIsNextEvenAmongTenBusyOnes() {
    a.wire().allow(0);
    for (int i = 0; i < 30; i++) {
      a.send(result(Uri.of("busy" + i % 10), 200_000));
    }

    for (int i = 0; i < 20; i++) {
      transfer(1);
      a.send(event(QUIET, 100));
      transfer(1);
      assertThat(arrived.getLast()).isEqualTo(key(QUIET));
    }
  }

  @Test
  void realmsShareASlowLinkByBytes() {
    a.wire().allow(0);
    IntStream.range(0, 10).forEach(_ -> a.send(result(BUSY, 300_000)));
    IntStream.range(0, 900).forEach(_ -> a.send(event(QUIET, 1_000)));

    transfer(1_200_000);

    assertThat(arrived).filteredOn(key -> key == key(QUIET)).hasSizeBetween(300, 900);
    assertThat(arrived).filteredOn(key -> key == key(BUSY)).hasSizeBetween(2, 3);
  }

  @Test
  void waitingEventsTakeHardlyMoreBytesOnTheNetwork() {
    IntStream.range(0, 5_000).forEach(_ -> output.append(event(BUSY, 10)));
    long direct = transfer(Long.MAX_VALUE);

    a.wire().allow(0);
    IntStream.range(0, 5_000).forEach(_ -> output.append(event(BUSY, 10)));

    assertThat(transfer(Long.MAX_VALUE)).isBetween(direct, direct * 101 / 100);
  }

  @Test
  void aFullQueueRefusesOnlyItsOwnRealm() {
    a.wire().allow(0);
    while (output.hasRoom(key(BUSY), 10_000, WhenFull.SHED)) {
      a.send(event(BUSY, 10_000));
    }
    assertThat(output.queuedBytes()).isBetween(QUEUE - 20_000L, (long) QUEUE);
    while (output.hasRoom(key(BUSY), 100_000, WhenFull.FAIL_CALL)) {
      a.send(result(BUSY, 100_000));
    }

    assertThat(output.queuedBytes()).isBetween(4L * QUEUE - 200_000, 4L * QUEUE + 1_000);
    assertThat(output.isBelowHalf(key(BUSY))).isFalse();
    assertThat(output.isBelowHalf(key(QUIET))).isTrue();
    assertThat(output.hasRoom(key(QUIET), QUEUE / 2, WhenFull.SHED)).isTrue();
    assertThat(a.wire().isOpen()).isTrue();
  }

  @Test
  void allLinksTogetherStayWithinTheMemoryAndLeaveRoomForAQuietRealm() {
    List<LaneEnd> links = IntStream.range(0, 12).mapToObj(_ -> new LaneEnd(limits, false)).toList();
    for (LaneEnd link : links) {
      link.wire().allow(0);
      for (int i = 0;
          i < 100 && link.lane.output().hasRoom(key(BUSY), 100_000, WhenFull.FAIL_CALL);
          i++) {
        link.send(result(BUSY, 100_000));
      }
    }

    assertThat(limits.sending().used()).isBetween(MEMORY * 3L / 4, MEMORY + 1_300_000L);
    assertThat(links)
        .allMatch(link -> link.lane.output().hasRoom(key(QUIET), 10_000, WhenFull.SHED));
    links.forEach(LaneEnd::close);
  }

  @Test
  void onlyANodeThatReadsNothingLosesItsLink() {
    a.wire().allow(0);
    IntStream.range(0, 40).forEach(_ -> a.send(result(BUSY, 100_000)));
    for (int i = 0; i < 3; i++) {
      a.pass(LaneOutput.STALL.minusSeconds(1));
      transfer(1);
      a.send(event(QUIET, 10));
    }
    assertThat(a.wire().isOpen()).isTrue();

    a.pass(LaneOutput.STALL.plusSeconds(1));
    a.send(event(QUIET, 10));
    a.pass(MOMENT);

    assertThat(a.hasEnded).isTrue();
  }

  @Test
  void aQuietRealmWaitsOneTurnOfAnotherRealmsFanOut() {
    b.core.observer = b.core.observer.andThen(_ -> b.nanos += 1_000_000);
    IntStream.range(0, 5_000).forEach(_ -> output.append(event(BUSY, 10)));
    a.send(event(QUIET, 10));

    transfer(Long.MAX_VALUE);

    assertThat(arrived).hasSize(5_001);
    assertThat(arrived.indexOf(key(QUIET))).isLessThan(50);
  }

  @Test
  void onlyTheRealmThatHasFilledAMailboxWaitsForIt() {
    AtomicBoolean hasRoom = new AtomicBoolean();
    b.core.awaitedRoom = hasRoom::get;
    IntStream.range(0, 3).forEach(_ -> a.send(event(BUSY, 10)));
    transfer(Long.MAX_VALUE);
    a.send(call(QUIET));
    transfer(Long.MAX_VALUE);
    assertThat(arrived).containsExactly(key(BUSY), key(QUIET));

    hasRoom.set(true);
    b.pass(MOMENT);

    assertThat(arrived).hasSize(4);
  }

  @Test
  void aReceiverShedsOnlyTheBusyRealmAndReportsAfterTheEarlierEvents() {
    b.core.keepsUp = false;
    IntStream.range(0, 300).forEach(_ -> a.send(event(BUSY, 10_000)));
    a.send(call(BUSY));
    a.send(event(QUIET, 10_000));
    a.send(call(QUIET));
    transfer(Long.MAX_VALUE);
    long kept = 301 - b.core.shedCount.get();
    assertThat(kept * 10_000).isBetween(2L * QUEUE - 20_000, 2L * QUEUE);

    Asked report = new Asked(0, BUSY, Uri.of(LinkOrder.DROPPED_REQUEST), Payload.EMPTY);
    assertThat(b.core.reports.test(report)).isTrue();
    b.core.observer =
        b.core.observer.andThen(
            message -> {
              if (message instanceof Asked) {
                assertThat(b.core.eventCount).hasValue(kept + 1);
              }
            });
    b.core.keepsUp = true;
    b.pass(MOMENT);

    assertThat(arrived).hasSize((int) kept + 3).last().isEqualTo(key(BUSY));
    assertThat(arrived).filteredOn(key -> key == key(QUIET)).hasSize(2);
    assertThat(b.hasEnded).isFalse();
  }

  @Test
  void publishersPauseBeforeTheirRealmsQueueAtTheReceiverIsFull() {
    b.core.keepsUp = false;
    int sent = 0;
    for (; sent < 300 && a.lane.keepsUp(BUSY); sent++) {
      a.send(event(BUSY, 10_000));
      exchange();
    }
    assertThat(b.core.shedCount).hasValue(0);
    assertThat(a.lane.keepsUp(QUIET)).isTrue();

    b.core.keepsUp = true;
    exchange();

    assertThat(arrived).hasSize(sent);
    assertThat(a.lane.keepsUp(BUSY)).isTrue();
  }

  @Test
  void theEndOfABacklogIsReportedWhenAPausedLaneReopens() {
    b.core.keepsUp = false;
    IntStream.range(0, 100).forEach(_ -> a.send(event(BUSY, 10_000)));
    a.lane.pause();
    a.pass(MOMENT);
    exchange();
    assertThat(a.isPaused).isTrue();
    assertThat(a.lane.keepsUp(BUSY)).isFalse();

    b.core.keepsUp = true;
    b.pass(MOMENT);
    assertThat(b.isChannelNeeded).isTrue();
    b.lane.resume(b.addWire(), new byte[1], false);
    ReferenceCountUtil.release(b.wire().readOutbound()); // The link reads the greeting.
    a.lane.resume(a.addWire(), new byte[0], true);
    exchange();

    assertThat(a.lane.keepsUp(BUSY)).isTrue();
  }

  @Test
  void readingStopsOnlyForMessagesThatCannotBeRefused() {
    b.core.keepsUp = false;
    IntStream.range(0, 60).forEach(_ -> a.send(result(BUSY, 100_000)));

    transfer(Long.MAX_VALUE);

    assertThat(b.wire().config().isAutoRead()).isFalse();
    assertThat(limits.receiving().used()).isLessThan(4L * QUEUE + 200_000);
    b.core.keepsUp = true;
    b.pass(MOMENT);
    transfer(Long.MAX_VALUE);
    assertThat(arrived).hasSize(60);
    assertThat(b.core.shedCount).hasValue(0);
  }

  private void exchange() {
    transfer(Long.MAX_VALUE);
    b.wire().carryTo(a.wire(), Integer.MAX_VALUE);
  }

  /** Lets the network take at least so many bytes, and returns how many it has carried. */
  private long transfer(long bytes) {
    a.wire().allow(bytes);
    a.lane.flush();
    long carried = a.wire().carryTo(b.wire(), Integer.MAX_VALUE);
    b.pass(MOMENT);
    return carried;
  }

  private static int key(Uri realm) {
    return LinkOrder.keyOf(realm);
  }

  static NodeMessage event(Uri realm, int bytes) {
    return new Published(
        realm, 1, Uri.of("com.example.news"), Receivers.ALL, Told.NOTHING, payload(bytes));
  }

  private static NodeMessage call(Uri realm) {
    long number = LinkOrder.number(key(realm), 1, 0);
    return new Offered(number, realm, 1, 1, null, Told.NOTHING, false, false, 0, payload(10_000));
  }

  static NodeMessage result(Uri realm, int bytes) {
    return new Yielded(
        LinkOrder.number(key(realm), 1, 0), YieldOptions.of(false, null), payload(bytes));
  }

  /** A lane does not look into a payload. */
  static Payload payload(int bytes) {
    return new EncodedPayload(
        SerializerFormat.CBOR, Unpooled.wrappedBuffer(new byte[bytes]), 0, bytes, bytes, 0);
  }
}
