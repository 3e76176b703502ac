package io.starling.cluster.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.Transaction;
import io.starling.store.disk.SimulatedDisk;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/**
 * The stores of nodes with real links. {@code -Dentries=1000000} tells how long an empty node takes
 * to fetch so many, and the processor time of the threads of both nodes.
 */
@FullTier
class DurableStateTest {

  private static final int ENTRIES = Integer.getInteger("entries", 20_000);
  private static final int ENTRIES_AT_ONCE = 20_000;

  private static final Key ADA = new Key("realm1", "user", "ada");

  private static final Key BOB = new Key("realm1", "user", "bob");
  private static final StoreSettings SHARED = StoreSettings.defaults().withShared(key -> true);

  private final List<TestNode> nodes = new ArrayList<>();

  private TestNode start(TestNode.Plan plan) throws IOException {
    TestNode node = plan.start();
    nodes.add(node);
    return node;
  }

  @AfterEach
  void stop() {
    nodes.forEach(TestNode::close);
  }

  private static void put(TestNode at, Key key, String value) {
    at.store.commit(new Transaction().put(key, value.getBytes(UTF_8))).join();
  }

  private static String get(TestNode at, Key key) {
    var entry = at.store.get(key);
    return entry == null ? "" : new String(entry.value(), UTF_8);
  }

  @Test
  void whatAnyNodeWritesIsOnAll() throws Exception {
    TestNode a = start(TestNode.named("a"));
    TestNode b = start(TestNode.named("b").join(a));
    TestNode c = start(TestNode.named("c").join(a));
    a.awaitLinks("b", "c");
    b.awaitLinks("a", "c");
    c.awaitLinks("a", "b");

    for (TestNode writer : List.of(a, b, c)) {
      String value = "by " + writer.self().name();
      put(writer, ADA, value);

      await().until(() -> nodes.stream().allMatch(node -> get(node, ADA).equals(value)));
    }
    b.store.commit(new Transaction().remove(ADA)).join();

    await().until(() -> nodes.stream().allMatch(node -> node.store.get(ADA) == null));
  }

  @Test
  void batchedNoticesArriveOneByOneAndInOrder() throws Exception {
    TestNode a = start(TestNode.named("a"));
    TestNode b = start(TestNode.named("b").join(a));
    await().until(() -> a.replicator.hasCaughtUpWith(b.self().id()));
    await().until(() -> b.replicator.hasCaughtUpWith(a.self().id()));
    List<String> received = new CopyOnWriteArrayList<>();
    b.replicator.onNotice(notice -> received.add(new String(notice, UTF_8)));
    List<String> logins = IntStream.range(0, 300).mapToObj(i -> "login " + i).toList();

    logins.forEach(login -> a.replicator.noticeSoon(login.getBytes(UTF_8)));

    await().until(() -> received.size() >= logins.size());
    assertThat(received).isEqualTo(logins);
  }

  @Test
  void aChangeIsAnsweredWhenAnotherNodeHasItToo() throws Exception {
    TestNode a = start(TestNode.named("a"));
    assertThat(a.replicator.awaitHolders(1)).as("a lone node waits for nobody").isTrue();
    TestNode b = start(TestNode.named("b").join(a));
    a.awaitLinks("b");
    await().until(() -> b.mesh.isReady());

    put(a, ADA, "lovelace");

    assertThat(a.replicator.awaitHolders(2)).isTrue();
    assertThat(get(b, ADA)).isEqualTo("lovelace");
    assertThat(a.replicator.behind(b.self().id())).isZero();

    nodes.remove(b);
    b.close();
    a.awaitLinks();
    put(a, ADA, "byron");

    assertThat(a.replicator.awaitHolders(2)).as("nobody else can be reached").isFalse();
    assertThat(a.replicator.behind(b.self().id())).isEqualTo(1);
  }

  @Test
  void aNodeIsReadyWhenItHasWhatTheOthersHave(@TempDir Path directory) throws Exception {
    TestNode a = start(TestNode.named("a").directory(directory.resolve("a")));
    for (int i = 0; i < ENTRIES; i += ENTRIES_AT_ONCE) {
      Transaction many = new Transaction();
      for (int j = i; j < i + ENTRIES_AT_ONCE; j++) {
        many.put(new Key("realm1", "user", "user" + j), new byte[100]);
      }
      a.store.commit(many).join();
    }
    long begin = System.nanoTime();
    Duration spent = processorTime();

    TestNode b = start(TestNode.named("b").directory(directory.resolve("b")).join(a));

    assertThat(b.mesh.awaitMembers(news -> {})).isTrue();
    System.getLogger(DurableStateTest.class.getName())
        .log(
            System.Logger.Level.INFO,
            "%d entries fetched in %d ms, with %d ms of processor time"
                .formatted(
                    ENTRIES,
                    (System.nanoTime() - begin) / 1_000_000,
                    processorTime().minus(spent).toMillis()));
    assertThat(b.store.view().sharedClock()).isEqualTo(a.store.view().sharedClock());
    assertThat(b.store.view().entries("realm1")).hasSize(ENTRIES);
  }

  @Test
  void aNodeWaitsAsLongAsOthersTellIt() throws Exception {
    TestNode a = start(TestNode.named("a"));

    TestNode b =
        start(
            TestNode.named("b")
                .replicating(replication -> Hampered.slow(replication, 100))
                .join(a));
    b.awaitLinks("a").letTimePass();

    assertThat(b.mesh.awaitMembers(news -> {})).isTrue();
  }

  @Test
  @Execution(CONCURRENT)
  void anotherNodeIsAskedWhenOneHangs() throws Exception {
    TestNode hung = start(TestNode.named("hung").id(new UUID(0, 1)).replicating(Hampered::mute));
    TestNode good = start(TestNode.named("good").id(new UUID(0, 2)).join(hung));
    hung.awaitLinks("good");
    put(hung, ADA, "lovelace");
    await().until(() -> get(good, ADA).equals("lovelace"));

    TestNode b = start(TestNode.named("b").join(hung, good));
    b.awaitLinks("good", "hung");
    await().until(() -> b.replicator.isCatchingUp() || get(b, ADA).equals("lovelace"));
    b.letTimePass();

    assertThat(b.mesh.awaitMembers(news -> {})).isTrue();
    assertThat(get(b, ADA)).isEqualTo("lovelace");
  }

  @Test
  @Execution(CONCURRENT)
  void aNodeGivesUpWhenAllHangAndIsReadyWhenTheyAreGone() throws Exception {
    TestNode hung = start(TestNode.named("hung").replicating(Hampered::mute));
    put(hung, ADA, "lovelace");

    TestNode b = start(TestNode.named("b").join(hung));
    b.awaitLinks("hung").letTimePass();

    assertThat(b.mesh.awaitMembers(news -> {})).isFalse();
    assertThat(b.mesh.isReady()).isFalse();

    nodes.remove(hung);
    hung.close();

    await().until(b.mesh::isReady);
  }

  @Test
  void aNodeWhoseDiskIsFullJoinsAndHasWhatIsChanged() throws Exception {
    TestNode a = start(TestNode.named("a"));
    put(a, ADA, "lovelace");
    SimulatedDisk full = new SimulatedDisk(new SplittableRandom(1));
    Store.open(full, SHARED).close();
    full.limit(full.used() + 20);

    TestNode b = start(TestNode.named("b").disk(full).join(a));

    assertThat(b.mesh.awaitMembers(news -> {})).isTrue();
    assertThat(get(b, ADA)).isEqualTo("lovelace");
    assertThat(a.replicator.behind(b.self().id())).as("what b has not kept").isPositive();
    a.store.commit(new Transaction().remove(ADA)).join();
    await().until(() -> b.store.get(ADA) == null);

    full.limit(Long.MAX_VALUE);

    await().until(() -> a.replicator.behind(b.self().id()) == 0);
    assertThat(b.store.shortage()).isNull();
  }

  @Test
  void aNodeWhoseDiskIsFullTeachesOthers() throws Exception {
    SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));
    TestNode a = start(TestNode.named("a").disk(disk));
    put(a, ADA, "lovelace");
    disk.limit(disk.used() + 20);
    SimulatedDisk other = new SimulatedDisk(new SplittableRandom(2));
    try (Store alone = Store.open(other, SHARED)) {
      alone.commit(new Transaction().put(BOB, new byte[100])).join();
    }

    TestNode b = start(TestNode.named("b").disk(other).join(a));

    assertThat(b.mesh.awaitMembers(news -> {})).isTrue();
    assertThat(get(b, ADA)).isEqualTo("lovelace");
    await().until(() -> a.store.get(BOB) != null);
  }

  private static Duration processorTime() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long nanos = 0;
    for (long id : threads.getAllThreadIds()) {
      nanos += Math.max(0, threads.getThreadCpuTime(id)); // Less than 0: it has ended.
    }
    return Duration.ofNanos(nanos);
  }
}
