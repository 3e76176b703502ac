package io.starling.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.loop.Work.Owner;
import io.starling.router.port.Watchdog.Activity;
import io.starling.wamp.uri.Uri;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class StallWatchTest {

  private static final Uri SHOP = Uri.of("shop");

  private final StallWatch watch = new StallWatch();

  private Map<String, String> check() {
    return watch.condition().wrong().get();
  }

  private void assertQuietUntilTheLimit() {
    for (int i = 0; i < StallWatch.CHECKS_MAX; i++) {
      assertThat(check()).isEmpty();
    }
  }

  @Test
  void aStuckWorkerIsNamedWithItsRealmAndSession() {
    Activity worker = watch.watch("graphql worker");
    worker.begin(SHOP, 42);
    assertQuietUntilTheLimit();

    assertThat(check().get("graphql worker")).contains("5 s", "session 42", "realm shop");
    worker.end();
    assertThat(check()).isEmpty();
  }

  @Test
  void aBusyWorkerThatFinishesItsTasksIsNotStalled() {
    Activity worker = watch.watch("worker");
    for (int i = 0; i < 3 * StallWatch.CHECKS_MAX; i++) {
      worker.begin(SHOP, 42);
      assertThat(check()).isEmpty();
      worker.end();
    }
  }

  @Test
  void aClosedWorkerIsNotWatched() {
    Activity worker = watch.watch("worker");
    worker.begin(SHOP, 0);
    assertQuietUntilTheLimit();
    worker.close();

    assertThat(check()).isEmpty();
  }

  @Test
  void aLoopIsStalledUntilItRunsItsOnlyProbe() {
    Queue<Runnable> loop = new ArrayDeque<>();
    watch.watch("event loop 0", loop::add, () -> new Owner(SHOP, 7));
    assertQuietUntilTheLimit();

    assertThat(check().get("event loop 0")).contains("session 7", "realm shop");
    assertThat(loop).hasSize(1);
    loop.remove().run();
    assertThat(check()).isEmpty();
  }

  @Test
  void aLoopThatHasShutDownIsNotStalled() {
    watch.watch(
        "event loop 0",
        _ -> {
          throw new RejectedExecutionException();
        },
        () -> null);
    assertQuietUntilTheLimit();

    assertThat(check()).isEmpty();
  }
}
