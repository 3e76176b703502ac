package io.starling.router.scenario;

import io.starling.router.port.RealmSettings;
import io.starling.router.port.RoutingSettings;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The options in which client libraries that cannot send {@code x_id} send a deduplication id. */
class DeduplicationOptionsScenarioTest extends ScenarioTest {

  private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

  @BeforeEach
  void addRealmThatOptsIn() {
    RoutingSettings usual = RoutingSettings.LENIENT;
    RoutingSettings optedIn =
        new RoutingSettings(
            usual.conformance(),
            usual.requestIds(),
            usual.roleCheck(),
            usual.uriStrictness(),
            usual.disclosure(),
            List.of(),
            usual.callTimeoutMaximum(),
            usual.trustLevels(),
            List.of(),
            /* deduplicateByTransactionHash= */ true,
            List.of());
    scenario().put(new RealmSettings(Uri.of("hashes"), optedIn));
  }

  /** Publishes twice; the subscriber C has received the first event. */
  private void publishTwice(String realm, String firstOption, String secondOption) {
    play(
        """
        A joins %1$s as ann/user
        C joins %1$s as cat/user
        C -> [32, 1, {}, 'com.sold']
        C <- [33, 1, $sub]
        A -> [16, 1, {%2$s}, 'com.sold', [1]]
        C <- [36, $sub, *, *, [1]]
        A -> [16, 2, {%3$s}, 'com.sold', [2]]
        """
            .formatted(realm, firstOption, secondOption));
  }

  @Test
  void theAliasForWampyIsTheSameId() {
    publishTwice("realm1", "'_x_id': 7", "'x_id': 7");
    play("C <- nothing");
  }

  @Test
  void aTransactionHashIsAnIdInARealmThatOptsIn() {
    publishTwice("hashes", "'transaction_hash': 'seven'", "'transaction_hash': 'seven'");
    play("C <- nothing");
  }

  @Test
  void aTransactionHashIsNotAnIdByDefault() {
    publishTwice("realm1", "'transaction_hash': 'seven'", "'transaction_hash': 'seven'");
    play("C <- [36, $sub, *, *, [2]]");
  }

  @Test
  void aTraceContextIsNeverAnId() {
    String option = "'transaction_hash': '" + TRACE + "'";
    publishTwice("hashes", option, option);
    play("C <- [36, $sub, *, *, [2]]");
  }

  @Test
  void anExplicitIdWinsOverATransactionHash() {
    publishTwice(
        "hashes", "'x_id': 1, 'transaction_hash': 'same'", "'x_id': 2, 'transaction_hash': 'same'");
    play("C <- [36, $sub, *, *, [2]]");
  }
}
