package io.starling.router.scenario;

import io.starling.router.GoodbyeNotice;
import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedStorage;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.RealmSettings;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The history of a realm that is deleted and created again while node 2 is offline. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = "TWO_NODES")
class RecreatedRealmHistoryTest extends ScriptedTest {

  private static final Uri REALM = Uri.of("shop");

  /** The storage of a node that has deleted the realm once. */
  private static final class AfterDeletion implements HistoryStorage, RetainedStorage {

    @Override
    public int incarnation(Uri realm) {
      return 1;
    }

    @Override
    public RetainedStorage retained() {
      return this;
    }

    @Override
    public Collection<Uri> realms() {
      return List.of();
    }

    @Override
    public Consumer<Uri> open(Uri realm, RetainedEvents events, long now) {
      return RetainedStorage.NONE.open(realm, events, now);
    }

    @Override
    public EventHistory open(Uri realm, HistorySettings settings, Stamps stamps) {
      return HistoryStorage.NONE.open(realm, settings, stamps);
    }
  }

  @Test
  void getEventsByTimeReturnsNoEventOfAnotherIncarnation() {
    HistorySettings log =
        new HistorySettings(MatchPolicy.EXACT, Uri.of("com.log"), 10, 1 << 20, Duration.ZERO);
    scenario().put(RealmSettings.strict(REALM).withHistories(List.of(log)));
    play(
        """
        Old connects to node 2
        Old joins shop
        Old -> [16, 1, {}, 'com.log', ['secret']]
        node 1 loses node 2
        """);
    var first = scenario().cluster().router(0).router();
    first.closeRealm(REALM, GoodbyeNotice.of(WampUris.CLOSE_REALM, "deleted"));
    first.keepHistories(new AfterDeletion());

    play(
        """
        New connects to node 1
        New joins shop
        New -> [16, 1, {}, 'com.log', ['mine']]
        node 1 finds node 2
        New -> [48, 2, {}, 'wamp.subscription.lookup', ['com.log']]
        New <- [50, 2, {}, [$new]]
        New -> [48, 3, {}, 'wamp.subscription.get_events', [$new], {'from_time': '2000-01-01T00:00:00Z'}]
        New <- [50, 3, {}, [[{'args': ['mine'], ...}]]]
        Old -> [48, 2, {}, 'wamp.subscription.lookup', ['com.log']]
        Old <- [50, 2, {}, [$old]]
        Old -> [48, 3, {}, 'wamp.subscription.get_events', [$old]]
        Old <- [50, 3, {}, [[{'args': ['secret'], ...}]]]
        """);
  }
}
