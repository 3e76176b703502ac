package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Limits;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * The user {@code flood} asks for very much, and {@code ann} must not have to wait for all of it.
 */
class UserFairnessScenarioTest extends ScenarioTest {

  private static final int FLOOD = 40;
  private static final String TOPIC = "com.t" + "t".repeat(FLOOD);

  private final List<String> served = new ArrayList<>();

  /** Puts both users on one event loop. */
  private void join(String realm) {
    play("F joins %s as flood/user".formatted(realm));
    int loops = scenario().cluster().loops().size();
    for (int i = 1; i < loops; i++) {
      play("X" + i + " joins");
    }
    play("A joins %s as ann/user".formatted(realm));
    assertThat(scenario().client("A").loop()).isSameAs(scenario().client("F").loop());
  }

  private void flood(String request, MessageType response) {
    for (String name : List.of("F", "A")) {
      scenario()
          .client(name)
          .onReceive(
              received -> {
                if (received.message().type() == response) {
                  served.add(name);
                }
              });
    }
    for (int i = 1; i <= FLOOD; i++) {
      play("F -> " + request.formatted(i, TOPIC.substring(0, TOPIC.length() - i)));
    }
    play("A -> " + request.formatted(1, TOPIC));
    assertThat(served).isEmpty();
  }

  private void assertAnnWasServedEarly() {
    assertThat(served).hasSizeGreaterThan(FLOOD);
    assertThat(served.lastIndexOf("A")).isBetween(0, FLOOD / 4);
  }

  private void floodHistory(MemoryHolder holder, String request, MessageType response) {
    scenario().put(FollowScenarioTest.DURABLE);
    TestHistories.of(scenario());
    join("durable");
    play("P joins durable");
    play("P -> [16, 1, {}, '%s', [1]]".formatted(TOPIC));
    MemoryBudget budget = scenario().values().budget();
    try (Reservation all = budget.account(Uri.of("durable"), holder).open()) {
      all.resize(budget.size());
      flood(request, response);
    }
    play("after 500 ms");
  }

  @PerNode("the memory of a node")
  void historyPagesAreReadInTurns() {
    floodHistory(
        MemoryHolder.HISTORY_READS,
        "[48, %d, {}, 'starling.topic.history', ['%s'], {'match': 'prefix'}]",
        MessageType.RESULT);
    assertAnnWasServedEarly();
  }

  @PerNode("the memory of a node")
  void backlogsAreReadInTurns() {
    floodHistory(
        MemoryHolder.FOLLOWERS,
        "[32, %d, {'x_after': 'earliest', 'match': 'prefix'}, '%s']",
        MessageType.EVENT);
    assertAnnWasServedEarly();
  }

  @PerNode("the turns of an event loop")
  void snapshotsAreSentInTurns() {
    join("realm1");
    Deque<LongConsumer> turns = new ArrayDeque<>();
    scenario().client("A").loop().loop().onDeferredWork(turns::add);
    flood("[32, %d, {'x_retained_state': true}, '%s']", MessageType.EVENT);

    while (!turns.isEmpty()) {
      turns.remove().accept(scenario().router().now());
    }

    assertAnnWasServedEarly();
  }

  @PerNode("the memory of a node")
  void aUserWithManySessionsLeavesRoutingMemoryToOthers() {
    begin(Limits.DEFAULT.with(Quotas.of(Map.of(Quota.ROUTING_SIZE, 200_000L))));
    String subscribe = "%s -> [32, %d, {}, 'com." + "x".repeat(1_000) + "%2$d']";
    int accepted;
    int sessions = 0;
    do {
      String name = "F" + ++sessions;
      play(name + " joins realm1 as flood/user");
      accepted = -1;
      do {
        play(subscribe.formatted(name, ++accepted + 1));
      } while (scenario().actor(name).next().startsWith("[33"));
    } while (accepted > 0);

    play("A joins realm1 as ann/user");
    play(subscribe.formatted("A", 1) + "\nA <- [33, 1, *]");
    play(subscribe.formatted("A", 2) + "\nA <- [33, 2, *]");
  }
}
