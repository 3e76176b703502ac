package io.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.cluster.link.FakeCore;
import io.starling.cluster.link.Hellos;
import io.starling.cluster.port.Counts;
import io.starling.cluster.wire.LaneReader;
import io.starling.router.port.NodeMessage;
import io.starling.testing.HeldInputContract;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.metrics.TransportCounter;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The acceptor's end of a data connection that another one is to replace. */
class LaneTest {

  private static final LaneLimits LIMITS = LaneLimits.of(1 << 20, 1 << 30);

  private final EmbeddedChannel carried = new EmbeddedChannel();
  private final EmbeddedChannel lost = new EmbeddedChannel();
  private final EmbeddedChannel direct = new EmbeddedChannel();
  private final List<String> told = new ArrayList<>();
  private final FakeCore core = new FakeCore();
  private int callsAtEnd = -1;
  private boolean isDrained;
  private final NettyLoop loop = LaneEnd.loopOf(carried, System::nanoTime);
  private final Lane lane =
      new Lane(
          new LaneContext(loop, 0, core, Hellos.node("b"), new Counts(1, null), LIMITS, false),
          carried,
          new Told());

  @BeforeEach
  void begin() {
    for (EmbeddedChannel channel : List.of(carried, lost, direct)) {
      channel.pipeline().addLast(lane);
    }
    lane.begin();
  }

  @AfterEach
  void close() {
    carried.finishAndReleaseAll();
    lost.finishAndReleaseAll();
    direct.finishAndReleaseAll();
    assertThat(callsAtEnd).as("no message follows the end").isIn(-1, core.calls.size());
  }

  @Test
  void whenTheNextConnectionBreaksThePresentOneGoesOn() {
    lane.follow(lost);
    lost.pipeline().fireExceptionCaught(new IOException("connection reset by peer"));
    assertThat(lost.isOpen()).isFalse();
    assertThat(carried.isOpen()).isTrue();

    lane.follow(direct);
    carried.writeInbound(Unpooled.buffer().writeInt(0));

    assertThat(told).containsExactly("begun", "moved");
  }

  @Test
  void ofTwoConnectionsThatFollowTheNewerOneCounts() {
    lane.follow(lost); // The other end has given it up, and nobody has told this one.
    lane.follow(direct);
    assertThat(lost.isOpen()).isFalse();

    carried.writeInbound(Unpooled.buffer().writeInt(0));

    assertThat(direct.isOpen()).isTrue();
    assertThat(told).containsExactly("begun", "moved");
  }

  @Test
  void aPausedLaneSendsEarlierMessagesFirstAndKeepsLaterOnes() {
    lane.output().append(new NodeMessage.Accepted(1));

    carried.writeInbound(Unpooled.buffer().writeInt(0));
    lane.output().append(new NodeMessage.Accepted(2));
    lane.flush();
    lane.flush();

    ByteBuf sent = carried.readOutbound();
    assertThat(new LaneReader().read(sent, 4, sent.getInt(0)))
        .isEqualTo(new NodeMessage.Accepted(1));
    ByteBuf last = carried.readOutbound();
    assertThat(last).isEqualTo(Unpooled.buffer().writeInt(0));
    sent.release();
    last.release();
    assertThat(carried.outboundMessages()).isEmpty();
    carried.close();
    assertThat(told).containsExactly("begun", "needed");

    lane.close();
    carried.runPendingTasks();
    assertThat(told).endsWith("ended");
  }

  @Test
  void messagesAfterABurstOfOutputWaitForTheFlushInOrder() {
    core.causesBursts = true;

    carried.pipeline().fireChannelRead(frames(1, 2)).fireChannelRead(frames(3));

    assertThat(core.calls).containsExactly(accepted(1));
    carried.runPendingTasks();
    assertThat(core.calls).containsExactly(accepted(1), accepted(2), accepted(3));
  }

  @Test
  void waitingMessagesOutlastTheConnectionThatAnotherOneReplaces() {
    core.causesBursts = true;
    lane.follow(direct);

    carried.pipeline().fireChannelRead(frames(1, 2).writeInt(0));
    carried.pipeline().fireChannelInactive();
    carried.runPendingTasks();

    assertThat(core.calls).containsExactly(accepted(1), accepted(2));
    assertThat(told).containsExactly("begun", "moved");
  }

  @Test
  void aBusyLaneLetsItsLinkEndAndDeliversEventsAfterThat() {
    carried.freezeTime();
    carried.writeInbound(frames(1));
    core.keepsUp = false;
    lane.close();
    for (int id = 1; id <= 20; id++) {
      pass(Duration.ofMillis(100));
      carried.writeInbound(frames(List.of(event(id), new NodeMessage.Accepted(id))));
    }
    assertThat(told).containsExactly("begun", "ended");
    pass(Duration.ofSeconds(5));
    assertThat(isDrained).isFalse();

    core.keepsUp = true;
    pass(Duration.ofMillis(20));

    assertThat(core.eventCount).hasValue(20);
    assertThat(core.calls).containsExactly(accepted(1));
    assertThat(isDrained).isTrue();
    assertThat(told).containsExactly("begun", "ended");
  }

  @Test
  void aClosingLaneReadsUntilItsConnectionIsSilent() {
    carried.freezeTime();
    lane.close();
    for (int id = 1; id <= 20; id++) {
      pass(Duration.ofMillis(100));
      carried.writeInbound(frames(List.of(event(id))));
    }
    assertThat(core.eventCount).hasValue(20);
    assertThat(isDrained).isFalse();

    pass(Duration.ofMillis(300));
    assertThat(isDrained).isTrue();
  }

  @Test
  void anAbortedLaneCountsItsWaitingEvents() {
    core.causesBursts = true;
    ByteBuf input = frames(List.of(event(1), event(2)));
    carried.pipeline().fireChannelRead(input);
    core.keepsUp = false;

    lane.abort();
    carried.runPendingTasks();

    assertThat(core.eventCount).hasValue(1);
    assertThat(loop.counters().get(TransportCounter.HELD_INPUT_DISCARDED)).isOne();
    assertThat(input.refCnt()).isZero();
  }

  @Test
  void nothingIsHandledAfterAProtocolViolation() {
    carried.pipeline().fireChannelRead(Unpooled.buffer().writeInt(-1)).fireChannelRead(frames(1));

    assertThat(core.calls).isEmpty();
    assertThat(told).containsExactly("begun", "ended");
  }

  @Nested
  class FramesThatWaitForAFlush extends HeldInputContract {

    @Override
    protected void hold(List<String> items) {
      carried.freezeTime();
      core.causesBursts = true;
      carried.pipeline().fireChannelRead(frames(1));
      core.calls.clear();
      items.forEach(item -> carried.pipeline().fireChannelRead(frames(item.charAt(0))));
    }

    @Override
    protected void end(Ending ending) {
      switch (ending) {
        // Netty closes a data connection when its input ends.
        case CLOSE, HALF_CLOSE -> carried.pipeline().fireChannelInactive();
        case STOP -> lane.close();
        case ERROR -> carried.pipeline().fireExceptionCaught(new IOException("reset"));
      }
    }

    @Override
    protected void proceed() {
      pass(Duration.ofSeconds(1));
    }

    @Override
    protected List<String> seen() {
      Stream<String> items =
          core.calls.stream()
              .map(call -> Character.toString(Integer.parseInt(call.replaceAll("\\D", ""))));
      return Stream.concat(items, told.contains("ended") ? Stream.of(END) : Stream.of()).toList();
    }

    @Override
    protected long discarded() {
      return loop.counters().get(TransportCounter.HELD_INPUT_DISCARDED);
    }

    @Override
    protected boolean delivers(Ending ending) {
      return true;
    }
  }

  private void pass(Duration time) {
    for (int millis = 0; millis < time.toMillis(); millis += 5) {
      carried.runPendingTasks();
      carried.advanceTimeBy(5, TimeUnit.MILLISECONDS);
    }
  }

  private static String accepted(long call) {
    return new NodeMessage.Accepted(call).toString();
  }

  private static NodeMessage event(long id) {
    return new NodeMessage.Published(
        Uri.of("realm1"),
        id,
        Uri.of("news"),
        Receivers.ALL,
        io.starling.router.port.Told.NOTHING,
        Payload.EMPTY);
  }

  private static ByteBuf frames(long... calls) {
    return frames(LongStream.of(calls).mapToObj(NodeMessage.Accepted::new).toList());
  }

  private static ByteBuf frames(List<? extends NodeMessage> messages) {
    EmbeddedChannel wire = new EmbeddedChannel();
    LaneOutput output = new LaneOutput(wire, LIMITS, false, () -> 0);
    messages.forEach(output::append);
    output.flush();
    return wire.readOutbound();
  }

  private final class Told implements Lane.Owner {
    @Override
    public void begun(Lane begun) {
      told.add("begun");
    }

    @Override
    public void drained(Lane drained) {
      isDrained = true;
    }

    @Override
    public void ended(Lane ended) {
      callsAtEnd = core.calls.size();
      told.add("ended");
    }

    @Override
    public void moved(Lane moved) {
      told.add("moved");
    }

    @Override
    public void paused(Lane paused) {
      told.add("paused");
    }

    @Override
    public void resumed(Lane resumed) {
      told.add("resumed");
    }

    @Override
    public void needed() {
      told.add("needed");
    }
  }
}
