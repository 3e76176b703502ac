package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.GoodbyeNotice;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** No event is acknowledged while the outlet lacks it, and a retry reaches only the outlet. */
class OutletFailureScenarioTest extends ScenarioTest {

  private static final Uri REALM = Uri.of("realm1");
  private static final String TOPIC = "com.out.relayed.a";
  private static final Failure BROKEN = new Failure(WampUris.UNAVAILABLE, "broken");

  /** Each event's number is its argument and its deduplication id. Returns the first refusal. */
  private CompletableFuture<@Nullable Uri> bringIn(String topic, int... numbers) {
    List<IngressEvent> events = IntStream.of(numbers).mapToObj(n -> event(topic, n)).toList();
    CompletableFuture<@Nullable Uri> refusal = new CompletableFuture<>();
    scenario()
        .router()
        .router()
        .client()
        .publish(REALM, 1, events, Duration.ofSeconds(10), all -> refusal.complete(all.getFirst()));
    scenario().cluster().run();
    return refusal;
  }

  private static IngressEvent event(String topic, int number) {
    PublishOptions options = PublishOptions.DEFAULT.withAttributes(Map.of("x_id", "id" + number));
    return new IngressEvent(Uri.of(topic), Payload.of(number), options, "queue");
  }

  private void answer(@Nullable Failure failure) {
    scenario().outlet().confirm(failure);
    scenario().cluster().run();
  }

  private void subscribe() {
    play(
        """
        B joins
        B -> [32, 1, {}, 'com.out.relayed.a']
        B <- [33, 1, $S]
        """);
  }

  @Test
  void failedEventsOfASourceAreRetriedInOrderAndSubscribersGetThemOnce() {
    subscribe();
    scenario().outlet().answers(Taken.LATER);
    var batch = bringIn(TOPIC, 1, 2);
    play(
        """
        B <- [36, $S, *, *, [1]]
        B <- [36, $S, *, *, [2]]
        """);

    answer(BROKEN);
    answer(BROKEN);
    assertThat(batch).isNotDone();
    play("after 1100 ms");
    answer(BROKEN);
    play("after 1100 ms");
    answer(null);
    assertThat(batch).isNotDone();
    answer(null);

    assertThat(batch).isCompletedWithValue(null);
    assertThat(scenario().outlet().taken())
        .map(taken -> taken.substring(TOPIC.length() + 1))
        .containsExactly("[1]", "[2]", "[1]", "[1]", "[2]");
    play("B <- nothing");
  }

  @Test
  void retriesHoldBackOnlyTheirOwnTopic() {
    scenario().outlet().answers(Taken.REFUSED);
    var first = bringIn(TOPIC, 1);
    scenario().outlet().answers(Taken.AT_ONCE);

    assertThat(first).isNotDone();
    assertThat(bringIn(TOPIC, 2)).isCompletedWithValue(WampUris.UNAVAILABLE);
    assertThat(bringIn("com.out.relayed.b", 3)).isCompletedWithValue(null);
    play("after 1100 ms");

    assertThat(first).isCompletedWithValue(null);
    assertThat(bringIn(TOPIC, 2)).isCompletedWithValue(null);
    assertThat(scenario().outlet().taken()).endsWith(TOPIC + " [1]", TOPIC + " [2]");
  }

  @Test
  void duplicateFromASourceWaitsUntilTheOutletHasTheOriginal() {
    scenario().outlet().answers(Taken.LATER);
    bringIn(TOPIC, 1);

    var duplicate = bringIn(TOPIC, 1);
    answer(BROKEN);
    assertThat(duplicate).isNotDone();
    play("after 1100 ms");
    answer(null);

    assertThat(duplicate).isCompletedWithValue(null);
  }

  @Test
  void retriesEndWithTheirRealm() {
    scenario().outlet().answers(Taken.LATER);
    var batch = bringIn(TOPIC, 1, 2);
    answer(BROKEN);

    scenario().removeRealm(REALM);
    scenario().router().router().closeRealm(REALM, GoodbyeNotice.of(WampUris.CLOSE_REALM, "gone"));
    answer(BROKEN);
    play("after 3000 ms");

    assertThat(batch).isDone();
    assertThat(scenario().outlet().taken()).hasSize(2);
  }

  @Test
  void publishersRetryWithTheSameIdReachesTheOutletButNoSubscriber() {
    subscribe();
    scenario().outlet().answers(Taken.LATER);
    play(
        """
        A joins realm1 as ann/user
        A -> [16, 1, {'acknowledge': true, 'x_id': 'seven'}, 'com.out.relayed.a', [1]]
        B <- [36, $S, $P, *, [1]]
        """);
    answer(BROKEN);
    scenario().outlet().answers(Taken.REFUSED);
    play(
        """
        A <- [8, 16, 1, {}, 'wamp.error.unavailable', ['broken']]
        A -> [16, 2, {'acknowledge': true, 'x_id': 'seven'}, 'com.out.relayed.a', [1]]
        A <- [8, 16, 2, {}, 'wamp.error.unavailable', [$text]]
        """);

    scenario().outlet().answers(Taken.AT_ONCE);
    play(
        """
        A -> [16, 3, {'acknowledge': true, 'x_id': 'seven'}, 'com.out.relayed.a', [1]]
        A <- [17, 3, $P]
        A -> [16, 4, {'acknowledge': true, 'x_id': 'seven'}, 'com.out.relayed.a', [1]]
        A <- [17, 4, $P]
        B <- nothing
        """);

    assertThat(scenario().outlet().taken()).hasSize(3);
  }

  @Test
  void failureThatNoRetryRepairsDoesNotBlockABridge() {
    scenario().outlet().answers(Taken.LATER);
    String options = "{'acknowledge': true, 'x_id': 'bridge:7', 'x_via': ['edge']}";
    play("A joins realm1 as ann/user\nA -> [16, 1, " + options + ", 'com.out.a', [1]]");
    answer(new Failure(Uri.of("starling.error.deferred"), "later"));
    play("A <- [8, 16, 1, {}, 'starling.error.deferred', ['later']]");

    play("A -> [16, 2, " + options + ", 'com.out.a', [1]]");

    play("A <- [17, 2, $P]");
    assertThat(scenario().outlet().taken()).hasSize(1);
  }
}
