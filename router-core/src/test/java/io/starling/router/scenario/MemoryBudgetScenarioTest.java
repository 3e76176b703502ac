package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.GoodbyeNotice;
import io.starling.router.port.RealmSettings;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import org.junit.jupiter.api.Test;

/** Deduplication ids and in-memory histories are charged to the budget, and return the memory. */
class MemoryBudgetScenarioTest extends ScenarioTest {

  private static final Uri HISTORY = Uri.of("history");

  private long used() {
    return scenario().values().budget().used();
  }

  @Test
  void idsExpireAfterTheirPublisherHasLeftEvenIfTheyImitateABridge() {
    play(
        """
        A joins realm1 as ann/user
        A -> [16, 1, {'acknowledge': true, 'x_id': 'seven'}, 'com.sold']
        A <- [17, 1, *]
        A -> [16, 2, {'acknowledge': true, 'x_id': 'bridge:7'}, 'com.sold']
        A <- [17, 2, *]
        A -> [6, {}, 'wamp.close.close_realm']
        A <- [6, ...]
        """);
    assertThat(used()).isPositive();

    play("after 125000 ms\nafter 125000 ms");

    assertThat(used()).isZero();
  }

  @Test
  void aDeletedHistoryReturnsItsMemory() {
    play("A joins history\nA -> [16, 1, {}, 'com.log', ['event']]");
    assertThat(used()).isPositive();

    scenario().put(RealmSettings.strict(HISTORY));
    scenario().cluster().forEachRouter(router -> router.settingsChanged(HISTORY));

    assertThat(used()).isZero();
  }

  @Test
  void retainedEventsAreChargedUntilTheirRealmIsDeleted() {
    play("A joins history\nA -> [16, 1, {'retain': true}, 'com.temperature', [21]]");
    assertThat(used()).isPositive();

    scenario().removeRealm(HISTORY);
    GoodbyeNotice notice = GoodbyeNotice.of(WampUris.CLOSE_REALM, "deleted");
    scenario().cluster().forEachRouter(router -> router.closeRealm(HISTORY, notice));
    scenario().cluster().run();

    play("A <- [6, ...]");
    assertThat(used()).isZero();
  }

  @Test
  void aDeletedRealmReturnsItsMemory() {
    play("A joins history as ann/user\nA -> [16, 1, {'x_id': 1}, 'com.log', ['event']]");
    assertThat(scenario().values().budget().usage()).hasSize(2);

    scenario().removeRealm(HISTORY);
    GoodbyeNotice notice = GoodbyeNotice.of(WampUris.CLOSE_REALM, "deleted");
    scenario().cluster().forEachRouter(router -> router.closeRealm(HISTORY, notice));
    scenario().cluster().run();

    play("A <- [6, ...]");
    assertThat(used()).isZero();
  }
}
