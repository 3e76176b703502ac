package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedStorage;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.Outlet.Failure;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The acknowledgement of a retained event waits for the disk of the publisher's node. */
class AcknowledgedRetentionScenarioTest extends ScenarioTest {

  private final List<Consumer<@Nullable Failure>> syncs = new ArrayList<>();

  private final class ManualDisk implements HistoryStorage, RetainedStorage {
    @Override
    public boolean whenStored(Uri realm, Consumer<@Nullable Failure> then) {
      return syncs.add(then);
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
      return _ -> {};
    }

    @Override
    public EventHistory open(Uri realm, HistorySettings settings, Stamps stamps) {
      return HistoryStorage.NONE.open(realm, settings, stamps);
    }
  }

  @BeforeEach
  void addDisks() {
    for (int node = 0; node < scenario().cluster().nodes(); node++) {
      scenario().cluster().router(node).router().keepHistories(new ManualDisk());
    }
    play("A joins");
  }

  private void finishSync(@Nullable Failure outcome) {
    assertThat(syncs).hasSize(1);
    syncs.removeFirst().accept(outcome);
    play("after 1 ms");
  }

  @Test
  void writesAndRemovalsShareASyncAndTheirAnswersKeepTheirOrder() {
    play(
        """
        B joins
        B -> [32, 1, {}, 'com.a']
        B <- [33, 1, $sub]
        A -> [16, 1, {'retain': true, 'acknowledge': true}, 'com.a', [1]]
        B <- [36, $sub, *, {}, [1]]
        A -> [16, 2, {'acknowledge': true}, 'com.b']
        A -> [16, 3, {'retain': true, 'acknowledge': true}, 'com.c', [3]]
        A -> [16, 4, {'retain': true, 'acknowledge': true, 'x_retained_remove': true}, 'com.a']
        A <- nothing
        """);
    finishSync(null);
    play(
        """
        A <- [17, 1, *]
        A <- [17, 2, *]
        A <- nothing
        """);
    finishSync(null);
    play(
        """
        A <- [17, 3, *]
        A <- [17, 4, *]
        """);
  }

  @Test
  void aPublisherThatAsksForNoDiskStartsNoSync() {
    play(
        """
        A -> [16, 1, {'retain': true}, 'com.a', [1]]
        A -> [16, 2, {'retain': true, 'acknowledge': true, 'x_retained_stored': false}, 'com.a', [2]]
        A <- [17, 2, *]
        """);
    assertThat(syncs).isEmpty();
  }

  @Test
  void aFailedWriteIsReportedAndItsRetryWaitsAgain() {
    play("A -> [16, 1, {'retain': true, 'acknowledge': true, 'x_id': 'k'}, 'com.a', [1]]");
    finishSync(Failure.unstored("the disk is full"));
    play(
        """
        A <- [8, 16, 1, {}, 'starling.error.deferred', [*], {'stored': false}]
        A -> [16, 2, {'retain': true, 'acknowledge': true, 'x_id': 'k'}, 'com.a', [1]]
        A <- nothing
        """);
    finishSync(null);
    play("A <- [17, 2, *]");
  }

  @Test
  void aFrozenDiskHoldsAnswersForTenSeconds() {
    play(
        """
        A -> [16, 1, {'retain': true, 'acknowledge': true}, 'com.a', [1]]
        A -> [16, 2, {'acknowledge': true}, 'com.b']
        after 10100 ms
        A <- [8, 16, 1, {}, 'starling.error.deferred', [*], {'stored': false}]
        A <- [17, 2, *]
        A -> [16, 3, {'retain': true, 'acknowledge': true}, 'com.a', [2]]
        """);
    finishSync(null);
    play("A <- nothing");
    finishSync(null);
    play("A <- [17, 3, *]");
  }
}
