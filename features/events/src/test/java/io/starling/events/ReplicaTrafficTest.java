package io.starling.events;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.router.history.api.HistoryStorage;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the messages that a durable history sends while no events are published. */
class ReplicaTrafficTest {

  private static final HistorySettings SETTINGS =
      new HistorySettings(
          MatchPolicy.EXACT,
          Uri.of("com.shop.sold"),
          0,
          0,
          Duration.ZERO,
          true,
          2,
          MissingCopies.ACCEPT);
  private static final int EVENTS = 10;

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  /** A log with one replica, among peers that answer at once. */
  private final class Replicated implements Copying.Nodes, Copying.Original {
    private final List<RemoteNode> peers;
    private final CopiedNode owner = new CopiedNode(cluster, folder, SETTINGS);
    private final EventLog log;
    private final Copying copying = new Copying(this, this, Runnable::run);
    private final Map<RemoteNode, Long> stored = new HashMap<>();
    private final Set<RemoteNode> refusing = new HashSet<>();
    private final List<RemoteNode> asked = new ArrayList<>();

    Replicated(int nodes) throws IOException {
      owner.publish(1, EVENTS);
      assertThat(owner.published()).isEmpty();
      log = ((DurableHistory) owner.history()).files().own(SETTINGS);
      peers = IntStream.range(1, nodes).<RemoteNode>mapToObj(StubNode::new).toList();
      copying.ask();
      assertThat(stored.values()).containsExactly((long) EVENTS);
    }

    void publish() {
      long next = log.latest() + 1;
      owner.publish(next, next);
      assertThat(owner.published()).isEmpty();
      copying.add(new Copying.Batch(1, 0, next));
    }

    List<RemoteNode> askedDuringOutage(long millis) {
      return askedBy(() -> copying.announceLatest(millis));
    }

    RemoteNode replica() {
      return stored.keySet().iterator().next();
    }

    List<RemoteNode> askedBy(Runnable action) {
      asked.clear();
      action.run();
      return List.copyOf(asked);
    }

    List<RemoteNode> askedInMinutes(int minutes) {
      return askedBy(() -> IntStream.range(0, minutes).forEach(_ -> copying.refresh()));
    }

    @Override
    public List<RemoteNode> reachable() {
      return peers;
    }

    @Override
    public void send(RemoteNode to, byte[] bytes, LongConsumer then) {
      asked.add(to);
      CopyPage page = CopyPage.read(ByteBuffer.wrap(bytes));
      if (!page.events().isEmpty()) {
        stored.put(to, page.first() + page.events().size() - 1);
      }
      then.accept(refusing.contains(to) ? HistoryStorage.REFUSED : stored.getOrDefault(to, 0L));
    }

    @Override
    public EventLog log() {
      return log;
    }

    @Override
    public int copies() {
      return 1;
    }

    @Override
    public boolean isStrict() {
      return false;
    }

    @Override
    public void copied(Copying.Batch batch) {}

    @Override
    public void outdated(EventLog outdated) {
      throw new AssertionError("no peer is ahead");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void idleHistoryAsksOnlyItsReplicaOnceInTenMinutes(int nodes) throws IOException {
    Replicated history = new Replicated(nodes);

    assertThat(history.askedInMinutes(30))
        .containsExactly(history.replica(), history.replica(), history.replica());
  }

  @Test
  void smallClusterIsAskedAsAWhole() throws IOException {
    Replicated history = new Replicated(16);

    assertThat(history.askedBy(history.copying::refresh)).hasSameElementsAs(history.peers);
  }

  @Test
  void nodeThatHasRefusedIsAskedAgain() throws IOException {
    Replicated history = new Replicated(20);
    RemoteNode other =
        history.peers.stream().filter(peer -> !peer.equals(history.replica())).findAny().get();
    history.refusing.add(other);
    history.copying.ask();

    assertThat(history.askedInMinutes(1)).containsExactly(other);
  }

  @Test
  void replicaLearnsOfExpiryWithinAMinute() throws IOException {
    Replicated history = new Replicated(200);
    history.log.forget(EVENTS + 1);

    assertThat(history.askedInMinutes(1)).contains(history.replica());
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void expiryIsAnnouncedToAllNodesInTurns(int nodes) throws IOException {
    Replicated history = new Replicated(nodes);
    history.log.forget(EVENTS + 1);

    Set<RemoteNode> told = new HashSet<>();
    for (int minute = 0; minute < nodes / 4; minute++) {
      List<RemoteNode> turn = history.askedBy(history.copying::refresh);
      assertThat(turn).hasSizeLessThanOrEqualTo(5);
      told.addAll(turn);
    }

    assertThat(told).hasSameElementsAs(history.peers);
    assertThat(history.askedInMinutes(10)).containsExactly(history.replica());
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void constantNewsReachAllNodesInTurns(int nodes) throws IOException {
    Replicated history = new Replicated(nodes);

    Set<RemoteNode> told = new HashSet<>();
    for (int second = 0; second < nodes / 4; second++) {
      history.publish();
      List<RemoteNode> turn = history.askedDuringOutage(60_000);
      assertThat(turn).hasSize(4);
      told.addAll(turn);
    }

    assertThat(told).hasSameElementsAs(history.peers);
  }

  @Test
  void restartInALargeClusterIsNotAnnounced() throws IOException {
    Replicated large = new Replicated(20);
    Horizon horizon = new Horizon();

    for (int restart = 0; restart < 2; restart++) {
      horizon.look(restart * 100_000L, false);
      horizon.look(restart * 100_000L + 9_000, false);
      assertThat(large.askedDuringOutage(horizon.outageMillis())).isEmpty();
    }
    for (long now = 110_000; now <= 160_000; now += 1_000) {
      horizon.look(now, false);
    }

    assertThat(large.askedDuringOutage(horizon.outageMillis())).isNotEmpty();
  }

  @Test
  void smallClusterGetsEachAnnouncementAtOnceAndOnlyOnce() throws IOException {
    Replicated history = new Replicated(16);

    assertThat(history.askedDuringOutage(0)).hasSameElementsAs(history.peers);
    assertThat(history.askedDuringOutage(1_000)).isEmpty();
  }

  @Test
  void logsSpreadTheirReplicasOverAllNodes() {
    List<StubNode> peers = IntStream.range(0, 20).mapToObj(StubNode::new).toList();

    Map<StubNode, Long> replicas =
        new SplittableRandom(1)
            .longs(2_000)
            .mapToObj(log -> Collections.min(peers, comparingInt(peer -> Copying.rank(peer, log))))
            .collect(groupingBy(peer -> peer, counting()));

    assertThat(replicas.values()).hasSize(20).allMatch(logs -> logs > 50 && logs < 150);
  }

  @Test
  void checkAfterARestartAsksOnlyTheNodesThatHaveTheEvents() {
    IntStream.range(0, 6).forEach(_ -> new CopiedNode(cluster, folder, SETTINGS));
    cluster.getFirst().publish(1, EVENTS);
    assertThat(cluster.getFirst().published()).isEmpty();
    List<CopiedNode> holders = cluster.stream().filter(node -> !node.ids().isEmpty()).toList();

    cluster.stream().filter(node -> !holders.contains(node)).findAny().get().restart();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> holders.stream().allMatch(node -> node.repairQuestions() > 0));

    // A page can still have been on its way to a third node when the publisher got its answer.
    List<CopiedNode> empty = cluster.stream().filter(node -> node.ids().isEmpty()).toList();
    assertThat(empty).isNotEmpty().allMatch(node -> node.repairQuestions() == 0);
  }
}
