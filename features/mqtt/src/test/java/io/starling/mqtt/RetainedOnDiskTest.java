package io.starling.mqtt;

import static io.starling.mqtt.Wire.RETAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedStorage;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.Outlet.Failure;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

class RetainedOnDiskTest {

  @AutoClose private final TestBroker broker = new TestBroker();
  private final SlowDisk disk = new SlowDisk();

  @BeforeEach
  void addDisk() {
    broker.router().keepHistories(disk);
  }

  @BothVersions
  void messageAndDeletionAreAcknowledgedAfterTheWrite(int level) {
    TestClient client = broker.client(level);

    assertThat(client.publish(2 | RETAIN, 1, "t", "on").received()).isEmpty();
    disk.finish(null);
    assertThat(client.received()).containsExactly("PUBACK 1");

    assertThat(client.publish(4 | RETAIN, 2, "t", "").received()).isEmpty();
    disk.finish(null);
    assertThat(client.received()).containsExactly("PUBREC 2");
  }

  @BothVersions
  void failedWriteIsNotAcknowledged(int level) {
    TestClient client = broker.client(level).publish(2 | RETAIN, 1, "t", "on");

    disk.finish(new Failure(WampUris.UNAVAILABLE, "the disk is full"));

    assertThat(client.received()).isEqualTo(level == 5 ? List.of("PUBACK 1 0x80") : List.of());
    assertThat(client.isOpen()).isEqualTo(level == 5);
  }

  private final class SlowDisk implements HistoryStorage, RetainedStorage {
    private final List<Consumer<@Nullable Failure>> waiters = new ArrayList<>();

    void finish(@Nullable Failure outcome) {
      waiters.forEach(waiter -> waiter.accept(outcome));
      waiters.clear();
      broker.settle();
    }

    @Override
    public boolean whenStored(Uri realm, Consumer<@Nullable Failure> then) {
      return waiters.add(then);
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
}
