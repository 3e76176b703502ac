package io.starling.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.node.testing.HttpGet;
import io.starling.node.testing.TestNode;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.StoreException;
import io.starling.store.Transaction;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@FullTier
class FailedStoreTest {

  @TempDir private Path directory;

  @Test
  void theNodeAsksForARestartWhichEndsTheFailure() throws IOException {
    try (TestNode failed = TestNode.start(directory, "")) {
      AtomicBoolean isAsked = new AtomicBoolean();
      failed.node().whenRestartIsNeeded(() -> isAsked.set(true));

      fail(NodeInternals.store(failed.node()));

      await().untilTrue(isAsked);
      await().until(() -> hasAlarm(failed));
      assertThat(liveness(failed)).isEqualTo(503);
      assertThatThrownBy(failed::administrator).hasMessageContaining("restarted");
    }

    try (TestNode restarted = TestNode.start(directory, "")) {
      restarted.administrator().call("starling.realm.create", Map.of("uri", "com.shop")).join();
      assertThat(liveness(restarted)).isEqualTo(200);
      assertThat(hasAlarm(restarted)).isFalse();
    }
  }

  private static void fail(Store store) {
    store.listen(
        _ -> {
          throw new InternalError("injected");
        });
    Transaction change = new Transaction().put(new Key("test", "test", "test"), new byte[1]);
    assertThatThrownBy(store.commit(change)::join).hasCauseInstanceOf(StoreException.Failed.class);
  }

  private static boolean hasAlarm(TestNode node) {
    return NodeInternals.alarms(node.node()).stream().anyMatch(it -> it.contains("store_failed"));
  }

  private static int liveness(TestNode node) throws IOException {
    String address = node.node().listeners().get("admin-http").getFirst();
    return HttpGet.of("http://" + address + "/live").statusCode();
  }
}
