package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.persistent.replica.Placement;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.persistent.state.SubscriptionSet;
import io.starling.store.disk.SimulatedDisk;
import io.starling.testing.FullTier;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What one realm stores must not keep another realm, or the store's thread, from working. */
class StoreLimitsTest {

  private static final long MEMORY = 64 << 20;
  private static final Packet.SubscriptionOptions QOS_1 =
      new Packet.SubscriptionOptions(1, false, false, Packet.RetainHandling.NEVER, 0);

  private final Host host = new SimulatedHost(new SimulatedDisk(new Random(1)), () -> 0);
  private final SessionTable table = new SessionTable(_ -> {});
  private final Quotas quotas =
      new Quotas(SessionSettings.DEFAULT, host, table, () -> Placement.alone("node"));
  private long sequence;

  private SessionRecord session(String realm, String clientId, List<String> filters) {
    List<Subscription> all =
        filters.stream().map(it -> new Subscription(it, false, QOS_1)).toList();
    return new SessionRecord(
        new Owner(realm, 0, null, clientId, 0, "user"),
        new SessionRecord.Version(++sequence, 0, 1),
        SessionRecord.State.OFFLINE,
        "node",
        0,
        0,
        SessionRecord.NEVER,
        SubscriptionSet.startingAt(sequence).with(all, ++sequence),
        null);
  }

  private void store(SessionRecord record) {
    table.apply(new Change.Update(record.owner().id(), record), 1, ++sequence);
  }

  private void fillWithSessions(String realm) {
    for (int length = 50_000; length >= 5; length /= 10) {
      List<String> filters = List.of("$share/" + "g".repeat(length) + "/t");
      for (SessionRecord next = session(realm, "d" + sequence, filters);
          quotas.hasMemory(realm, next.memory());
          next = session(realm, "d" + sequence, filters)) {
        store(next);
      }
    }
  }

  private void fillWithMessages(String realm, int size) {
    while (quotas.hasRoom(realm, size)) {
      StoredMessage message = new StoredMessage(realm, 1, ++sequence, 0, 0, size);
      table.apply(new Change.Enqueue(message, new long[] {realm.hashCode()}), 1, sequence);
    }
  }

  @Test
  void twoRealmsFullOfFiltersLeaveRoomForAThird() {
    fillWithSessions("a");
    fillWithSessions("b");

    assertThat(quotas.hasMemory("c", 1 << 20)).isTrue();
    assertThat(table.total().memory()).isLessThan(MEMORY);
  }

  @Test
  @FullTier
  void filtersNeverTakeTheMemoryOfQueues() {
    IntStream.range(0, 10).forEach(i -> fillWithSessions("realm" + i));

    fillWithMessages("victim", 100);

    assertThat(table.realm("victim").usage().messages()).isGreaterThan(50_000);
    assertThat(table.total().memory()).isLessThan(MEMORY);
  }

  @Test
  void twoRealmsFullOfMessagesLeaveRoomForAThird() {
    fillWithMessages("a", 1 << 20);
    fillWithMessages("b", 1 << 20);

    assertThat(table.realm("a").usage().bytes()).isEqualTo(SessionSettings.DEFAULT.realmSize());
    assertThat(quotas.hasRoom("c", 100 << 20)).isTrue();
  }

  /** Compares CPU times, because a search through all filters allocates next to nothing. */
  @Test
  @FullTier
  void leavingSomeGroupsCostsNoMoreThanJoiningAll() {
    List<String> all = IntStream.range(0, 30_000).mapToObj(i -> "$share/g/t" + i).toList();
    SessionRecord joined = session("a", "device", all);
    SessionRecord left = session("a", "device", all.subList(10_000, all.size()));

    long joining = cpuNanos(() -> store(joined));
    long leaving = cpuNanos(() -> store(left));

    assertThat(table.groups()).hasSize(20_000);
    assertThat(leaving).isLessThan(5 * joining);
  }

  private static long cpuNanos(Runnable work) {
    long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    work.run();
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
  }
}
