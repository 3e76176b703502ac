package io.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.ReferenceCountUtil;
import io.starling.cluster.lane.LaneEnd.Wire;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.LinkOrder;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Asked;
import io.starling.router.port.NodeMessage.Continued;
import io.starling.router.port.NodeMessage.Offered;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.Told;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the order at the far end of a data connection with the order of a single queue. The
 * network and the router are slow at random, and the connection pauses, reopens, and moves to other
 * channels, as it does when a relay is replaced.
 */
@Sweep
class LaneOrderSimulationTest {

  private static final int SEEDS = 20;
  private static final int STEPS = 3_000;
  private static final int REALMS = 4;
  private static final String ALL = "all";
  private static final String FLUSH = "flush";

  static LongStream seeds() {
    return Seeds.stream(SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachRealmSeesTheOrderOfASingleQueue(long seed) {
    Random random = new Random(seed);
    LaneLimits limits = LaneLimits.of(64 << 20, 1L << 32);
    try (LaneEnd dialer = new LaneEnd(limits, random.nextBoolean());
        LaneEnd acceptor = new LaneEnd(limits, random.nextBoolean())) {
      List<Direction> directions =
          List.of(new Direction(dialer, acceptor, random), new Direction(acceptor, dialer, random));
      Channels channels = new Channels(dialer, acceptor);
      for (int i = 0; i < STEPS; i++) {
        directions.get(random.nextInt(2)).step();
        channels.step(random.nextInt(60));
      }
      for (int i = 0; i < 1_000; i++) {
        directions.forEach(Direction::settle);
        channels.step(Channels.REOPEN);
      }

      for (Direction direction : directions) {
        assertThat(direction.mistakes).as("replay with -Dseed=%d", seed).isEmpty();
        assertThat(direction.missing).as("replay with -Dseed=%d", seed).isEmpty();
        assertThat(direction.overtakings).isPositive();
      }
      assertThat(dialer.wires).hasSizeGreaterThan(2);
    }
    assertThat(limits.sending().used()).isZero();
    assertThat(limits.receiving().used()).isZero();
  }

  /** Changes the channel as a link does, one change at a time. */
  private static final class Channels {
    static final int PAUSE = 0;
    static final int MOVE = 1;
    static final int REOPEN = 2;

    private final LaneEnd dialer;
    private final LaneEnd acceptor;
    private boolean isPausing;
    private int moves;

    Channels(LaneEnd dialer, LaneEnd acceptor) {
      this.dialer = dialer;
      this.acceptor = acceptor;
    }

    void step(int choice) {
      boolean isSteady = !isPausing && dialer.moves == moves && acceptor.moves == moves;
      if (isSteady && choice == PAUSE) {
        isPausing = true;
        dialer.lane.pause();
      } else if (isSteady && choice == MOVE) {
        moves++;
        acceptor.lane.follow(acceptor.addWire());
        dialer.lane.follow(dialer.addWire());
        dialer.lane.moveOutput();
      } else if (dialer.isPaused && choice >= REOPEN && choice < 10) {
        isPausing = false;
        acceptor.lane.resume(acceptor.addWire(), new byte[1], false);
        ReferenceCountUtil.release(acceptor.wire().readOutbound()); // The link reads the greeting.
        dialer.lane.resume(dialer.addWire(), new byte[0], true);
        dialer.wire().carryTo(acceptor.wire(), 1);
      }
    }
  }

  /** A message as the single queue has it. Its group is a realm, {@link #ALL} or {@link #FLUSH}. */
  private record Sent(String group, String text) {}

  private static final class Direction {
    private final LaneEnd from;
    private final LaneEnd to;
    private final Random random;
    private final List<Sent> sent = new ArrayList<>();
    final TreeSet<Integer> missing = new TreeSet<>();
    final List<String> mistakes = new ArrayList<>();
    int overtakings;

    Direction(LaneEnd from, LaneEnd to, Random random) {
      this.from = from;
      this.to = to;
      this.random = random;
      to.core.observer = this::arrived;
    }

    void step() {
      switch (random.nextInt(8)) {
        case 0, 1 -> send();
        case 2 ->
            from.wires.forEach(wire -> wire.allow(random.nextInt(3) * random.nextLong(60_000)));
        case 3, 4 -> carry(random.nextInt(8));
        case 5 -> to.core.keepsUp = random.nextInt(3) > 0;
        case 6 -> to.core.causesBursts = random.nextInt(4) == 0;
        default -> to.pass(Duration.ofMillis(2));
      }
    }

    void settle() {
      to.core.keepsUp = true;
      from.wires.forEach(wire -> wire.allow(Long.MAX_VALUE));
      carry(Integer.MAX_VALUE);
      to.pass(Duration.ofMillis(2));
    }

    private void carry(int buffers) {
      from.pass(Duration.ZERO);
      for (int i = 0; i < from.wires.size(); i++) {
        Wire wire = from.wires.get(i);
        wire.carryTo(to.wires.get(i), buffers);
      }
    }

    private void send() {
      for (int i = random.nextInt(12); i >= 0; i--) {
        int id = sent.size();
        int choice = random.nextInt(REALMS + 1);
        Uri realm = Uri.of(choice == REALMS ? "" : "realm" + choice);
        NodeMessage message = message(id, realm);
        String group =
            switch (message) {
              case Asked asked when asked.procedure().text().equals(LinkOrder.FLUSH_REQUEST) ->
                  FLUSH;
              case Continued chunk when chunk.call() == id -> ALL;
              default -> realm.text();
            };
        sent.add(new Sent(group, describe(message)));
        missing.add(id);
        from.lane.output().append(message);
      }
      from.lane.flush();
    }

    private NodeMessage message(int id, Uri realm) {
      Payload payload =
          RealmIsolationTest.payload(1 + random.nextInt(random.nextInt(40) == 0 ? 150_000 : 300));
      Uri name = Uri.of("name" + random.nextInt(200));
      long number = LinkOrder.number(LinkOrder.keyOf(realm), id, 0);
      int kind = random.nextInt(100);
      if (kind == 0) {
        return new Continued(id, id, true, payload); // The number has no key.
      } else if (kind == 1) {
        return new Asked(id, Uri.of(""), Uri.of(LinkOrder.FLUSH_REQUEST), Payload.EMPTY);
      } else if (kind < 20) {
        return new Asked(id, realm, name, payload);
      } else if (kind < 35) {
        return new Offered(number, realm, 1, id, name, Told.NOTHING, false, true, 0, payload);
      } else if (kind < 50) {
        return new Continued(number, id, true, payload);
      }
      return new Published(
          ClusterNames.of(realm, 3), id, name, Receivers.ALL, Told.NOTHING, payload);
    }

    private void arrived(NodeMessage message) {
      to.nanos += random.nextInt(20) == 0 ? 4_000_000 : 1_000;
      if (random.nextInt(30) == 0) {
        long until = to.nanos + 5_000_000;
        to.core.awaitedRoom = () -> to.nanos > until;
      }
      int id = idOf(message);
      Sent expected = sent.get(id);
      if (!missing.remove(id) || !expected.text.equals(describe(message))) {
        mistakes.add("expected " + expected + " once, found " + describe(message));
      }
      for (int earlier : missing.headSet(id)) {
        overtakings++;
        String group = sent.get(earlier).group;
        if (group.equals(expected.group)
            || group.equals(ALL)
            || List.of(ALL, FLUSH).contains(expected.group)) {
          mistakes.add(expected + " has overtaken " + sent.get(earlier));
        }
      }
    }

    private static int idOf(NodeMessage message) {
      return (int)
          switch (message) {
            case Published event -> event.id();
            case Asked asked -> asked.question();
            case Offered offered -> offered.session();
            case Continued chunk -> chunk.session();
            default -> throw new AssertionError(message);
          };
    }

    private static String describe(NodeMessage message) {
      String text = message.toString();
      return text.substring(0, text.indexOf("payload=")) + message.payload().size();
    }
  }
}
