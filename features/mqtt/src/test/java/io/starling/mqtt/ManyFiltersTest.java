package io.starling.mqtt;

import static io.starling.mqtt.Wire.packet;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.session.MqttSettings;
import io.starling.router.port.Limits;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.testing.LongTier;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One client with very many filters must not hold up the others. */
class ManyFiltersTest {

  /** Returns the filters that match a topic whose levels are all {@code a}. */
  private static List<String> overlapping(int levels) {
    return IntStream.range(0, 1 << levels)
        .mapToObj(
            bits ->
                IntStream.range(0, levels).mapToObj(i -> (bits >> i & 1) == 0 ? "a" : "+").toList())
        .map(all -> String.join("/", all))
        .toList();
  }

  private static List<String> shared(int count) {
    return IntStream.range(0, count).mapToObj(i -> "$share/g/t" + i).toList();
  }

  private static long costOfOneMessage(int levels) {
    try (TestBroker broker = new TestBroker()) {
      List<String> filters = overlapping(levels);
      TestClient subscriber = broker.client(5);
      subscriber.requestAll(filters, 0);
      TestClient publisher = broker.client(5);
      long cost = Allocation.bytesOf(() -> publisher.publish(filters.getFirst(), "x"));
      assertThat(subscriber.replies()).hasSize(1);
      return cost;
    }
  }

  @Test
  void messageCostsNoMorePerFilterWhenMoreFiltersOverlap() {
    costOfOneMessage(8); // Class loading allocates more than the message does.

    assertThat(costOfOneMessage(11)).isLessThan(2 * 8 * costOfOneMessage(8));
  }

  @Test
  void sharedSubscriptionsCountAgainstTheQuota() {
    Quotas three = Quotas.of(Map.of(Quota.SUBSCRIPTIONS_PER_SESSION, 3L));
    try (TestBroker broker = new TestBroker(Limits.DEFAULT.with(three), MqttSettings.DEFAULT)) {
      TestClient client = broker.client(5).subscribe("plain", 1);

      assertThat(client.requestAll(shared(3), 1)).containsExactly(1, 1, 0x97);
      assertThat(client.requestAll(List.of("$share/g/t0", "other"), 0)).containsExactly(0, 0x97);

      client.send(packet(0xA2, (short) 2, 0, "$share/g/t0")).output();
      client.subscribe("$share/g/t2", 1);
    }
  }

  @Test
  @LongTier
  void oneDeviceCannotFillTheSessionStore() {
    try (TestBroker broker = new TestBroker()) {
      TestClient device = broker.resume("greedy");
      String name = "g".repeat(50_000);
      int granted = 0;
      while (granted < 100
          && device.requestAll(List.of("$share/" + name + granted + "/t"), 1)[0] == 1) {
        granted++;
      }

      assertThat(device.isOpen()).isTrue();
      assertThat(broker.store().store().table().total().memory())
          .isLessThan(broker.store().sessionPool().size() / 7);
    }
  }
}
