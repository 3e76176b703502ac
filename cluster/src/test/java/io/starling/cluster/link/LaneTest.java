package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.router.Router;
import io.starling.router.port.Limits;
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
        new LinkedNode(Hellos.of("b", 1), "", 1 << 20, new Counts(1, null)),
        new FakeCore(),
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
  }
}
