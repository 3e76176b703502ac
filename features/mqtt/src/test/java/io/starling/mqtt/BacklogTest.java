package io.starling.mqtt;

import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.packet;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.Wire.Reply;
import io.starling.mqtt.packet.PacketType;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.router.port.MemoryHolder;
import io.starling.testing.FullTier;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Receivers that return to backlogs which together exceed the memory budget. */
class BacklogTest {

  private static final String LARGE = "x".repeat(500_000);

  private TestBroker broker = new TestBroker();

  @AfterEach
  void close() {
    broker.close();
  }

  private long limit() {
    return broker.store().budget().limit(MemoryHolder.DELIVERIES);
  }

  private TestClient resumeWithoutReading(String id) {
    TestClient client = broker.open(4).stopReading();
    return client.send(client.connectPacket(0, bytes(), id));
  }

  private List<TestClient> returningFleet(int size) {
    IntStream.range(0, size).forEach(i -> broker.resume("d" + i).request("firmware", 1).drop());
    broker.client(5).publish(2, 1, "firmware", LARGE).publish(2, 2, "firmware", LARGE);
    broker = broker.afterPowerCut();
    return IntStream.range(0, size).mapToObj(i -> resumeWithoutReading("d" + i)).toList();
  }

  /** Acknowledges messages until no more arrive, and returns their number. */
  private static int readAll(TestClient client) {
    int messages = 0;
    for (List<Reply> next = client.replies(); !next.isEmpty(); next = client.replies()) {
      for (Reply reply : next) {
        if (reply.type() == PacketType.PUBLISH) {
          messages++;
          client.ack(PacketType.PUBACK, reply.packetId());
        }
      }
    }
    return messages;
  }

  @Test
  void slowFleetStaysWithinTheBudgetAndGetsEverything() {
    List<TestClient> fleet = returningFleet(40);

    assertThat(broker.socketBufferBytes()).isLessThan(limit());

    for (TestClient device : fleet) {
      device.continueReading();
    }
    assertThat(fleet).allSatisfy(device -> assertThat(readAll(device)).isEqualTo(2));
    assertThat(broker.store().losses()).isEmpty();
  }

  @Test
  void unacknowledgedMessagesAreRepeatedWithinTheBudget() {
    returningFleet(40).forEach(device -> device.continueReading().drop());
    broker.forgetClosed();

    List<TestClient> fleet =
        IntStream.range(0, 40).mapToObj(i -> resumeWithoutReading("d" + i)).toList();

    assertThat(broker.socketBufferBytes()).isLessThan(limit());
    fleet.forEach(TestClient::continueReading);
    assertThat(fleet).allSatisfy(device -> assertThat(readAll(device)).isEqualTo(2));
  }

  @Test
  @FullTier
  void memberOfManyGroupsLoadsOnlyWhatItsSocketTakes() {
    int groups = 60;
    TestClient worker = broker.resume("worker");
    worker.requestAll(IntStream.range(0, groups).mapToObj(i -> "$share/g/t" + i).toList(), 1);
    worker.drop();
    TestClient publisher = broker.client(5);
    IntStream.range(0, groups).forEach(i -> publisher.publish(2, 1, "t" + i, LARGE));
    broker = broker.afterPowerCut();

    List<TestClient> returned = new ArrayList<>();
    long allocated = Allocation.bytesOf(() -> returned.add(resumeWithoutReading("worker")));

    assertThat(allocated).isLessThan(groups * LARGE.length() / 2);
    assertThat(readAll(returned.getFirst().continueReading())).isEqualTo(groups);
  }

  @Test
  void unacknowledgedMessageOfAGroupLeavesTheHeapOnceItIsWritten() {
    broker.resume("worker").request("$share/g/t", 1).drop();
    broker.client(5).publish(2, 1, "t", LARGE);
    broker = broker.afterPowerCut();
    assertThat(broker.resume("worker").replies()).hasSize(2);
    SessionTable table = broker.store().store().table();
    StoredMessage stored =
        table.mailbox(table.groups().getFirst().id()).firstAfter(VersionVector.EMPTY);
    var payload = new WeakReference<>(stored.content().message().payload());

    broker.advance(Duration.ofSeconds(6)); // Empties the store's cache.
    System.gc();

    assertThat(payload.refersTo(null)).isTrue();
  }

  @Test
  void stalledReceiversDelayNoSmallMessageAndGiveWayToLargeOnes() {
    List<TestClient> stalled = returningFleet(20);
    TestClient healthy = broker.resume("healthy").request("news", 1);
    healthy.output();

    broker.client(5).publish(2, 1, "news", "small").publish(2, 2, "news", LARGE);
    assertThat(readAll(healthy)).isOne();

    for (int second = 0; second < 100; second++) {
      broker.advance(Duration.ofSeconds(1));
      stalled.forEach(device -> device.send(packet(0xC0)));
      healthy.send(packet(0xC0));
    }
    assertThat(readAll(healthy)).isOne();
    assertThat(broker.store().losses()).isEmpty();
  }
}
