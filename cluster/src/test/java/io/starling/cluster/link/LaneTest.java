package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.cluster.wire.LaneReader;
import io.starling.router.Router;
import io.starling.router.port.Limits;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.transport.link.LinkSettings;
import io.starling.transport.link.NettyLoop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The acceptor's end of a data connection that another one is to replace. */
class LaneTest {

  private final EmbeddedChannel carried = new EmbeddedChannel();
  private final EmbeddedChannel lost = new EmbeddedChannel();
  private final EmbeddedChannel direct = new EmbeddedChannel();
  private final List<String> told = new ArrayList<>();
  private final FakeCore core = new FakeCore();
  private final Lane lane = lane();

  private Lane lane() {
    Router router =
        new Router(
            Limits.DEFAULT,
            Ports.open(RealmDirectory.of(List.of())),
            Router.Randomness.ofSeed(1),
            1,
            System.nanoTime());
    LinkSettings settings =
        new LinkSettings(UnpooledByteBufAllocator.DEFAULT, Limits.DEFAULT.outboundSoft());
    return new Lane(
        new NettyLoop(carried.eventLoop(), router.loop(0), settings),
        0,
        carried,
        new LinkedNode(Hellos.of("b", 1), "", false, 1 << 20, new Counts(1, null)),
        core,
        new Told());
  }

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
    assertThat(sent.skipBytes(4 + sent.getInt(0))).isEqualTo(Unpooled.buffer().writeInt(0));
    sent.release();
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
    assertThat(carried.config().isAutoRead()).isFalse();
    carried.runPendingTasks();
    assertThat(core.calls).containsExactly(accepted(1), accepted(2), accepted(3));
    assertThat(carried.config().isAutoRead()).isTrue();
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
  void aBrokenConnectionEndsAfterItsWaitingMessages() {
    core.causesBursts = true;

    carried.pipeline().fireChannelRead(frames(1, 2));
    carried.pipeline().fireChannelInactive();

    assertThat(told).containsExactly("begun");
    carried.runPendingTasks();
    assertThat(core.calls).containsExactly(accepted(1), accepted(2));
    assertThat(told).containsExactly("begun", "ended");
  }

  @Test
  void closingTheLaneDiscardsWaitingMessages() {
    core.causesBursts = true;
    ByteBuf input = frames(1, 2);

    carried.pipeline().fireChannelRead(input);
    lane.close();
    carried.runPendingTasks();

    assertThat(core.calls).containsExactly(accepted(1));
    assertThat(told).containsExactly("begun", "ended");
    assertThat(input.refCnt()).isZero();
  }

  private static String accepted(long call) {
    return new NodeMessage.Accepted(call).toString();
  }

  private static ByteBuf frames(long... calls) {
    EmbeddedChannel wire = new EmbeddedChannel();
    LaneOutput output = new LaneOutput(wire, 1 << 20, false);
    for (long call : calls) {
      output.append(new NodeMessage.Accepted(call));
    }
    output.flush();
    return wire.readOutbound();
  }

  private final class Told implements Lane.Owner {
    @Override
    public void begun(Lane begun) {
      told.add("begun");
    }

    @Override
    public void ended(Lane ended) {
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
