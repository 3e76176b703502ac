package io.starling.transport.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.router.heap.NodeMemory;
import io.starling.transport.metrics.TransportCounter;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which connections are closed when their memory is full. The limit is 1,000 KiB. */
class ConnectionMemoryTest {

  private static final int KIB = 1024;

  @AutoClose private final EmbeddedNode node = new EmbeddedNode();
  private final NodeMemory pools = new NodeMemory(2500 * KIB);
  private final ConnectionMemory memory = new ConnectionMemory(pools);

  private Channel connect(int sessions, int kibibytes) {
    Channel socket = new EmbeddedChannel();
    memory.open(node.loop, socket, false);
    ConnectionAccount.of(socket).addSessions(sessions);
    ConnectionAccount.of(socket).add((long) kibibytes * KIB);
    return socket;
  }

  private List<Channel> crowd(int count, int kibibytes) {
    return Stream.generate(() -> connect(0, kibibytes)).limit(count).toList();
  }

  @Test
  void connectionsWithoutALoginGoBeforeALargerSession() {
    Channel session = connect(1, 500);
    List<Channel> strangers = crowd(6, 98);

    node.channel.runPendingTasks();

    assertThat(session.isOpen()).isTrue();
    assertThat(strangers).filteredOn(Channel::isOpen).hasSize(3);
    assertThat(node.loop.counters().get(TransportCounter.CONNECTIONS_EVICTED_UNUSED)).isEqualTo(3);
  }

  @Test
  void aLargeSessionKeepsNoNewClientOutAndCostsNoIdleOne() {
    List<Channel> others = List.of(connect(1, 0), connect(1, 200), connect(0, 30));
    Channel largest = connect(1, 800);

    node.channel.runPendingTasks();

    assertThat(largest.isOpen()).isFalse();
    assertThat(others).allMatch(Channel::isOpen);
  }

  @Test
  void oldSilentConnectionsGoBeforeANewHandshake() {
    List<Channel> silent = crowd(495, 0);
    node.skipped = Duration.ofSeconds(9);
    Channel handshake = connect(0, 23);

    node.channel.runPendingTasks();

    assertThat(handshake.isOpen()).isTrue();
    assertThat(silent.getFirst().isOpen()).isFalse();
  }

  @Test
  void aFloodWithinOnePollIsStoppedAtOnce() {
    Channel session = connect(1, 0);

    assertThat(crowd(50, 98)).filteredOn(Channel::isOpen).hasSize(12);

    Channel healthCheck = new EmbeddedChannel();
    memory.open(node.loop, healthCheck, true);
    ConnectionAccount.of(session).add(16 * KIB);
    node.channel.runPendingTasks();
    assertThat(List.of(session, healthCheck)).allMatch(Channel::isOpen);
    assertThat(pools.usage().get("connections")).isLessThan(1000 * KIB);
  }

  @Test
  void theLargestHoldersMakeRoomForLoginsDuringAnOverrun() {
    List<Channel> flood = List.of(connect(0, 300), connect(0, 900), connect(0, 200));

    List<Channel> others = List.of(connect(0, 30), connect(0, 30), connect(1, 100));
    node.channel.runPendingTasks();

    assertThat(others).allMatch(Channel::isOpen);
    assertThat(flood).map(Channel::isOpen).containsExactly(true, false, false);
  }

  @Test
  void aFloodOfSmallConnectionsWithinOnePollIsStoppedToo() {
    assertThat(crowd(200, 8)).filteredOn(Channel::isOpen).hasSizeBetween(125, 150);
  }

  @Test
  void aFullHeapSparesSessionsOnlyWhileConnectionsHoldMuch() {
    Channel idle = connect(1, 0);
    List<Channel> strangers = crowd(5, 98);

    assertThat(memory.setHeapFull(true)).isTrue();
    node.channel.runPendingTasks();

    assertThat(strangers).noneMatch(Channel::isOpen);
    assertThat(idle.isOpen()).isTrue();
    assertThat(memory.setHeapFull(true)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSessionOnAStreamProtectsItsSocketAndLeavesNothingBehind(boolean isSocketFirst) {
    Channel socket = connect(0, 0);
    Channel stream = new EmbeddedChannel();
    ConnectionAccount.of(socket).openStream(stream);
    ConnectionAccount account = ConnectionAccount.of(stream);
    account.reserveInflater();
    account.loggedIn();
    assertThat(pools.usage()).containsEntry("connections", 0L).containsEntry("sessions", 5L * KIB);

    account.add(KIB);
    (isSocketFirst ? List.of(socket, stream) : List.of(stream, socket)).forEach(Disconnects::cut);
    account.add(-KIB);

    assertThat(pools.usage().values()).containsOnly(0L);
  }

  @Test
  void aFloodTakesNoRoomFromOtherPoolsAndYieldsToThem() {
    NodeMemory.Pool routing = pools.addPool("routing", 1200 * KIB);
    List<Channel> flood = crowd(9, 98);
    assertThat(routing.limit()).isEqualTo(routing.size());

    routing.add(routing.size());
    connect(1, 0);
    node.channel.runPendingTasks();

    assertThat(flood).filteredOn(Channel::isOpen).hasSize(4);
  }

  @Test
  void anInflaterIsRefusedUntilAnotherIsReleased() {
    List<Channel> clients = crowd(15, 0);
    assertThat(clients).allMatch(it -> ConnectionAccount.of(it).reserveInflater());
    ConnectionAccount late = ConnectionAccount.of(connect(0, 0));

    assertThat(late.reserveInflater()).isFalse();
    Disconnects.cut(clients.getFirst());
    assertThat(late.reserveInflater()).isTrue();
  }
}
