package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Counter;
import io.starling.router.port.MemoryPressure;
import io.starling.router.port.MemoryPressure.Stage;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that is short of memory: the realm {@code lenient} is that of its administrators. */
class ShortageScenarioTest extends ScenarioTest {

  private static final String HELLO = "-> [1, '%s', {'roles': {'caller': {}}}]";

  private void relieve(Stage stage) {
    for (int node = 0; node < scenario().cluster().nodes(); node++) {
      scenario()
          .cluster()
          .router(node)
          .router()
          .relieve(new MemoryPressure(stage, Uri.of("lenient")));
    }
    scenario().cluster().run();
  }

  @Test
  void newClientsComeAgainLaterButForAdministrators() {
    play("A joins");
    relieve(Stage.REFUSE_SESSIONS);
    play("B connects\nB " + HELLO.formatted("realm1"));
    play(
        """
        B <- closed POSTPONED
        C joins lenient
        A -> [16, 1, {'acknowledge': true}, 'com.topic']
        A <- [17, 1, *]
        A is not paused
        """);
    assertThat(scenario().cluster().count(Counter.MEMORY_SESSIONS_REFUSED)).isEqualTo(1);

    relieve(Stage.NONE);
    play("D joins");
  }

  @Test
  void thenPublishersAreSlowed() {
    play("A joins\nB joins\nB -> [32, 1, {}, 'com.topic']\nB <- [33, 1, $sub]");
    relieve(Stage.SLOW_PUBLISHERS);
    play(
        """
        A -> [16, 1, {}, 'com.topic', [1]]
        A is paused
        B <- [36, $sub, *, {}, [1]]
        after 90 ms
        A is paused
        after 30 ms
        A is not paused
        A -> [16, 2, {}, 'com.topic', [2]]
        A is paused
        B <- [36, $sub, *, {}, [2]]
        B is not paused
        """);
    assertThat(scenario().cluster().count(Counter.MEMORY_PUBLISHERS_SLOWED)).isEqualTo(2);
  }

  @PerNode("the memory of a node")
  void aUserWithManySmallSessionsIsClosedBeforeALargerSessionOfAnotherUser() {
    play("A joins\nA -> [32, 1, {}, 'com.topic']\nA <- [33, 1, *]");
    List<String> crowd = List.of("B", "C", "D", "E");
    for (String name : crowd) {
      play(name + " connects");
      play(name + " -> [1, 'realm1', {'authid': 'crowd', 'roles': {'caller': {}}}]");
      play(name + " <- [2, *, *]");
    }

    relieve(Stage.CLOSE_HEAVIEST);

    play("A <- nothing");
    assertThat(scenario().cluster().count(Counter.MEMORY_SESSIONS_CLOSED)).isEqualTo(1);
    crowd.forEach(name -> scenario().actor(name).unexpected().clear());
  }

  @PerNode("the memory of a node")
  void aRealmWithManySmallSessionsIsClosedBeforeALargerSessionOfAnotherRealm() {
    play("A joins lenient\nA -> [32, 1, {}, 'com.topic']\nA <- [33, 1, *]");
    List<String> crowd = List.of("B", "C", "D", "E");
    crowd.forEach(name -> play(name + " joins"));

    MemoryPressure full = new MemoryPressure(Stage.CLOSE_HEAVIEST, Uri.of("master"));
    scenario().cluster().forEachRouter(router -> router.relieve(full));
    scenario().cluster().run();

    play("A <- nothing");
    assertThat(scenario().cluster().count(Counter.MEMORY_SESSIONS_CLOSED)).isEqualTo(1);
    crowd.forEach(name -> scenario().actor(name).unexpected().clear());
  }

  @PerNode("the memory of a node")
  void anIdleSessionOfASmallRealmIsNeverClosed() {
    play("A joins\nB joins");
    for (int i = 1; i <= 100; i++) {
      play("B -> [32, %d, {}, 'com.%d']\nB <- [33, %d, *]".formatted(i, i, i));
    }

    MemoryPressure full = new MemoryPressure(Stage.CLOSE_HEAVIEST, Uri.of("master"), 1 << 20);
    for (int round = 0; round < 3; round++) {
      scenario().cluster().forEachRouter(router -> router.relieve(full));
      scenario().cluster().run();
    }

    play("A <- nothing\nB <- [3, *, 'starling.error.limit_exceeded']\nB <- closed REFUSED");
  }

  @PerNode("which sessions share a loop")
  void thenThoseWhoTakeMostAreClosed() {
    play("A joins\nB joins\nC joins\nD joins\nE joins lenient");
    for (int i = 1; i <= 100; i++) {
      play("A -> [32, %d, {}, 'com.%d']\nA <- [33, %d, *]".formatted(i, i, i));
      play("E -> [32, %d, {}, 'com.%d']\nE <- [33, %d, *]".formatted(i, i, i));
    }
    relieve(Stage.CLOSE_HEAVIEST);
    play(
        """
        A <- [3, {'message': 'the node is low on memory, and this session uses more than others'}, 'starling.error.limit_exceeded']
        A <- closed REFUSED
        E <- nothing
        """);
    assertThat(scenario().cluster().count(Counter.MEMORY_SESSIONS_CLOSED)).isPositive();
  }
}
