package io.starling.router.scenario;

import io.starling.router.GoodbyeNotice;
import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedStorage;
import io.starling.router.port.HistorySettings;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A realm is deleted and created again, and node 2 learns of it late. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = {"TWO_NODES", "THREE_NODES_ENCODED"})
class RecreatedRealmScenarioTest extends ScriptedTest {

  private static final Uri REALM = Uri.of("realm1");

  private final List<Storage> storages = new ArrayList<>();

  /** Stores nothing, and knows how often its node has deleted the realm. */
  private static final class Storage implements HistoryStorage, RetainedStorage {
    private int deletions;

    @Override
    public int incarnation(Uri realm) {
      return deletions;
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

  @BeforeEach
  void countDeletions() {
    for (int node = 0; node < scenario().cluster().nodes(); node++) {
      storages.add(new Storage());
      scenario().cluster().router(node).router().keepHistories(storages.getLast());
    }
  }

  private void recreateOn(int node) {
    storages.get(node - 1).deletions++;
    scenario()
        .cluster()
        .router(node - 1)
        .router()
        .closeRealm(REALM, GoodbyeNotice.of(WampUris.CLOSE_REALM, "deleted"));
  }

  @Test
  void nodesExchangeRetainedEventsOnlyWithinOneIncarnation() {
    int nodes = scenario().cluster().nodes();
    play(
        """
        A joins
        B joins
        B -> [16, 1, {'retain': true}, 'com.old', ['secret']]
        node 1 loses node 2
        """);
    recreateOn(1);
    if (nodes == 3) {
      play("node 3 loses node 2");
      recreateOn(3);
    }
    play(
        """
        A <- [6, *, 'wamp.close.close_realm']
        D connects to node 1
        D joins
        D -> [16, 1, {'retain': true}, 'com.new', ['mine']]
        node 1 finds node 2
        D -> [48, 2, {}, 'starling.retained.list', ['com.', {'match': 'prefix'}]]
        D <- [50, 2, {}, [['com.new']]]
        B -> [48, 2, {}, 'starling.retained.list', ['com.', {'match': 'prefix'}]]
        B <- [50, 2, {}, [['com.old']]]
        """);
    recreateOn(2);
    play(
        """
        B <- [6, *, 'wamp.close.close_realm']
        E connects to node 2
        E joins
        E -> [48, 1, {}, 'starling.retained.list', ['com.', {'match': 'prefix'}]]
        E <- [50, 1, {}, [['com.new']]]
        """);
  }

  @Test
  void aNodeThatStillHasTheDeletedRealmCannotChangeTheRetainedEventsOfTheNewOne() {
    play(
        """
        A joins
        B joins
        """);
    recreateOn(1);
    play(
        """
        A <- [6, *, 'wamp.close.close_realm']
        D connects to node 1
        D joins
        D -> [16, 1, {'retain': true}, 'com.new', ['mine']]
        B -> [16, 1, {'retain': true}, 'com.old', ['secret']]
        D -> [48, 2, {}, 'starling.retained.list', ['com.', {'match': 'prefix'}]]
        D <- [50, 2, {}, [['com.new']]]
        B -> [48, 2, {}, 'starling.retained.clear', ['com.', {'match': 'prefix'}]]
        B <- [50, 2, {}, [1]]
        D -> [48, 3, {}, 'starling.retained.list', ['com.', {'match': 'prefix'}]]
        D <- [50, 3, {}, [['com.new']]]
        """);
  }

  /** A is the deleted tenant's session on node 1, B is on node 2, and D is the new tenant's. */
  private void recreateOnlyOnNodeOne() {
    play(
        """
        A joins
        B joins
        """);
    recreateOn(1);
    play(
        """
        A <- [6, *, 'wamp.close.close_realm']
        D connects to node 1
        D joins
        """);
  }

  @Test
  void eventsAndCallsStayWithinOneIncarnation() {
    recreateOnlyOnNodeOne();
    play(
        """
        D -> [32, 1, {}, 'com.news']
        D <- [33, 1, *]
        B -> [32, 1, {}, 'com.news']
        B <- [33, 1, *]
        B -> [16, 2, {'acknowledge': true}, 'com.news', ['old']]
        B <- [17, 2, *]
        D -> [16, 2, {'acknowledge': true}, 'com.news', ['new']]
        D <- [17, 2, *]
        B -> [64, 3, {}, 'com.old']
        B <- [65, 3, *]
        D -> [48, 3, {}, 'com.old']
        D <- [8, 48, 3, {}, 'wamp.error.no_such_procedure', *, *]
        D -> [64, 4, {}, 'com.new']
        D <- [65, 4, *]
        B -> [48, 4, {}, 'com.new']
        B <- [8, 48, 4, {}, 'wamp.error.no_such_procedure', *, *]
        B -> [48, 5, {}, 'wamp.session.count']
        B <- [50, 5, {}, [1]]
        """);

    recreateOn(2);
    play(
        """
        B <- [6, *, 'wamp.close.close_realm']
        E connects to node 2
        E joins
        E -> [16, 1, {}, 'com.news', ['both']]
        D <- [36, *, *, {}, ['both']]
        E -> [48, 2, {}, 'wamp.session.count']
        E <- [50, 2, {}, [2]]
        E -> [48, 3, {}, 'com.new']
        D <- [68, *, *, {}]
        """);
  }

  @Test
  void testamentsOfTheDeletedRealmAreNotPublishedInTheNewOne() {
    recreateOnlyOnNodeOne();
    play(
        """
        D -> [32, 1, {}, 'com.will']
        D <- [33, 1, *]
        B -> [48, 1, {}, 'wamp.session.add_testament', ['com.will', ['secret'], {}]]
        B <- [50, 1, {}]
        node 2 dies
        node 2 is dead
        D <- nothing
        """);
  }
}
