package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.data.ClusterContact;
import io.starling.mqtt.TestSettings;
import io.starling.mqtt.persistent.replica.Placement;
import io.starling.security.directory.NameHistory;
import io.starling.store.disk.SimulatedDisk;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Session stores in virtual time, with a network, failure detection and disks that fail. */
final class SimulatedCluster {

  private static final int DETECTION_MILLIS = 5000;
  private static final int SEGMENT_BYTES = 2 << 10;

  private record Event(long millis, long order, Runnable action) {}

  private final Random random;
  private final Queue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::millis).thenComparingLong(Event::order));
  private final List<Node> nodes = new ArrayList<>();
  private final SessionSettings settings;
  private final Map<Loss, Long> losses = new EnumMap<>(Loss.class);
  private boolean hasLostMember;
  private long traffic;
  private long trafficBytes;
  private long now;
  private long order;
  private long routerSessions;
  private Set<Node> minority = Set.of();

  SimulatedCluster(Random random, int size, int minReplicas) {
    this(random, size, Map.of("minReplicas", minReplicas));
  }

  SimulatedCluster(Random random, int size, Map<String, Object> changedSettings) {
    this.random = random;
    this.settings = TestSettings.sessions(changedSettings);
    IntStream.range(0, size).forEach(i -> nodes.add(new Node(Character.toString('a' + i))));
    nodes.forEach(Node::start);
  }

  /** Returns the number of messages that nodes have sent to each other. */
  long traffic() {
    return traffic;
  }

  /** Returns the size of the messages that nodes have sent to each other. */
  long trafficBytes() {
    return trafficBytes;
  }

  /** Returns the losses that all processes so far have counted. */
  Map<Loss, Long> losses() {
    return losses;
  }

  List<Node> nodes() {
    return nodes;
  }

  Node anyNode() {
    return nodes.get(random.nextInt(nodes.size()));
  }

  long nextRouterSession() {
    return ++routerSessions;
  }

  long now() {
    return now;
  }

  void after(long millis, Runnable action) {
    events.add(new Event(now + millis, order++, action));
  }

  void run(long millis) {
    long end = now + millis;
    while (!events.isEmpty() && events.element().millis() <= end) {
      Event next = events.remove();
      now = next.millis();
      next.action().run();
    }
    now = end;
  }

  /** Runs until all nodes know each other, and claims go to their stewards. */
  void runUntilStable() {
    run(170_000);
    assertThat(nodes)
        .allMatch(node -> node.store().connections().router().agreement().isUnanimous());
  }

  /** Cuts a node off from the others, or heals the partition with null. */
  void isolate(@Nullable Node node) {
    partition(node == null ? Set.of() : Set.of(node));
  }

  /** Cuts some nodes off from the others, or heals the partition with none. */
  void partition(Set<Node> side) {
    minority = side;
    nodes.forEach(Node::breakLinks);
    detect();
  }

  /** Removes a node from the cluster for good, with its disk. */
  void remove(Node node) {
    node.wipe();
    nodes.remove(node);
  }

  /** From now on, the cluster misses a member, such as the old identity of a replaced disk. */
  void loseMember() {
    hasLostMember = true;
  }

  /** Starts a new member with an empty disk. */
  Node add(String name) {
    Node node = new Node(name);
    nodes.add(node);
    node.start();
    return node;
  }

  /** Lets each node notice, after a while, which nodes it reaches. */
  private void detect() {
    for (Node node : nodes) {
      for (Node other : nodes) {
        boolean isUp = node.reaches(other);
        if (!node.equals(other)) {
          after(
              isUp ? random.nextInt(300) : random.nextInt(DETECTION_MILLIS / 2, DETECTION_MILLIS),
              () -> node.notice(other, isUp));
        }
      }
    }
  }

  /** An ordered channel with random delays. */
  final class Pipe {
    private long lastMillis;
    private boolean isBroken;
    private @Nullable List<Runnable> held;

    void send(Runnable arrival) {
      if (held != null) {
        held.add(arrival);
        return;
      }
      int delay = random.nextInt(50) == 0 ? random.nextInt(200) : random.nextInt(4);
      lastMillis = Math.max(lastMillis, now + delay);
      after(
          lastMillis - now,
          () -> {
            if (!isBroken) {
              arrival.run();
            }
          });
    }

    /** Delays everything that is sent from now on, until {@link #release}. */
    void hold() {
      held = new ArrayList<>();
    }

    boolean isHeld() {
      return held != null;
    }

    void release() {
      List<Runnable> delayed = Objects.requireNonNull(held);
      held = null;
      delayed.forEach(this::send);
    }

    /** Delivers the first held message, and keeps holding the others. */
    void releaseFirst() {
      Objects.requireNonNull(held).removeFirst().run();
    }

    void destroy() {
      isBroken = true;
    }
  }

  /** A machine, which runs one process after another. */
  final class Node {
    private final String name;
    private final Map<Node, Pipe> links = new HashMap<>();
    private final Map<String, NameHistory> users = new HashMap<>();
    private SimulatedDisk disk = new SimulatedDisk(random);
    private @Nullable Process process;
    private boolean isFrozen;
    private boolean isFenced;
    private boolean hasAllChanges = true;
    private @Nullable SimulatedDisk earlyDisk;
    private ClusterContact contact = ClusterContact.SETTLED;

    Node(String name) {
      this.name = name;
    }

    @Nullable Process process() {
      return process;
    }

    SessionStore store() {
      return Objects.requireNonNull(process).store;
    }

    SimulatedDisk disk() {
      return disk;
    }

    SimulatedDisk earlyDisk() {
      if (earlyDisk == null) {
        earlyDisk = new SimulatedDisk(random);
      }
      return earlyDisk;
    }

    /** Sets what the node's store records about a user. */
    void learn(String user, NameHistory history, boolean hasAll) {
      users.put(user, history);
      hasAllChanges = hasAll;
      Objects.requireNonNull(process).execute(store -> store.deletedOwners().userDeleted(user));
    }

    void setFenced(boolean fenced) {
      isFenced = fenced;
    }

    void setContact(ClusterContact next) {
      contact = next;
    }

    Pipe linkTo(Node other) {
      return links.computeIfAbsent(other, _ -> new Pipe());
    }

    private boolean reaches(Node other) {
      return other.process != null && !other.isFrozen && isOnSideOf(other);
    }

    private boolean isOnSideOf(Node other) {
      return minority.contains(this) == minority.contains(other);
    }

    private void notice(Node other, boolean isUp) {
      Process running = process;
      if (running == null || reaches(other) != isUp) {
        return;
      }
      if (isUp ? running.live.add(other.name) : running.live.remove(other.name)) {
        Set<String> names = Set.copyOf(running.live);
        running.execute(store -> store.setNodes(names));
        if (!isUp) {
          breakLink(other);
          other.breakLink(this);
          if (other.isFrozen && other.process != null) {
            other.process.live.remove(name);
            Set<String> left = Set.copyOf(other.process.live);
            other.process.execute(store -> store.setNodes(left));
          }
        }
      }
    }

    private void breakLink(Node to) {
      Pipe pipe = links.remove(to);
      if (pipe != null) {
        pipe.destroy();
      }
    }

    /** Loses what this node has sent and has not arrived. */
    void breakLinks() {
      nodes.forEach(this::breakLink);
    }

    void start() {
      disk = disk.restart();
      earlyDisk = earlyDisk == null ? null : earlyDisk.restart();
      process = new Process(this);
      isFrozen = false;
      process.start();
      detect();
    }

    /** Cuts the power now. */
    void kill() {
      process = null;
      breakLinks();
      detect();
    }

    /** Cuts the power in the middle of one of the next writes. */
    void killWhileWriting() {
      disk.losePowerAfter(1 + random.nextInt(6));
    }

    void wipe() {
      kill();
      disk = new SimulatedDisk(random);
    }

    @Override
    public String toString() {
      return name;
    }

    /** Stops or continues the process, without the other nodes' failure detection noticing. */
    void stall(boolean stalled) {
      isFrozen = stalled;
    }

    void freeze(boolean frozen) {
      isFrozen = frozen;
      detect();
    }
  }

  /** One start of a node. */
  final class Process extends SimulatedHost {
    private final Node node;
    private final long origin;
    private final long skewMillis = random.nextInt(-2000, 2000);
    private final Set<String> live = new TreeSet<>();
    private final Queue<Consumer<SessionStore>> commands = new ArrayDeque<>();
    private final SessionStore store;
    private boolean isScheduled;

    private Process(Node node) {
      super(node.disk, () -> now);
      this.node = node;
      this.origin = Placement.newOrigin(node.name, random);
      this.store = new SessionStore(settings, this, 16 << 10);
    }

    SessionStore store() {
      return store;
    }

    boolean isRunning() {
      return equals(node.process);
    }

    private void start() {
      try {
        store.load();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
      store.start(Set.of());
      tick();
    }

    private void tick() {
      if (isRunning()) {
        schedule();
        after(SessionStore.TICK_MILLIS, this::tick);
      }
    }

    @Override
    public void later(Runnable task) {
      execute(_ -> task.run());
    }

    void execute(Consumer<SessionStore> command) {
      commands.add(command);
      schedule();
    }

    private void schedule() {
      if (!isScheduled) {
        isScheduled = true;
        after(random.nextInt(3), this::turn);
      }
    }

    private void turn() {
      isScheduled = false;
      if (!isRunning() || node.isFrozen) {
        return;
      }
      try {
        store.beginTurn();
        while (!commands.isEmpty()) {
          commands.remove().accept(store);
        }
        if (store.endTurn()) {
          schedule();
        }
      } catch (SimulatedDisk.PowerLost _) {
        node.kill();
      }
    }

    @Override
    public String nodeName() {
      return node.name;
    }

    @Override
    public long origin() {
      return origin;
    }

    @Override
    public long latestMillis() {
      return super.latestMillis() + skewMillis;
    }

    @Override
    public boolean isFenced() {
      return node.isFenced;
    }

    @Override
    public NameHistory historyOf(String realm, String user) {
      return node.users.getOrDefault(user, NameHistory.NONE);
    }

    @Override
    public boolean hasAllChanges() {
      return node.hasAllChanges;
    }

    @Override
    public ClusterContact clusterContact() {
      return node.contact;
    }

    @Override
    public boolean hasEarlyJournal() {
      return node.earlyDisk != null;
    }

    @Override
    public Journal openEarlyJournal() throws IOException {
      return open(node.earlyDisk());
    }

    @Override
    public Journal openJournal() throws IOException {
      return open(disk());
    }

    private Journal open(SimulatedDisk disk) throws IOException {
      return Journal.open(
          disk,
          new JournalSettings(
              SEGMENT_BYTES,
              0,
              Long.MAX_VALUE,
              Duration.ofDays(10_000),
              true,
              new UUID(0, origin)));
    }

    @Override
    public void lost(@Nullable String realm, @Nullable String queue, Loss cause, long messages) {
      if (messages > 0) {
        losses.merge(cause, messages, Long::sum);
      }
    }

    @Override
    public boolean isClusterComplete() {
      return !hasLostMember
          && nodes.stream().allMatch(each -> each.equals(node) || live.contains(each.name));
    }

    @Override
    public void send(String name, byte[] message) {
      Node to = nodes.stream().filter(each -> each.name.equals(name)).findAny().orElse(null);
      if (to == null) {
        return;
      }
      Process receiver = to.process;
      if (receiver != null && node.isOnSideOf(to)) {
        traffic++;
        trafficBytes += message.length;
        node.linkTo(to).send(() -> receiver.execute(other -> other.received(node.name, message)));
      }
    }
  }
}
