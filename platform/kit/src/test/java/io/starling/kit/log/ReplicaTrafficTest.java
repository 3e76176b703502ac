package io.starling.kit.log;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.RemoteNode;
import io.starling.store.disk.SimulatedFolder;
import io.starling.store.log.JournalEntry;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the messages that a log sends while no entries are appended. */
@FullTier
class ReplicaTrafficTest {

  private static final LogPolicy POLICY = new LogPolicy(0, 1 << 20, Duration.ZERO, 2, false);
  private static final int ENTRIES = 10;

  /** A log with one replica, among peers that answer at once. */
  private static final class Replicated implements LogNetwork {

    private final Random random = new Random(1);
    private final VirtualTime time = new VirtualTime(random);
    private final List<RemoteNode> peers;
    private final ReplicatedLog<JournalEntry> log;
    private final Map<RemoteNode, Long> stored = new HashMap<>();
    private final List<RemoteNode> asked = new ArrayList<>();
    private final List<RemoteNode> refusing;
    private long lastId;

    Replicated(int nodes) {
      this(nodes, 0);
    }

    Replicated(int nodes, int refusingNodes) {
      peers = IntStream.range(1, nodes).<RemoteNode>mapToObj(StubPeer::new).toList();
      refusing = peers.subList(0, refusingNodes);
      LogHost host = new LogHost(time.schedulerOf(Runnable::run), 1 << 20, 1 << 20);
      log = PlainEntries.open(host, new SimulatedFolder(random), POLICY, this);
      time.advance(1_000);
      IntStream.range(0, ENTRIES).forEach(_ -> publish());
      assertThat(stored.values()).containsExactly((long) ENTRIES);
    }

    void publish() {
      log.append(new JournalEntry(++lastId, time.millis(), new byte[1]));
      log.flush();
      time.advance(1_000);
    }

    void evictAll() throws IOException {
      log.local().own().evictBefore(lastId + 1);
    }

    List<RemoteNode> askedDuringOutage(long millis) {
      return askedBy(1, () -> log.announceLatest(millis));
    }

    RemoteNode replica() {
      return stored.keySet().iterator().next();
    }

    List<RemoteNode> askedInMinutes(int minutes) {
      return askedBy(minutes, log::tidy);
    }

    private List<RemoteNode> askedBy(int times, Runnable action) {
      asked.clear();
      for (int i = 0; i < times; i++) {
        action.run();
        time.advance(1_000);
      }
      return List.copyOf(asked);
    }

    @Override
    public boolean isClustered() {
      return true;
    }

    @Override
    public List<RemoteNode> reachable() {
      return peers;
    }

    @Override
    public boolean isWhole() {
      return true;
    }

    @Override
    public void send(RemoteNode to, long generation, byte[] message, LongConsumer answer) {
      asked.add(to);
      ReplicationBatch batch = ReplicationBatch.decode(ByteBuffer.wrap(message));
      if (!batch.entries().isEmpty()) {
        stored.put(to, batch.end() - 1);
      }
      answer.accept(refusing.contains(to) ? REFUSED : stored.getOrDefault(to, 0L));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void idleLogAsksOnlyItsReplicaOnceInTenMinutes(int nodes) throws IOException {
    Replicated origin = new Replicated(nodes);

    assertThat(origin.askedInMinutes(30))
        .containsExactly(origin.replica(), origin.replica(), origin.replica());
  }

  @Test
  void smallClusterIsAskedAsAWhole() throws IOException {
    Replicated origin = new Replicated(16);

    assertThat(origin.askedInMinutes(1)).hasSameElementsAs(origin.peers);
  }

  @Test
  void nodeThatHasRefusedIsAskedAgain() throws IOException {
    Replicated origin = new Replicated(20, 1);

    assertThat(origin.askedInMinutes(1)).isEqualTo(origin.refusing);
  }

  @Test
  void replicaLearnsOfExpiryWithinAMinute() throws IOException {
    Replicated origin = new Replicated(200);
    origin.evictAll();

    assertThat(origin.askedInMinutes(1)).contains(origin.replica());
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void expiryIsAnnouncedToAllNodesInTurns(int nodes) throws IOException {
    Replicated origin = new Replicated(nodes);
    origin.evictAll();

    Set<RemoteNode> told = new HashSet<>();
    for (int minute = 0; minute < nodes / 4; minute++) {
      List<RemoteNode> turn = origin.askedInMinutes(1);
      assertThat(turn).hasSizeLessThanOrEqualTo(5);
      told.addAll(turn);
    }

    assertThat(told).hasSameElementsAs(origin.peers);
    assertThat(origin.askedInMinutes(10)).containsExactly(origin.replica());
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void constantNewsReachAllNodesInTurns(int nodes) throws IOException {
    Replicated origin = new Replicated(nodes);

    Set<RemoteNode> told = new HashSet<>();
    for (int second = 0; second < nodes / 4; second++) {
      origin.publish();
      List<RemoteNode> turn = origin.askedDuringOutage(60_000);
      assertThat(turn).hasSize(4);
      told.addAll(turn);
    }

    assertThat(told).hasSameElementsAs(origin.peers);
  }

  @Test
  void restartInALargeClusterIsNotAnnounced() throws IOException {
    Replicated large = new Replicated(20);

    assertThat(large.askedDuringOutage(9_000)).isEmpty();
    assertThat(large.askedDuringOutage(60_000)).isNotEmpty();
  }

  @Test
  void smallClusterGetsEachAnnouncementAtOnceAndOnlyOnce() throws IOException {
    Replicated origin = new Replicated(16);

    assertThat(origin.askedDuringOutage(0)).hasSameElementsAs(origin.peers);
    assertThat(origin.askedDuringOutage(1_000)).isEmpty();
  }

  @Test
  void logsSpreadTheirReplicasOverAllNodes() {
    List<StubPeer> peers = IntStream.range(0, 20).mapToObj(StubPeer::new).toList();

    Map<StubPeer, Long> replicas =
        new SplittableRandom(1)
            .longs(2_000)
            .mapToObj(
                log ->
                    Collections.min(peers, comparingInt(peer -> ReplicaPlacement.rank(peer, log))))
            .collect(groupingBy(peer -> peer, counting()));

    assertThat(replicas.values()).hasSize(20).allMatch(logs -> logs > 50 && logs < 150);
  }
}
