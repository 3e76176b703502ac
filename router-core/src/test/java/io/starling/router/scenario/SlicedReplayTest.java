package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Limits;
import io.starling.router.port.MemoryBudget.Usage;
import io.starling.router.port.RealmSettings;
import io.starling.router.simulation.SimulatedLoop;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What happens between the slices of a page. The page has three events, each in its own slice. */
class SlicedReplayTest extends ScenarioTest {

  private static final Uri REALM = Uri.of("durable");
  private static final String PADDING = "x".repeat(33 << 10);

  private final Deque<Runnable> deferred = new ArrayDeque<>();

  @BeforeEach
  void deliverFirstSlice() {
    begin(Limits.DEFAULT);
    scenario().put(FollowScenarioTest.DURABLE);
    TestHistories.of(scenario());
    for (int node = 0; node < scenario().cluster().nodes(); node++) {
      scenario().cluster().router(node).loops().forEach(this::holdDeferredWork);
    }
    play("P joins durable");
    for (int number = 1; number <= 3; number++) {
      publish(number);
    }
    play(
        """
        A joins durable
        A -> [32, 1, {'x_after': 'earliest'}, 'com.log']
        A <- [33, 1, $log]
        """);
    expectOnly(1);
  }

  private void holdDeferredWork(SimulatedLoop loop) {
    loop.loop().onDeferredWork(step -> deferred.add(() -> run(step)));
  }

  private void run(LongConsumer step) {
    step.accept(scenario().actor("A").client().router().now());
  }

  @AfterEach
  void noPageKeepsItsMemory() {
    runAllSlices();
    play("after 200 ms");
    assertThat(scenario().values().budget().usage())
        .extracting(Usage::bytes)
        .allMatch(bytes -> bytes == 0);
  }

  private void publish(int number) {
    play(
        """
        P -> [16, %1$d, {'acknowledge': true}, 'com.log', [%1$d, '%2$s']]
        P <- [17, %1$d, $P%1$d]
        after 1 ms
        """
            .formatted(number, PADDING));
  }

  private void expectOnly(int... numbers) {
    for (int number : numbers) {
      play("A <- [36, $log, $P%1$d, {'x_place': *}, [%1$d, *]]".formatted(number));
    }
    play("A <- nothing");
  }

  private void runSlice() {
    deferred.remove().run();
    scenario().cluster().run();
  }

  private void runAllSlices() {
    while (!deferred.isEmpty()) {
      runSlice();
    }
  }

  @Test
  void otherRealmsAreServedBetweenTheSlices() {
    play(
        """
        B joins
        B -> [16, 1, {'acknowledge': true}, 'com.topic']
        B <- [17, 1, *]
        """);
    runSlice();
    expectOnly(2);
    runSlice();
    expectOnly(3);
    assertThat(deferred).isEmpty();
  }

  @Test
  void aNewEventFollowsTheRestOfThePage() {
    publish(4);
    expectOnly();
    runAllSlices();
    expectOnly(2, 3, 4);
  }

  @Test
  void noEventFollowsUnsubscribed() {
    play("A -> [34, 2, $log]\nA <- [35, 2]");
    runAllSlices();
    expectOnly();
  }

  @Test
  void noEventFollowsTheLossOfThePermission() {
    scenario().authorizer().deny("a SUBSCRIBE com.log EXACT");
    runAllSlices();
    expectOnly();
  }

  @Test
  void aSubscriberWhoseQueueFillsUpContinuesAfterItsLastEvent() {
    scenario().actor("A").client().queuedBytes(Limits.DEFAULT.outboundSoft());
    runAllSlices();
    expectOnly();

    scenario().actor("A").client().queuedBytes(0);
    play("after 200 ms");
    runAllSlices();
    expectOnly(2, 3);
  }

  @Test
  void theRestOfThePageIsReportedAsMissedWhenTheHistoryIsReplaced() {
    RealmSettings replaced = FollowScenarioTest.durable(MatchPolicy.EXACT, Uri.of("com.log"));
    scenario().put(replaced);
    scenario().cluster().forEachRouter(router -> router.settingsChanged(REALM));
    play("after 10 ms");
    runAllSlices();
    publish(4);
    play("after 200 ms\nA <- [36, $log, $P4, {'x_missed': 2, ...}, [4, *]]");
  }

  @Test
  void aSliceThatFailsIsReadAgain() {
    scenario().actor("A").client().router().expectInternalErrors(1);
    scenario().actor("A").client().failQueuedBytes(new IllegalStateException("a bug"));
    runAllSlices();
    expectOnly();

    play("after 6000 ms");
    runAllSlices();
    expectOnly(2, 3);
  }
}
