package io.starling.mqtt;

import static io.starling.mqtt.Wire.ALIAS;
import static io.starling.mqtt.Wire.CLEAN;
import static io.starling.mqtt.Wire.USER_PROPERTY;
import static io.starling.mqtt.Wire.WILL;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.Wire.sized;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.session.MqttSettings;
import io.starling.router.port.Limits;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a connection keeps is charged while it is open, and is free once it has been closed. */
@FullTier
class ConnectionMemoryTest {

  private static final String LONG = "x".repeat(60_000);

  private static long liveHeap() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  /** The node closes each connection, but the clients keep their sockets open. */
  private static long heapKeptAfterClosing(int connections, Consumer<TestClient> use) {
    try (TestBroker broker = new TestBroker()) {
      List<TestClient> clients = new ArrayList<>();
      long before = liveHeap();
      for (int i = 0; i < connections; i++) {
        TestClient client = broker.client(5);
        clients.add(client);
        use.accept(client);
        client.stopReading().send(packet(0x00));
      }
      long kept = liveHeap() - before;
      Reference.reachabilityFence(clients);
      return kept;
    }
  }

  private static TestBroker withRoutingSize(long bytes) {
    return new TestBroker(
        Limits.DEFAULT.with(Quotas.of(Map.of(Quota.ROUTING_SIZE, bytes))), MqttSettings.DEFAULT);
  }

  @Test
  @LongTier
  void topicAliasesAndRefusedTopicsAreNotKept() {
    long kept =
        heapKeptAfterClosing(
            4,
            client -> {
              for (short alias = 1; alias <= 64; alias++) {
                client.publish(LONG + alias, "", ALIAS, alias);
              }
            });

    assertThat(kept).isLessThan(8 << 20);
  }

  @Test
  @LongTier
  void filtersAreNotKept() {
    List<String> filters =
        IntStream.range(0, 2000).mapToObj(i -> i + "x".repeat(1000) + "/+").toList();

    long kept =
        heapKeptAfterClosing(
            8,
            client -> {
              for (int i = 0; i < filters.size(); i += 50) {
                assertThat(client.requestAll(filters.subList(i, i + 50), 0)).containsOnly(0);
              }
            });

    assertThat(kept).isLessThan(8 << 20);
  }

  @Test
  void refusedWillsAreNotKept() {
    try (TestBroker broker = new TestBroker()) {
      List<TestClient> clients = new ArrayList<>();
      long before = liveHeap();
      for (int i = 0; i < 300; i++) {
        TestClient client = broker.open(5).stopReading();
        client.send(client.connectPacket(WILL | CLEAN, sized(), "id", sized(), "$SYS/x", LONG));
        clients.add(client);
      }

      assertThat(liveHeap() - before).isLessThan(8 << 20);
      assertThat(clients.getLast().continueReading().received()).containsExactly("CONNACK 0x87");
    }
  }

  @Test
  void willsAndTheirPropertiesAreCharged() {
    Object[] properties =
        Collections.nCopies(1000, List.of(USER_PROPERTY, "a", "b")).stream()
            .flatMap(List::stream)
            .toArray();
    try (TestBroker broker = withRoutingSize(1 << 20)) {
      List<TestClient> clients = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        TestClient client = broker.open(5);
        client.send(
            client.connectPacket(WILL | CLEAN, sized(), "id" + i, sized(properties), "w", ""));
        clients.add(client);
      }

      assertThat(clients.getLast().received()).containsExactly("CONNACK 0x97");
      clients.forEach(TestClient::drop);
      broker.open(5).connect(WILL | CLEAN, sized(), "next", sized(properties), "w", "");
    }
  }
}
