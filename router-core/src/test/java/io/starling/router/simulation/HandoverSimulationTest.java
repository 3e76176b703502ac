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
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.Registered;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every node restarts in turn, while a procedure's only callee follows the handover. Callers on the
 * other nodes call between any two steps of the cluster, and never retry. No call may fail.
 */
class HandoverSimulationTest {

  private static final int NODES = 3;

  @ParameterizedTest
  @ValueSource(strings = {"single", "roundrobin"})
  @Sweep
  void noCallFails(String invoke) {
    Seeds.sweep(20, seed -> new Run(invoke, seed).play(false));
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "roundrobin"})
  @Sweep
  void noCallFailsIfTheOldSessionEndsBeforeItsNodeLeaves(String invoke) {
    Seeds.sweep(20, seed -> new Run(invoke, seed).play(true));
  }

  private static final class Run {
    private final String invoke;
    private final Random random;
    private final SimulatedCluster cluster;
    private final List<Runnable> connects = new ArrayList<>();
    private final List<Object> executed = new ArrayList<>();
    private final List<Object> answered = new ArrayList<>();
    private final List<Error> errors = new ArrayList<>();
    private long calls;
    private int moves;

    Run(String invoke, long seed) {
      this.invoke = invoke;
      this.random = new Random(seed);
      RealmSettings realm = RealmSettings.lenient(Uri.of("realm1"));
      this.cluster =
          SimulatedCluster.of(
              new SimulatedRouter.Settings(
                  1 + random.nextInt(2),
                  random.nextBoolean(),
                  Limits.DEFAULT,
                  Ports.open(RealmDirectory.of(List.of(realm)))),
              NODES,
              random.nextLong());
    }

    void play(boolean isPaced) {
      cluster.network().confirmRoutes();
      serve(0, () -> {});
      cluster.run();
      IntStream.range(0, NODES).forEach(node -> restart(node, isPaced));
      assertThat(errors).isEmpty();
      assertThat(moves).isEqualTo(NODES);
      assertThat(executed).hasSize((int) calls).doesNotHaveDuplicates();
      assertThat(answered).containsExactlyInAnyOrderElementsOf(executed);
      cluster.close();
    }

    /** Opens a session of the callee, which moves to the next node when it is asked to. */
    private void serve(int node, Runnable onRegistered) {
      SimulatedClient client = cluster.connect(node, SerializerFormat.JSON);
      Runnable drain =
          () -> client.sendJson("[48,2,{},\"starling.session.drain_self\",[],{\"moved\":true}]");
      client.onReceive(
          received -> {
            switch (received.message()) {
              case Welcome _ ->
                  client.sendJson("[64,1,{\"invoke\":\"%s\"},\"com.p\"]".formatted(invoke));
              case Registered _ -> onRegistered.run();
              case Goodbye goodbye when goodbye.reason().equals(WampUris.HANDOVER) -> {
                moves++;
                connects.add(() -> serve((node + 1) % NODES, drain));
              }
              case Invocation invocation -> {
                Object number = received.args().getFirst();
                executed.add(number);
                client.sendJson("[70,%d,{},[%s]]".formatted(invocation.request(), number));
              }
              case Error error -> errors.add(error);
              default -> {}
            }
          });
      client.sendJson(
          "[1,\"realm1\",{\"roles\":{\"caller\":{},\"callee\":{}},\"x_handover\":true}]");
    }

    private SimulatedClient caller(int node) {
      SimulatedClient client = cluster.connect(node % NODES, SerializerFormat.JSON);
      client.onReceive(
          received -> {
            switch (received.message()) {
              case Result _ -> answered.add(received.args().getFirst());
              case Error error -> errors.add(error);
              case Goodbye goodbye -> throw new AssertionError("not asked for: " + goodbye);
              default -> {}
            }
          });
      client.sendJson("[1,\"realm1\",{\"roles\":{\"caller\":{}}}]");
      return client;
    }

    private void restart(int node, boolean isPaced) {
      List<SimulatedClient> callers = List.of(caller(node + 1), caller(node + 2));
      cluster.run();
      if (isPaced) {
        callUntilNoneLeft(callers, node, this::sendOneAway);
      }
      callUntilNoneLeft(callers, node, loop -> loop.loop().handOver(1000, cluster.now()));
      cluster.network().drain(node);
      for (int i = 0; sum(node, loop -> loop.loop().sessions()) > 0; i++) {
        assertThat(i).as("rounds until the node is empty").isLessThan(100);
        callAndStep(callers);
        cluster.pass(Duration.ofMillis(50));
        sum(node, loop -> loop.loop().partFromIdle(1000, DisconnectMode.HANG_UP, cluster.now()));
      }
      cluster.run();
      callers.forEach(SimulatedClient::lose);
      cluster.kill(node);
      cluster.run();
      cluster.restart(node);
      cluster.run();
    }

    private int sendOneAway(SimulatedLoop loop) {
      if (random.nextInt(20) == 0) {
        cluster.pass(Duration.ofMillis(100));
      }
      loop.loop().sendAway(1, DisconnectMode.HANG_UP, cluster.now());
      return loop.loop().sessions();
    }

    private void callUntilNoneLeft(
        List<SimulatedClient> callers, int node, ToIntFunction<SimulatedLoop> left) {
      for (int i = 0; sum(node, left) > 0; i++) {
        assertThat(i).as("rounds of the handover").isLessThan(10_000);
        callAndStep(callers);
        connects.forEach(Runnable::run);
        connects.clear();
      }
    }

    private void callAndStep(List<SimulatedClient> callers) {
      calls++;
      callers
          .get(random.nextInt(callers.size()))
          .sendJson("[48,%d,{},\"com.p\",[%d]]".formatted(calls, calls));
      for (int steps = 1 + random.nextInt(12); steps > 0; steps--) {
        cluster.step();
      }
    }

    private int sum(int node, ToIntFunction<SimulatedLoop> each) {
      return cluster.router(node).loops().stream().mapToInt(each).sum();
    }
  }
}
