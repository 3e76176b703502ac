package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.IngressEvent;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Events that leave the router for another system, and those that come from one. */
class OutletScenarioTest extends ScenarioTest {

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final List<List<Uri>> routed = new ArrayList<>();

  private void bringIn(String realm, IngressEvent... events) {
    scenario()
        .router()
        .router()
        .client()
        .publish(Uri.of(realm), 1, List.of(events), PATIENCE, routed::add);
    scenario().cluster().run();
  }

  private static IngressEvent event(String topic, Object argument) {
    return new IngressEvent(Uri.of(topic), Payload.of(argument), PublishOptions.DEFAULT);
  }

  @Test
  void whatIsWantedLeavesOnceWhereverSubscribersAre() {
    play(
        """
        A joins
        B joins
        C joins
        B -> [32, 1, {}, 'com.out.a']
        B <- [33, 1, $B1]
        C -> [32, 1, {}, 'com.out.a']
        C <- [33, 1, $C1]
        A -> [16, 1, {}, 'com.out.a', [1]]
        A -> [16, 2, {}, 'com.else', [2]]
        B <- [36, $B1, $P, {}, [1]]
        C <- [36, $C1, $P, {}, [1]]
        """);

    assertThat(scenario().outlet().taken()).containsExactly("com.out.a [1]");
  }

  @Test
  void aPublisherIsAnsweredWhenTheOtherSystemHasConfirmed() {
    scenario().outlet().answers(Taken.LATER);
    play(
        """
        A joins
        A -> [16, 1, {'acknowledge': true}, 'com.out.a', [1]]
        A -> [16, 2, {'acknowledge': true}, 'com.out.a', [2]]
        A <- nothing
        """);

    scenario().outlet().confirm(null);
    scenario().outlet().confirm(new Failure(Uri.of("com.error.gone"), "it is gone"));

    play(
        """
        A <- [17, 1, $P]
        A <- [8, 16, 2, {}, 'com.error.gone', ['it is gone']]
        """);
  }

  @Test
  void aRepetitionIsAnsweredWhenTheOtherSystemHasTheFirstOne() {
    scenario().outlet().answers(Taken.LATER);
    play(
        """
        A joins realm1 as ann/user
        A -> [16, 1, {'acknowledge': true, 'x_id': 'seven'}, 'com.out.a', [1]]
        A -> [16, 2, {'acknowledge': true, 'x_id': 'seven'}, 'com.out.a', [1]]
        A <- nothing
        """);

    scenario().outlet().confirm(null);

    play(
        """
        A <- [17, 2, $P]
        A <- [17, 1, $P]
        """);
  }

  @Test
  void whatHasNoRoomIsPublishedToNobody() {
    scenario().outlet().answers(Taken.REFUSED);
    play(
        """
        A joins
        B joins
        B -> [32, 1, {}, 'com.out.a']
        B <- [33, 1, $S]
        A -> [16, 1, {'acknowledge': true}, 'com.out.a', [1]]
        A <- [8, 16, 1, {}, 'wamp.error.unavailable', [$text]]
        B <- nothing
        """);
  }

  @Test
  void whatComesInReachesSubscribersInOrderAndDoesNotLeaveAgain() {
    play(
        """
        A joins
        A -> [32, 1, {}, 'com.out.a']
        A <- [33, 1, $S]
        """);

    bringIn("realm1", event("com.out.a", 1), event("wamp.mine", 2), event("com.out.a", 3));

    play(
        """
        A <- [36, $S, $P, {}, [1]]
        A <- [36, $S, $Q, {}, [3]]
        """);
    assertThat(routed).hasSize(1);
    assertThat(routed.getFirst()).containsExactly(null, Uri.of("wamp.error.invalid_uri"), null);
    assertThat(scenario().outlet().taken()).isEmpty();
  }

  @Test
  void whatComesInForARealmThatIsNotThereIsTold() {
    bringIn("nowhere", event("com.a", 1));

    assertThat(routed.getFirst()).containsExactly(Uri.of("wamp.error.no_such_realm"));
  }

  /**
   * B may live on another loop or node than the one that routes. The soft limit is 250 bytes here,
   * and the hard one 1000.
   */
  private void joinWithSlowSubscriber() {
    begin(limits(SlowReceiverPolicy.DROP));
    play(
        """
        A joins
        B joins
        A -> [32, 1, {}, 'com.in']
        A <- [33, 1, $S]
        B -> [32, 1, {}, 'com.in']
        B <- [33, 1, $S]
        """);
    scenario().client("B").queuedBytes(251);
  }

  @Test
  void whatComesInWaitsForSlowSubscribersAndLosesNothing() {
    joinWithSlowSubscriber();

    bringIn("realm1", event("com.in", 1), event("com.in", 2));

    play(
        """
        A <- [36, $S, *, {}, [1]]
        A <- [36, $S, *, {}, [2]]
        B <- [36, $S, *, {}, [1]]
        B <- [36, $S, *, {}, [2]]
        """);
    assertThat(routed).isEmpty();
    scenario().client("B").queuedBytes(10);
    play("after 1 ms");
    assertThat(routed).hasSize(1);
  }

  @Test
  void whatComesInWaitsForNobodyWhoHasLeft() {
    joinWithSlowSubscriber();
    bringIn("realm1", event("com.in", 1));

    play(
        """
        A <- [36, $S, *, {}, [1]]
        B <- [36, $S, *, {}, [1]]
        B is lost
        """);

    assertThat(routed).hasSize(1);
  }

  @Test
  void whoeverNeverReadsHoldsNothingUpForLong() {
    joinWithSlowSubscriber();
    bringIn("realm1", event("com.in", 1));
    play(
        """
        A <- [36, $S, *, {}, [1]]
        B <- [36, $S, *, {}, [1]]
        after 9900 ms
        """);
    assertThat(routed).isEmpty();
    play("after 200 ms");
    assertThat(routed).hasSize(1);

    bringIn("realm1", event("com.in", 2));
    play(
        """
        B <- nothing
        A <- [36, $S, *, {}, [2]]
        """);
    assertThat(routed).hasSize(2);

    scenario().client("B").queuedBytes(10);
    play("after 1 ms");
    bringIn("realm1", event("com.in", 3));
    play(
        """
        A <- [36, $S, *, {}, [3]]
        B <- [36, $S, *, {}, [3]]
        """);
  }
}
