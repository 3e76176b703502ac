package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Counter;
import io.starling.router.port.Limits;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.NodeMessage.Relayed;
import io.starling.router.port.RelayStep;
import io.starling.router.port.Reservation;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.router.simulation.SimulatedNetwork;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Sessions of node 1 have resumed on node 2, and the queues between these nodes are short. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = "TWO_NODES")
class RelayBacklogScenarioTest extends ScriptedTest {

  private static final Uri REALM = Uri.of("lenient");
  private static final List<String> CLIENTS = List.of("C", "D", "E", "F", "G", "H");
  private static final int SIZE = 20_000;
  private static final String TEXT = "x".repeat(SIZE);
  private static final String HELLO =
      "X -> [1, 'lenient', {'x_resume_token': '$tokenX', 'x_resume_received': 1,"
          + " 'roles': {'subscriber': {}}}]";

  private SimulatedNetwork network() {
    return scenario().cluster().network();
  }

  private MemoryBudget budget() {
    return scenario().values().budget();
  }

  private long held() {
    return budget().usage().stream()
        .filter(usage -> usage.holder() == MemoryHolder.RELAYED_MESSAGES)
        .mapToLong(MemoryBudget.Usage::bytes)
        .sum();
  }

  private void playAs(String client, String script) {
    play(script.replace("X", client));
  }

  private void returnToOtherNode(String client) {
    playAs(
        client,
        """
        X connects to node 1
        X -> [1, 'lenient', {'x_resumable': true, 'roles': {'subscriber': {}, 'publisher': {}}}]
        X <- [2, *, {'x_resume_token': $tokenX, ...}]
        X -> [32, 1, {'x_gaps': true}, 'com.t']
        X <- [33, 1, *]
        X is lost
        X returns
        """);
  }

  private void resumeElsewhere(List<String> clients) {
    play("A connects to node 1");
    play("A -> [1, 'lenient', {'roles': {'publisher': {}, 'subscriber': {}}}]");
    play("A <- [2, *, {...}]");
    for (String client : clients) {
      returnToOtherNode(client);
      playAs(client, HELLO);
      playAs(client, "X <- [2, *, {'x_resumed': true, ...}]");
    }
    network().setLaneBytes(3 * SIZE);
  }

  private void publish(int number, String text) {
    play("A -> [16, %d, {}, 'com.t', [%d, '%s']]".formatted(number, number, text));
  }

  @Test
  void anEventWaitsOnceForAllSessionsAndLeavesRoomInTheQueue() {
    resumeElsewhere(CLIENTS);
    play("node 2 ignores node 1");

    publish(1, TEXT);
    publish(2, "small");

    assertThat(network().seenFrom(0, 1).hasRoom(0, REALM, SIZE / 2)).isTrue();
    assertThat(held()).as("a copy for each of three formats").isBetween(3L * SIZE, 5L * SIZE);
    play("node 2 hears node 1");
    passTurns();
    for (String client : CLIENTS) {
      playAs(client, "X <- [36, *, *, {}, [1, *]]");
      playAs(client, "X <- [36, *, *, {}, [2, *]]");
    }
    assertThat(held()).isZero();
  }

  @Test
  void aClientPausesWhileItsMessagesWait() {
    resumeElsewhere(List.of("C"));
    play("A -> [32, 1, {}, 'com.up']");
    play("A <- [33, 1, *]");
    play("node 1 ignores node 2");

    for (int i = 2; i <= 4; i++) {
      play("C -> [16, %d, {}, 'com.up', [%d, '%s']]".formatted(i, i, TEXT));
    }

    play("C is paused");
    play("node 1 hears node 2");
    passTurns();
    play("C is not paused");
    for (int i = 2; i <= 4; i++) {
      play("A <- [36, *, *, {}, [%d, *]]".formatted(i));
    }
  }

  @Test
  void withoutMemoryTheClientMustResumeAndMissesNothing() {
    resumeElsewhere(List.of("C"));
    play("node 2 ignores node 1");
    try (Reservation all = budget().account(REALM, MemoryHolder.RELAYED_MESSAGES).open()) {
      all.resize(budget().limit(MemoryHolder.RELAYED_MESSAGES));
      IntStream.rangeClosed(1, 4).forEach(number -> publish(number, TEXT + TEXT));
    }
    play("node 2 hears node 1");
    play("C <- [36, *, *, {}, [1, *]]");
    play("C <- closed HANG_UP");

    play("C returns");
    playAs("C", HELLO.replace("received': 1", "received': 2"));

    play("C <- [2, *, {'x_resumed': true, ...}]");
    IntStream.rangeClosed(2, 4).forEach(number -> play("C <- [36, *, *, {}, [" + number + ", *]]"));
  }

  @Test
  void aWaitingSessionCountsWhatWaitsForTheOthersOfItsRealm() {
    begin(Limits.DEFAULT.withOutbound(5 * SIZE, 10 * SIZE, SlowReceiverPolicy.DROP));
    resumeElsewhere(CLIENTS);
    play("node 2 ignores node 1");
    for (String client : CLIENTS) {
      playAs(client, "X -> [32, 2, {}, 'com.X']");
      playAs(client, "A -> [16, 1, {}, 'com.X', ['" + TEXT + TEXT + "']]");
    }

    publish(2, "small");

    assertThat(scenario().cluster().count(Counter.EVENTS_DROPPED_SLOW_RECEIVER)).isPositive();
    play("node 2 dies");
  }

  @Test
  void aLostNodeReleasesWhatWaits() {
    resumeElsewhere(CLIENTS);
    play("node 2 ignores node 1");
    publish(1, TEXT);

    play("node 2 dies");
    passTurns();

    assertThat(held()).isZero();
  }

  @Test
  void onlyHelloIsRelayedBeforeTheLogin() {
    returnToOtherNode("C");
    List<NodeMessage> relayed = new ArrayList<>();
    network()
        .distort(
            1,
            message -> {
              if (message instanceof Relayed it && it.step() == RelayStep.MESSAGE) {
                relayed.add(message);
              }
              return message;
            });
    play("node 1 ignores node 2");

    playAs("C", HELLO);
    play("C -> [16, 2, {}, 'com.t', ['early']]");

    assertThat(relayed).hasSize(1);
    play("C <- [3, {'message': *}, 'wamp.error.protocol_violation']");
    play("node 1 hears node 2");
  }

  private void passTurns() {
    CLIENTS.forEach(_ -> play("after 20 ms"));
  }
}
