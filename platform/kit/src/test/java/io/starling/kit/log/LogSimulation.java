package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.log.LogBackup.Page;
import io.starling.kit.log.LogBackup.Run;
import io.starling.store.disk.DiskFile;
import io.starling.store.disk.SimulatedDisk;
import io.starling.store.disk.SimulatedFolder;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of logs under random faults. Each round appends messages while nodes, links and disks
 * fail, lets the cluster heal, and then destroys or moves the entries of one node.
 */
final class LogSimulation {

  private static final int ROUNDS = 3;

  /** Longer than the timeout of a request. */
  private static final int FREEZE_MILLIS_MAX = 4_000;

  private static final int BACKLOG_MILLIS_MAX = 6_000;

  record Position(long sequence, long number) {}

  /** The ids of the confirmed messages, and where all messages were stored. */
  record Outcome(Set<Long> confirmed, Map<Position, Long> ids) {}

  private final RandomGenerator random;
  private final VirtualTime time;
  private final LogPolicy policy;
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final Set<Long> confirmed = new TreeSet<>();

  /** The id that each number had when it was first seen on any node. */
  private final Map<Position, Long> ids = new LinkedHashMap<>();

  private int nodesStarted;
  private long lastId;
  private boolean hasBacklogs;

  /** Creates a cluster without zones. */
  LogSimulation(long seed) {
    this(seed, ZoneRule.SYNC, List.of(""));
  }

  /** Creates a cluster whose nodes are put into the zones in turn. */
  LogSimulation(long seed, ZoneRule rule, List<String> zones) {
    this.random = new SplittableRandom(seed);
    this.time = new VirtualTime(random);
    int copies = 2 + random.nextInt(2);
    this.policy = new LogPolicy(0, 1 << 20, Duration.ZERO, copies, random.nextBoolean(), rule);
    for (int left = copies + random.nextInt(3); left > 0; left--) {
      addNode(zones.get(nodes.size() % zones.size()));
    }
  }

  LogSimulation withReplicaFirst() {
    lastId = PlainEntries.REPLICA_FIRST_IDS;
    return this;
  }

  LogSimulation withBacklogs() {
    hasBacklogs = true;
    return this;
  }

  Outcome run() throws IOException {
    heal();
    for (int round = 0; round < ROUNDS; round++) {
      for (int step = 0; step < 40; step++) {
        step();
      }
      heal();
      switch (random.nextInt(5)) {
        case 0 -> wipeDisk();
        case 1 -> damageFile();
        case 2 -> replaceLostNode();
        case 3 -> replaceByHandOver();
        default -> restoreFromBackup();
      }
      heal();
    }
    return new Outcome(confirmed, ids);
  }

  // ------------------------------------------------------------------------ temporary faults

  private void step() {
    if (hasBacklogs && random.nextInt(6) == 0) {
      any(nodes).setBacklog(random.nextBoolean() ? 0 : random.nextInt(BACKLOG_MILLIS_MAX));
      time.advance(random.nextInt(3_000));
    }
    SimulatedNode node = any(nodes);
    switch (random.nextInt(28)) {
      case 0 -> node.cutPower();
      case 1 -> withAnyDisk(node, disk -> disk.losePowerAfter(random.nextInt(8)));
      case 2 -> withAnyDisk(node, disk -> disk.failSyncAfter(random.nextInt(8)));
      case 3 -> node.disconnect(any(nodes));
      case 4 -> nodes.forEach(node::disconnect);
      case 5, 6 -> nodes.forEach(SimulatedNode::start);
      case 7, 8, 9 -> nodes.forEach(node::connect);
      case 10 -> node.freeze(random.nextInt(FREEZE_MILLIS_MAX));
      case 11, 12, 13 -> repeat(node);
      default -> append(node);
    }
    time.advance(random.nextInt(random.nextInt(8) == 0 ? 2_000 : 10));
  }

  private void withAnyDisk(SimulatedNode node, Consumer<SimulatedDisk> fault) {
    List<SimulatedDisk> disks = node.folder().disks();
    if (disks.stream().anyMatch(SimulatedDisk::hasLostPower)) {
      node.cutPower(); // The log has taken the cut for a failed write.
    } else if (node.isUp() && !disks.isEmpty()) {
      fault.accept(any(disks));
    }
  }

  private void append(SimulatedNode node) {
    // The room can vanish between a caller's check and its append.
    boolean isLate = node.isUp() && !node.host().isLeaving() && random.nextInt(4) == 0;
    for (int left = 1 + random.nextInt(4);
        left > 0 && node.isUp() && (isLate || node.log().hasRoom());
        left--) {
      long id = ++lastId;
      byte[] content = new byte[random.nextInt(30) == 0 ? 20_000 : 20];
      node.log().append(new JournalEntry(id, time.millis(), content));
      boolean waits = node.log().whenReplicated(delay -> answered(id, delay));
      assertThat(waits).as("message %d waits for the disk", id).isTrue();
      node.log().flush();
    }
  }

  /** Waits for an entry from before a restart, like a publisher that has got no answer. */
  private void repeat(SimulatedNode node) {
    long id = node.lastOwnId();
    if (id > 0 && !confirmed.contains(id)) {
      if (!node.log().whenReplicated(delay -> answered(id, delay))) {
        answered(id, null);
      }
    }
  }

  private void answered(long id, @Nullable String delay) {
    if (delay != null || !confirmed.add(id)) {
      return;
    }
    // Power cuts are costly, so they are sampled unless the open logs fail to show enough copies.
    if (!keepsPromise(nodes.stream().filter(node -> node.hasOpen(id)).toList())
        || (policy.requiresReplicas() && random.nextInt(16) == 0)) {
      // A check inside the callback would be taken for a failure of the disk.
      Map<SimulatedNode, SimulatedFolder> disks = new LinkedHashMap<>();
      nodes.forEach(node -> disks.put(node, node.folder().restart()));
      time.after(0, () -> checkSurvivesPowerCut(id, disks));
    }
  }

  /** Removes all faults, waits for the repairs, and checks the invariants. */
  private void heal() throws IOException {
    for (SimulatedNode node : nodes) {
      if (node.folder().disks().stream().anyMatch(LogSimulation::disarm)) {
        node.cutPower();
      }
      node.start();
      node.setBacklog(0);
    }
    nodes.forEach(node -> nodes.forEach(node::connect));
    time.advance(FREEZE_MILLIS_MAX + 6_000);
    for (SimulatedNode node : nodes) {
      assertThat(node.host().queuedBytes()).as("queued bytes").isZero();
      node.log().tidy(); // Opens the replicas that a fault has kept closed.
    }
    time.advance(zonesOf(nodes) > 1 ? 30_000 : 10_000); // Each step of a repair is a round trip.
    // The network answers or refuses each message much earlier, so such a wait was a stall.
    assertThat(time.expiredTimeouts()).as("expired timeouts").isZero();
    Map<Long, Set<SimulatedNode>> holders = new HashMap<>();
    for (SimulatedNode node : nodes) {
      for (LocalLog log : node.log().local().all()) {
        check(log).forEach(id -> holders.computeIfAbsent(id, _ -> new HashSet<>()).add(node));
      }
      assertThat(node.log().failure()).isNull();
      assertThat(node.log().lacksReplicas()).as("lacks replicas").isFalse();
      assertThat(node.log().damagedEntries()).as("damaged entries").isZero();
    }
    assertThat(
            confirmed.stream()
                .filter(id -> holders.getOrDefault(id, Set.of()).size() < policy.copies()))
        .as("confirmed messages on fewer than %d nodes", policy.copies())
        .isEmpty();
    if (policy.zones() != ZoneRule.SYNC) {
      assertThat(confirmed.stream().filter(id -> zonesOf(holders.get(id)) < 2))
          .as("confirmed messages in only one zone")
          .isEmpty();
    }
  }

  private static long zonesOf(Collection<SimulatedNode> some) {
    return some.stream().map(SimulatedNode::zone).distinct().count();
  }

  /** Cancels the faults that have not happened yet, and returns whether the power is gone. */
  private static boolean disarm(SimulatedDisk disk) {
    disk.failSyncAfter(Integer.MAX_VALUE);
    if (disk.hasLostPower()) {
      return true;
    }
    disk.losePowerAfter(Integer.MAX_VALUE);
    return false;
  }

  // ------------------------------------------------------------------------ permanent faults

  private void wipeDisk() {
    SimulatedNode node = any(nodes);
    node.cutPower();
    node.replaceDisk(new SimulatedFolder(random));
  }

  /** Flips a bit after a segment's header, in the node's own sequence or in a replica. */
  private void damageFile() throws IOException {
    SimulatedNode node = any(nodes);
    node.stop();
    SimulatedDisk disk = any(node.folder().disks());
    String name = any(disk.list().stream().filter(it -> it.startsWith("log-")).sorted().toList());
    try (DiskFile file = disk.open(name)) {
      if (file.size() > 64) {
        disk.flipBit(name, random.nextLong(64, file.size()), random.nextInt(8));
      }
    }
  }

  private void replaceLostNode() {
    SimulatedNode lost = any(nodes);
    remove(lost);
    addNode(lost.zone());
  }

  /** The entries must be safe without any repair, so a second node is lost at once. */
  private void replaceByHandOver() throws IOException {
    SimulatedNode leaving = any(nodes);
    addNode(leaving.zone());
    nodes.forEach(nodes.getLast()::connect);
    List<LocalLog> replicas = List.copyOf(leaving.log().local().replicas());
    CompletableFuture<?> done = handOver(leaving);
    if (done.isCompletedExceptionally() && replicas.stream().anyMatch(LocalLog::isClosed)) {
      done = handOver(leaving); // The deletion of a replica fails a hand-over that has listed it.
    }
    assertThat(done).isCompleted();
    assertThat(leaving.log().hasRoom()).isFalse();
    remove(leaving);
    wipeDisk();
  }

  /** Appends messages until the hand-over ends, for 20 seconds at most. */
  private CompletableFuture<?> handOver(SimulatedNode leaving) {
    CompletableFuture<?> done = leaving.host().handOver(() -> List.of(leaving.log()));
    for (int left = 10_000; left > 0 && !done.isDone(); left--) {
      if (left % 20 == 0) {
        append(leaving);
      }
      time.advance(2);
    }
    return done;
  }

  private void restoreFromBackup() throws IOException {
    SimulatedFolder restored = new SimulatedFolder(random);
    LogFiles files = new LogFiles(restored, JournalKeys.NONE);
    LogBackup backup = new LogBackup("the log", this::readAfter, readAfter(Map.of()));
    try (LogRestore restore = new LogRestore(files, policy, random)) {
      backup.writeTo(restore::write);
    }
    for (SimulatedNode node : nodes) {
      node.cutPower();
      node.replaceDisk(node == nodes.getFirst() ? restored : new SimulatedFolder(random));
    }
  }

  /** Like a real source, it ends a run before damage, and prefers a log without that damage. */
  private Page readAfter(Map<Long, Long> numbers) throws IOException {
    List<Run> runs = new ArrayList<>();
    for (SimulatedNode node : nodes) {
      for (LocalLog log : node.log().local().all()) {
        long from = Math.max(log.oldest(), numbers.getOrDefault(log.sequence(), 0L) + 1);
        List<JournalEntry> intact =
            log.page(from, 1_000).stream().takeWhile(entry -> !LocalLog.isLost(entry)).toList();
        runs.add(new Run(log.sequence(), from, log.latest(), intact));
      }
    }
    return new Page(runs, true);
  }

  private void addNode(String zone) {
    new SimulatedNode(nodesStarted++, zone, nodes, time, policy, random);
  }

  private void remove(SimulatedNode node) {
    node.cutPower();
    nodes.remove(node);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  // ------------------------------------------------------------------------------ invariants

  /** Checks that numbers keep their entries, in order and without repetition; returns the ids. */
  private List<Long> check(LocalLog log) throws IOException {
    List<Long> found = new ArrayList<>();
    for (long number = log.oldest(); number <= log.latest(); ) {
      for (JournalEntry entry : log.page(number)) {
        Position position = new Position(log.sequence(), number++);
        if (!LocalLog.isLost(entry)) {
          assertThat(ids.computeIfAbsent(position, _ -> entry.id()))
              .as("the entry at %s", position)
              .isEqualTo(entry.id());
          found.add(entry.id());
        }
      }
    }
    assertThat(found).isSorted().doesNotHaveDuplicates();
    return found;
  }

  private void checkSurvivesPowerCut(long id, Map<SimulatedNode, SimulatedFolder> disks) {
    List<SimulatedNode> holders =
        disks.keySet().stream().filter(node -> contains(disks.get(node), id)).toList();
    assertThat(keepsPromise(holders))
        .as("message %d is confirmed on %d disks in %d zones", id, holders.size(), zonesOf(holders))
        .isTrue();
  }

  private boolean keepsPromise(List<SimulatedNode> holders) {
    return (!policy.isStrict() || holders.size() >= policy.copies())
        && (policy.zones() != ZoneRule.STRICT || zonesOf(holders) > 1);
  }

  private boolean contains(SimulatedFolder disk, long id) {
    ReplicatedLog.Setup setup = PlainEntries.setup(disk, policy);
    try (LocalLogs logs = new LocalLogs(setup, time.schedulerOf(_ -> {}), new PlainEntries())) {
      return PlainEntries.contains(logs, id);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
