package io.starling.router.scenario;

import static io.starling.router.scenario.FollowScenarioTest.DURABLE;
import static io.starling.router.scenario.FollowScenarioTest.durable;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RealmSettings;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Connected subscribers move to another history when theirs is removed. */
class RemovedHistoryScenarioTest extends ScenarioTest {

  /** At least two on each loop, in every topology. */
  private static final int SUBSCRIBERS = 12;

  private static final RealmSettings NARROW = durable(MatchPolicy.EXACT, Uri.of("com.log"));

  private int publications;

  @Test
  void eachLoopLooksUpTheEndOncePerRemoval() {
    scenario().put(DURABLE);
    List<TestHistories> nodes = TestHistories.of(scenario());
    play("P joins durable");
    playForEachSubscriber(
        """
        WHO joins durable
        WHO -> [32, 1, {'x_after': 'earliest'}, 'com.log']
        WHO <- [33, 1, *]
        """);
    publishAndExpectNoGap();

    int removals = 0;
    for (RealmSettings next : List.of(NARROW, DURABLE)) {
      scenario().put(next);
      scenario().cluster().forEachRouter(router -> router.settingsChanged(next.uri()));
      play("after 10 ms");
      removals++;

      assertThat(nodes)
          .extracting(TestHistories::endLookups)
          .containsOnly(removals * topology.nodes * topology.loops);
      publishAndExpectNoGap();
    }
  }

  private void publishAndExpectNoGap() {
    publications++;
    play("P -> [16, " + publications + ", {}, 'com.log', [" + publications + "]]\nafter 1 ms");
    playForEachSubscriber("WHO <- [36, *, *, {'x_place': *}, [" + publications + "]]");
  }

  private void playForEachSubscriber(String script) {
    for (int i = 0; i < SUBSCRIBERS; i++) {
      play(script.replace("WHO", "S" + i));
    }
  }
}
