package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.EventLimits;
import io.starling.router.port.Limits;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Deque;
import org.junit.jupiter.api.Test;

/** Subscriptions with {@code x_retained_state}, and the options of their writers. A watches. */
class LiveStateScenarioTest extends ScenarioTest {

  private void watch() {
    play(
        """
        A joins realm1 as al/user
        B joins realm1 as bo/user
        A -> [32, 1, {'match': 'prefix', 'x_retained_state': true}, 'com.']
        A <- [33, 1, $sub]
        A <- [36, $sub, *, {}, [], {'state': 'loading'}]
        A <- [36, $sub, *, {}, [], {'state': 'loaded'}]
        """);
  }

  private void beginWithRoomForOne() {
    EventLimits events = new EventLimits(1, 1 << 20, Duration.ZERO, 1, 1, 1, 1 << 10);
    begin(
        new Limits(
            64,
            1 << 20,
            8 << 20,
            SlowReceiverPolicy.DROP,
            Duration.ofSeconds(10),
            Duration.ofSeconds(5),
            Duration.ZERO,
            64 << 20,
            events));
  }

  @Test
  void everyKindOfRemovalIsReported() {
    watch();
    play(
        """
        B -> [16, 1, {'retain': true}, 'com.a', [1]]
        B -> [16, 2, {'retain': true, 'x_retained_remove': true}, 'com.a']
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [1]]
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        B -> [16, 3, {'retain': true, '_retained_ttl': 1}, 'com.a', [2]]
        after 1600 ms
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [2]]
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        B -> [16, 4, {'retain': true}, 'com.a', [3]]
        B -> [16, 5, {'retain': true, 'x_mqtt': {}}, 'com.a']
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [3]]
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        B -> [16, 6, {'retain': true}, 'com.a', [4]]
        B -> [48, 7, {}, 'starling.retained.clear', ['com.a']]
        B <- [50, 7, {}, [1]]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [4]]
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        """);
  }

  @Test
  void anOrdinarySubscriptionOfTheSameSessionGetsOnlyPublications() {
    watch();
    play(
        """
        B -> [16, 1, {'retain': true}, 'com.a', [1]]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [1]]
        A -> [32, 2, {'match': 'prefix'}, 'com.']
        A <- [33, 2, $plain]
        B -> [16, 2, {}, 'com.a', [2]]
        A <- [36, $plain, *, {'topic': 'com.a'}, [2]]
        B -> [16, 3, {'retain': true, 'x_retained_remove': true}, 'com.a']
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        A -> [34, 3, $sub]
        A <- [35, 3]
        B -> [16, 4, {'retain': true}, 'com.a', [3]]
        A <- [36, $plain, *, {'topic': 'com.a'}, [3]]
        """);
  }

  @Test
  void aWriterSeesItsValueBeforePublishedAndInASnapshot() {
    watch();
    play(
        """
        A -> [16, 2, {'retain': true, 'acknowledge': true, 'x_retained_stored': true}, 'com.a', [1]]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [1]]
        A <- [17, 2, *]
        A -> [32, 3, {'match': 'prefix', 'x_retained_state': true}, 'com.']
        A <- [33, 3, $sub]
        A <- [36, $sub, *, {}, [], {'state': 'loading'}]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [1]]
        A <- [36, $sub, *, {}, [], {'state': 'loaded', 'newest': 'com.a'}]
        """);
  }

  @Test
  void theRemovalOfAHiddenValueIsHidden() {
    watch();
    play(
        """
        B -> [16, 1, {'retain': true, 'eligible_authid': ['bo']}, 'com.secret', [1]]
        B -> [16, 2, {'retain': true, 'x_retained_remove': true}, 'com.secret']
        A <- nothing
        """);
  }

  @Test
  void aRemovalNeedsThePermissionToPublish() {
    watch();
    scenario().authorizer().deny("bo PUBLISH com.a EXACT");
    play(
        """
        B -> [16, 1, {'retain': true, 'acknowledge': true, 'x_retained_remove': true}, 'com.a']
        B <- [8, 16, 1, {}, 'wamp.error.not_authorized', [*]]
        """);
  }

  @Test
  void aRepeatedRemovalIsAcknowledgedAndSparesALaterValue() {
    watch();
    play(
        """
        B -> [16, 1, {'retain': true, '_retained_remove': true, 'acknowledge': true, 'x_id': 'k'}, 'com.a', [], {}]
        B <- [17, 1, $first]
        B -> [16, 2, {'retain': true}, 'com.a', [1]]
        B -> [16, 3, {'retain': true, '_retained_remove': true, 'acknowledge': true, 'x_id': 'k'}, 'com.a']
        B <- [17, 3, $first]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true}, [1]]
        """);
  }

  @Test
  void aTestamentCanRemoveAValue() {
    watch();
    play(
        """
        B -> [16, 1, {'retain': true}, 'com.a', [1]]
        B -> [48, 2, {}, 'wamp.session.add_testament', ['com.a', [], {}], {'publish_options': {'retain': true, 'x_retained_remove': true}}]
        B <- [50, 2, ...]
        B is lost
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [1]]
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        """);
  }

  @Test
  void aSlowWatcherGetsOnlyTheNewestValue() {
    watch();
    scenario().client("A").queuedBytes(Limits.DEFAULT.outboundSoft());
    play(
        """
        B -> [16, 1, {'retain': true}, 'com.a', [1]]
        B -> [16, 2, {'retain': true}, 'com.a', [2]]
        B -> [16, 3, {'retain': true}, 'com.a', [3]]
        A <- nothing
        """);
    scenario().client("A").queuedBytes(0);
    play(
        """
        after 200 ms
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [3]]
        """);
  }

  @PlayedEncoded
  void aValueThatIsTooLargeIsReportedBeforeTheSnapshotEnds() {
    watch();
    scenario().client("A").messageBytesMax(512);
    play("B -> [16, 1, {'retain': true}, 'com.a', ['" + "x".repeat(600) + "']]");
    play(
        """
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'unreadable'}]
        A -> [32, 2, {'match': 'prefix', 'x_retained_state': true}, 'com.']
        A <- [33, 2, $sub]
        A <- [36, $sub, *, {}, [], {'state': 'loading'}]
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'unreadable'}]
        A <- [36, $sub, *, {}, [], {'state': 'loaded', 'newest': 'com.a'}]
        """);
  }

  @PlayedIn(Topology.TWO_LOOPS)
  void tooManyChangesAtOnceStartANewSnapshot() {
    watch();
    for (int i = 1; i <= 20; i++) {
      scenario()
          .client("B")
          .send(
              new Publish(
                  i,
                  PublishOptions.DEFAULT.withRetain(true),
                  Uri.of("com.t" + i),
                  Payload.of("x".repeat(600_000))));
      scenario().cluster().run();
    }
    play(
        """
        B -> [48, 21, {}, 'starling.retained.clear', ['com.', {'match': 'prefix'}]]
        B <- [50, 21, {}, [20]]
        """);
    Deque<String> received = scenario().actor("A").unexpected();
    assertThat(received.removeLast()).contains("loaded");
    assertThat(received.removeLast()).contains("loading");
    received.clear();
  }

  @Test
  void aRevisionSurvivesRemovalExpiryClearingAndPlainWrites() {
    watch();
    play(
        """
        B -> [16, 1, {'retain': true, 'x_retained_revision': 5}, 'com.a', [5]]
        B -> [16, 2, {'retain': true}, 'com.a', [6]]
        B -> [16, 3, {'retain': true, 'acknowledge': true, 'x_retained_revision': 4}, 'com.a', [4]]
        B <- [8, 16, 3, {}, 'starling.error.stale_revision', [*]]
        B -> [16, 4, {'retain': true, 'x_retained_remove': true, 'x_retained_revision': 7}, 'com.a']
        B -> [16, 5, {'retain': true, 'acknowledge': true, 'x_retained_revision': 6}, 'com.a', [6]]
        B <- [8, 16, 5, {}, 'starling.error.stale_revision', [*]]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [5]]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [6]]
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        B -> [16, 6, {'retain': true, 'x_retained_revision': 8, '_retained_ttl': 1}, 'com.a', [8]]
        after 1600 ms
        B -> [16, 7, {'retain': true, 'acknowledge': true, 'x_retained_revision': 7}, 'com.a', [7]]
        B <- [8, 16, 7, {}, 'starling.error.stale_revision', [*]]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [8]]
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        B -> [16, 8, {'retain': true, 'x_retained_revision': 9}, 'com.a', [9]]
        B -> [48, 9, {}, 'starling.retained.clear', ['com.a']]
        B <- [50, 9, {}, [1]]
        B -> [16, 10, {'retain': true, 'acknowledge': true, 'x_retained_revision': 8}, 'com.a', [8]]
        B <- [8, 16, 10, {}, 'starling.error.stale_revision', [*]]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [9]]
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        after 604900000 ms
        B -> [16, 11, {'retain': true, 'x_retained_revision': 1}, 'com.a', [1]]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [1]]
        """);
  }

  @Test
  void anExpiredValueForSomeKeepsItsRevisionAndSparesOtherValuesOfThatRevision() {
    watch();
    play(
        """
        B -> [16, 1, {'retain': true, 'x_retained_revision': 4}, 'com.a', [4]]
        B -> [16, 2, {'retain': true, 'x_retained_revision': 5, 'eligible_authid': ['al'], '_retained_ttl': 3}, 'com.a', [5]]
        B -> [16, 3, {'retain': true, 'eligible_authid': ['bo'], '_retained_ttl': 1}, 'com.a', [6]]
        after 1600 ms
        A <- [36, $sub, *, {'retained': true, ...}, [4]]
        A <- [36, $sub, *, {'retained': true, ...}, [5]]
        A <- nothing
        after 2000 ms
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        A -> [16, 2, {'retain': true, 'acknowledge': true, 'x_retained_revision': 4}, 'com.a', [4]]
        A <- [8, 16, 2, {}, 'starling.error.stale_revision', [*]]
        """);
  }

  @PlayedInClusters
  void theHigherRevisionWinsAfterAPartition() {
    watch();
    play(
        """
        node 1 alone
        B -> [16, 1, {'retain': true, 'x_retained_revision': 5}, 'com.a', [5]]
        B -> [16, 2, {'retain': true, 'x_retained_remove': true, 'x_retained_revision': 5}, 'com.b']
        after 10 ms
        A -> [16, 2, {'retain': true, 'x_retained_revision': 4}, 'com.a', [4]]
        A -> [16, 3, {'retain': true, 'x_retained_revision': 4}, 'com.b', [4]]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [4]]
        A <- [36, $sub, *, {'topic': 'com.b', 'retained': true, ...}, [4]]
        node 1 back
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [5]]
        A <- [36, $sub, *, {'topic': 'com.b'}, [], {'state': 'removed'}]
        """);
  }

  @PlayedInClusters
  void anExpiredValueReplacesAnotherNodesValueOfTheSameMillisecond() {
    watch();
    play(
        """
        node 1 alone
        A -> [16, 2, {'retain': true, 'x_retained_revision': 1}, 'com.a', [1]]
        B -> [16, 1, {'retain': true, 'x_retained_revision': 1, '_retained_ttl': 1}, 'com.a', [2]]
        after 2000 ms
        node 1 back
        A <- [36, $sub, *, {'retained': true, ...}, [1]]
        A <- [36, $sub, *, {}, [], {'state': 'loaded', 'incomplete': true}]
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        """);
  }

  @PlayedInClusters
  void aWatcherIsIncompleteDuringAPartition() {
    watch();
    play(
        """
        node 1 alone
        B -> [16, 1, {'retain': true}, 'com.a', [1]]
        after 600 ms
        A <- [36, $sub, *, {}, [], {'state': 'loaded', 'incomplete': true}]
        node 1 back
        after 600 ms
        A <- [36, $sub, *, {'retained': true, ...}, [1]]
        A <- [36, $sub, *, {}, [], {'state': 'loaded'}]
        """);
  }

  @Test
  void aWatcherIsIncompleteAfterAValueFoundNoRoom() {
    beginWithRoomForOne();
    watch();
    play(
        """
        B -> [16, 1, {'retain': true}, 'org.a', [1]]
        B -> [16, 2, {'retain': true}, 'com.a', [2]]
        after 600 ms
        A <- [36, $sub, *, {}, [], {'state': 'loaded', 'incomplete': true}]
        after 120000 ms
        A <- [36, $sub, *, {}, [], {'state': 'loaded'}]
        """);
  }

  @Test
  void aFullRealmRefusesAStoredWriteAndItsRetry() {
    beginWithRoomForOne();
    watch();
    play(
        """
        B -> [16, 1, {'retain': true}, 'com.a', [1]]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [1]]
        B -> [16, 2, {'retain': true, 'acknowledge': true, 'x_retained_stored': true, 'x_id': 'k'}, 'com.b', [2]]
        B <- [8, 16, 2, {}, 'starling.error.limit_exceeded', [*], {'retained': false}]
        B -> [16, 3, {'retain': true, 'acknowledge': true, 'x_retained_stored': true, 'x_id': 'k'}, 'com.b', [2]]
        B <- [8, 16, 3, {}, 'starling.error.limit_exceeded', [*], {'retained': false}]
        B -> [16, 4, {'retain': true, 'acknowledge': true, 'x_retained_stored': true}, 'com.a', [3]]
        B <- [17, 4, *]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [3]]
        """);
  }

  @PlayedIn(Topology.TWO_NODES)
  void storedWritesThatRaceForTheLastRoomAreBothKept() {
    beginWithRoomForOne();
    watch();
    play(
        """
        node 1 ignores node 2
        B -> [16, 1, {'retain': true, 'acknowledge': true, 'x_retained_stored': true}, 'com.b', [1]]
        A -> [16, 2, {'retain': true, 'acknowledge': true, 'x_retained_stored': true}, 'com.a', [2]]
        node 1 hears node 2
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [2]]
        A <- [36, $sub, *, {'topic': 'com.b', 'retained': true, ...}, [1]]
        A <- [17, 2, *]
        B <- [17, 1, *]
        """);
  }

  @PlayedIn(Topology.TWO_NODES)
  void aStoredWriteAndItsRetryWaitForALinkedNode() {
    watch();
    play(
        """
        node 1 freezes
        B -> [16, 1, {'retain': true, 'acknowledge': true, 'x_retained_stored': true, 'x_id': 'k'}, 'com.a', [1]]
        after 10100 ms
        B <- [8, 16, 1, {}, 'starling.error.deferred', [*], {'stored': false}]
        B -> [16, 2, {'retain': true, 'acknowledge': true, 'x_retained_stored': true, 'x_id': 'k'}, 'com.a', [1]]
        B <- nothing
        node 1 thaws
        B <- [17, 2, *]
        A <- [36, $sub, *, {'topic': 'com.a', 'retained': true, ...}, [1]]
        """);
  }

  @PlayedIn(Topology.TWO_NODES)
  void aLoneNodeAcknowledgesStoredWrites() {
    watch();
    play(
        """
        node 1 freezes
        B -> [16, 1, {'retain': true, 'acknowledge': true, 'x_retained_stored': true}, 'com.a', [1]]
        B <- nothing
        node 1 dies
        B <- [17, 1, *]
        B -> [16, 2, {'retain': true, 'acknowledge': true, 'x_retained_stored': true}, 'com.a', [2]]
        B <- [17, 2, *]
        B -> [16, 3, {'retain': true, 'acknowledge': true, 'x_retained_stored': true, 'x_retained_remove': true}, 'com.a']
        B <- [17, 3, *]
        """);
  }

  @PlayedIn(Topology.TWO_NODES)
  void aFullLinkRefusesAStoredWrite() {
    watch();
    scenario().cluster().network().setLaneBytes(-1);
    play(
        """
        B -> [16, 1, {'retain': true, 'acknowledge': true, 'x_retained_stored': true}, 'com.a', [1]]
        B <- [8, 16, 1, {}, 'wamp.error.unavailable', [*]]
        A <- nothing
        """);
  }

  @Test
  void optionsThatMakeNoSenseAreRefused() {
    watch();
    play(
        """
        B -> [16, 1, {'acknowledge': true, 'x_retained_remove': true}, 'com.a']
        B <- [8, 16, 1, {}, 'wamp.error.invalid_argument', [*]]
        B -> [16, 2, {'retain': true, 'acknowledge': true, 'x_retained_remove': true}, 'com.a', [1]]
        B <- [8, 16, 2, {}, 'wamp.error.invalid_argument', [*]]
        B -> [16, 3, {'retain': true, 'acknowledge': true, 'x_retained_remove': true, 'exclude_authid': ['al']}, 'com.a']
        B <- [8, 16, 3, {}, 'wamp.error.invalid_argument', [*]]
        B -> [16, 4, {'retain': true, 'acknowledge': true, 'x_retained_revision': '7'}, 'com.a', [1]]
        B <- [8, 16, 4, {}, 'wamp.error.invalid_argument', [*]]
        B -> [16, 5, {'retain': true, 'acknowledge': true, 'x_retained_revision': -1}, 'com.a', [1]]
        B <- [8, 16, 5, {}, 'wamp.error.invalid_argument', [*]]
        B -> [16, 6, {'retain': true, 'acknowledge': true, '_retained_stored': 'yes'}, 'com.a', [1]]
        B <- [8, 16, 6, {}, 'wamp.error.invalid_argument', [*]]
        """);
  }

  @Test
  void aWriteThatClaimsToComeFromABridgeIsCheckedToo() {
    watch();
    play(
        """
        B -> [16, 1, {'retain': true, 'acknowledge': true, 'x_via': [7], 'x_retained_revision': 9007199254740993}, 'com.a', [1]]
        B <- [8, 16, 1, {}, 'wamp.error.invalid_argument', [*]]
        B -> [16, 2, {'retain': true, 'acknowledge': true, 'x_via': [7], 'x_retained_remove': true, 'eligible': []}, 'com.a']
        B <- [8, 16, 2, {}, 'wamp.error.invalid_argument', [*]]
        B -> [16, 3, {'retain': true, 'x_via': [7], 'x_retained_revision': 5}, 'com.a', [5]]
        A <- [36, $sub, *, {'x_retained_revision': 5, ...}, [5]]
        B -> [16, 4, {'retain': true, 'acknowledge': true, 'x_via': [7], 'x_retained_revision': 4}, 'com.a', [4]]
        B <- [8, 16, 4, {}, 'starling.error.stale_revision', [*]]
        B -> [16, 5, {'acknowledge': true, 'x_via': [7], 'x_retained_revision': 4, 'x_retained_stored': true}, 'com.a']
        B <- [17, 5, *]
        """);
  }

  @Test
  void aCallerCannotSetARevisionByClearing() {
    watch();
    play(
        """
        B -> [48, 1, {}, 'starling.retained.clear', ['com.a', {'revision': 9}]]
        B <- [8, 48, 1, {}, 'wamp.error.invalid_argument', ...]
        A -> [16, 2, {'retain': true, 'x_retained_revision': 1}, 'com.a', [1]]
        A <- [36, $sub, *, {'x_retained_revision': 1, ...}, [1]]
        """);
  }

  @Test
  void aResetFreesTopicsFromTheHighestRevision() {
    watch();
    play(
        """
        B -> [16, 1, {'retain': true, 'x_retained_revision': 9007199254740992}, 'com.a', [0]]
        A <- [36, $sub, *, {'retained': true, ...}, [0]]
        B -> [16, 2, {'retain': true, 'x_retained_revision': 9007199254740992, 'x_retained_remove': true}, 'com.b']
        B -> [48, 3, {}, 'starling.retained.clear', ['com.', {'match': 'prefix', 'reset_revisions': true}]]
        B <- [50, 3, {}, [1]]
        A <- [36, $sub, *, {'topic': 'com.a'}, [], {'state': 'removed'}]
        A -> [16, 2, {'retain': true, 'x_retained_revision': 2}, 'com.a', [2]]
        A <- [36, $sub, *, {'x_retained_revision': 2, ...}, [2]]
        B -> [16, 4, {'retain': true}, 'com.b', [3]]
        A <- [36, $sub, *, {'topic': 'com.b', 'retained': true}, [3]]
        B -> [16, 5, {'retain': true, 'acknowledge': true, 'x_retained_revision': 1}, 'com.a', [1]]
        B <- [8, 16, 5, {}, 'starling.error.stale_revision', [*]]
        """);
  }

  @PlayedInClusters
  void aNodeThatMissedAResetDoesNotBringTheRevisionBack() {
    play(
        """
        A joins realm1
        B joins realm1
        B -> [16, 1, {'retain': true, 'x_retained_revision': 9007199254740992}, 'com.a', [0]]
        node 1 alone
        B -> [48, 2, {}, 'starling.retained.clear', ['com.a', {'reset_revisions': true}]]
        B <- [50, 2, {}, [1]]
        B -> [16, 3, {'retain': true, 'exclude_me': false, 'x_retained_revision': 1}, 'com.a', [1]]
        node 1 back
        A -> [48, 1, {}, 'starling.topic.get', ['com.a']]
        A <- [50, 1, {}, [{'args': [1], ...}]]
        B -> [48, 4, {}, 'starling.topic.get', ['com.a']]
        B <- [50, 4, {}, [{'args': [1], ...}]]
        """);
  }
}
