package io.starling.router.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.DisconnectMode;
import io.starling.router.port.Limits;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

/**
 * Nodes of a cluster are stopped and started one after the other, while clients of all nodes call
 * all the time. A client that calls again when it is told that no callee got its call, or that its
 * node stops, has all its calls carried out, each once.
 */
class RollingRestartTest {

  private static final Uri REALM = Uri.of("realm1");
  private static final int NODES = 3;

  /** How often clients call, and the time between two looks at who rests. */
  private static final Duration SLICE = Duration.ofMillis(5);

  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  @Test
  @Sweep
  void everyCallIsCarriedOutOnce() {
    Seeds.sweep(10, seed -> new RollingRestart(seed).run());
  }

  private static final class RollingRestart {

    private final RandomGenerator random;
    private final SimulatedCluster cluster;
    private final List<Callee> callees = new ArrayList<>();
    private final List<Caller> callers = new ArrayList<>();

    /** How often each call was carried out. */
    private final Map<Integer, Integer> carriedOut = new HashMap<>();

    private int calls;

    RollingRestart(long seed) {
      random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
      cluster =
          SimulatedCluster.of(
              new SimulatedRouter.Settings(
                  1 + random.nextInt(2),
                  random.nextBoolean(),
                  Limits.DEFAULT,
                  Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(REALM))))),
              NODES,
              random.nextLong());
    }

    void run() {
      for (int node = 0; node < NODES; node++) {
        callees.add(new Callee(node, 1 + node % 2));
        callers.add(new Caller(node, 1 + random.nextInt(3)));
      }
      cluster.run();
      for (int node = 0; node < NODES; node++) {
        restart(node);
      }
      callers.forEach(caller -> caller.ends = true);
      for (int i = 0; i < 10; i++) {
        slice(() -> {});
      }
      assertThat(calls).isGreaterThan(100);
      assertThat(carriedOut).hasSize(calls).allSatisfy((call, times) -> assertThat(times).isOne());
      assertThat(callers).allSatisfy(caller -> assertThat(caller.open).isEmpty());
      cluster.close();
    }

    /** As a node does it, which gives the calls in flight some time. */
    private void restart(int node) {
      cluster.network().drain(node);
      long begin = cluster.now();
      long asked = begin;
      boolean refuses = false;
      while (sessions(node) > 0) {
        boolean isTime = cluster.now() - asked >= PAUSE.toNanos();
        boolean isLate = cluster.now() - begin >= PATIENCE.dividedBy(2).toNanos();
        assertThat(cluster.now() - begin).isLessThan(PATIENCE.toNanos());
        if (isLate && !refuses) {
          refuses = true;
          slice(() -> loops(node).forEach(loop -> loop.loop().comeToRest(true, cluster.now())));
        } else if (isTime) {
          asked = cluster.now();
          slice(
              () ->
                  loops(node)
                      .forEach(
                          loop ->
                              loop.loop()
                                  .partFromIdle(1000, DisconnectMode.HANG_UP, cluster.now())));
        } else {
          slice(() -> {});
        }
      }
      cluster.run();
      cluster.kill(node);
      cluster.run();
      cluster.restart(node);
      cluster.run();
    }

    private List<SimulatedLoop> loops(int node) {
      return cluster.router(node).loops();
    }

    private int sessions(int node) {
      return loops(node).stream().mapToInt(loop -> loop.loop().sessions()).sum();
    }

    /** Clients call, and something happens while that is under way. */
    private void slice(Runnable meanwhile) {
      callers.forEach(Caller::callAgain);
      for (int steps = random.nextInt(30); steps > 0; steps--) {
        cluster.step();
      }
      meanwhile.run();
      cluster.run();
      callees.forEach(Peer::comeBack);
      callers.forEach(Peer::comeBack);
      cluster.run();
      cluster.pass(SLICE);
    }

    /** A client that goes to another node when its own one hangs up. */
    private abstract class Peer {

      /** Goes to the first or second of the other nodes, so that no node gets all. */
      private final int next;

      private int node;
      SimulatedClient client;

      Peer(int node, int next) {
        this.next = next;
        this.node = node;
        this.client = join();
      }

      private SimulatedClient join() {
        SerializerFormat[] formats = SerializerFormat.values();
        SimulatedClient joined =
            cluster.connect(
                node + NODES * random.nextInt(2), formats[random.nextInt(formats.length)]);
        joined.onReceive(this::take);
        joined.sendJson("[1,\"realm1\",{\"roles\":{\"caller\":{},\"callee\":{}}}]");
        return joined;
      }

      void comeBack() {
        if (client.isOver()) {
          node = (node + next) % NODES;
          client = join();
        }
      }

      abstract void take(Received received);
    }

    private final class Callee extends Peer {

      Callee(int node, int next) {
        super(node, next);
      }

      @Override
      void take(Received received) {
        if (received.message() instanceof Welcome) {
          client.sendJson("[64,1,{\"invoke\":\"roundrobin\"},\"com.p\"]");
        } else if (received.message() instanceof Invocation invocation) {
          int number = ((Number) received.args().getFirst()).intValue();
          carriedOut.merge(number, 1, Integer::sum);
          client.sendJson("[70,%d,{},[%d]]".formatted(invocation.request(), number));
        }
      }
    }

    /** Has some calls open at a time, and makes the next one when one has its answer. */
    private final class Caller extends Peer {

      private final int most;

      /** The calls by their request; those of a connection that is over have no answer. */
      private final Map<Long, Integer> open = new HashMap<>();

      private final List<Integer> refused = new ArrayList<>();
      private long requests;
      private boolean joined;
      private boolean ends;

      Caller(int node, int most) {
        super(node, 1);
        this.most = most;
      }

      void callAgain() {
        while (joined && refused.isEmpty() && !ends && open.size() < most) {
          call(calls++);
        }
      }

      private void call(int number) {
        open.put(++requests, number);
        client.sendJson("[48,%d,{},\"com.p\",[%d]]".formatted(requests, number));
      }

      @Override
      void comeBack() {
        if (client.isOver()) {
          assertThat(open).as("calls without an answer").isEmpty();
          joined = false;
          requests = 0;
        }
        super.comeBack();
      }

      @Override
      void take(Received received) {
        switch (received.message()) {
          case Welcome _ -> {
            joined = true;
            refused.forEach(this::call);
            refused.clear();
          }
          case Result result ->
              assertThat(((Number) received.args().getFirst()).intValue())
                  .isEqualTo(open.remove(result.request()));
          case Error error -> {
            assertThat(received.kwargs())
                .as(error.error().text())
                .containsEntry("dispatched", "no");
            refused.add(open.remove(error.request()));
          }
          default -> {}
        }
      }
    }
  }
}
