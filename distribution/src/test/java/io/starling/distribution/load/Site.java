package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.WampException;
import io.starling.node.NodeInternals;
import io.starling.simulator.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster with its faults and its clients, on which {@link Action}s are taken. Temporary faults
 * overlap freely. An action that destroys a disk first {@linkplain #settle settles} the cluster, so
 * no sequence of actions destroys all replicas of an item.
 */
final class Site {
  static final int MACHINES = 6;

  private static final int[] ALL_MACHINES = IntStream.range(0, MACHINES).toArray();
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Pattern FORGET_ADVICE =
      Pattern.compile("when all other nodes are up, run: starling cluster forget (\\S{36})");

  /** A backup that the cluster has called whole, and what it must therefore contain. */
  record WholeBackup(Path file, StoredItems.Promises promises) {}

  /** The members that the operator wants to have, including those that are down. */
  final List<Host> hosts = new ArrayList<>();

  final Set<Host> withSnapshot = new HashSet<>();
  final Cluster cluster;
  final StoredItems items;
  final Readers readers;
  final Path folder;
  WholeBackup backup;

  /** Whether two nodes may have worked without knowing of each other since the last settling. */
  boolean isSplit;

  /** Whether an item may have a single replica that the other nodes cannot know of. */
  boolean isFragile;

  private final Set<Host> withFullDisk = new HashSet<>();
  private final List<String> advisedRemovals = new ArrayList<>();
  private final List<String> limits;
  private boolean isCut;
  private int machinesUsed;

  Site(Path folder, int nodes, Set<ItemKind> kinds, List<String> limits, RandomGenerator random)
      throws Exception {
    this.limits = limits;
    this.folder = folder;
    this.cluster = new Cluster(hosts, random);
    for (int i = 0; i < nodes; i++) {
      hosts.add(newMachine());
      // All nodes list the machines that the site may grow to.
      hosts.getLast().configure("node.bootstrap=true").start();
      hosts.getLast().configure();
    }
    settle();
    this.items = new StoredItems(cluster, kinds);
    this.readers = new Readers(cluster, items, random);
    for (Host host : hosts) {
      readers.addWorker(host);
    }
  }

  boolean hasUnusedMachine() {
    return machinesUsed < MACHINES;
  }

  Host newMachine() throws IOException {
    return Host.member(folder, machinesUsed++, ALL_MACHINES).withLimits(limits);
  }

  /** Returns an empty machine that has the cluster's settings, and must not become a member. */
  Host spare() throws IOException {
    return Host.member(folder, MACHINES, ALL_MACHINES);
  }

  void add(Host host) throws InterruptedException {
    hosts.add(host);
    start(host);
    readers.addWorker(host);
  }

  void remove(Host host) {
    host.kill();
    hosts.remove(host);
    readers.removeWorker(host);
  }

  /** Starts or thaws a node, and frees its disk. */
  void start(Host host) {
    isSplit |= !host.isRunning() && running().size() < hosts.size() - 1;
    host.start();
    host.thaw();
    host.process().setDiskFull(false);
    withFullDisk.remove(host);
  }

  List<Host> running() {
    return hosts.stream().filter(Host::isRunning).toList();
  }

  void fillDisk(Host host) {
    host.process().setDiskFull(true);
    withFullDisk.add(host);
  }

  void cut(Host one, Host other) {
    Simulation.current().cutNetwork(one.toString(), other.toString());
    isCut = true;
    isSplit = true;
  }

  void healNetwork() {
    Simulation.current().healNetwork();
    isCut = false;
  }

  /** Notes that a node is about to accept changes, possibly without a second node. */
  void beforeChange() {
    isFragile |= isCut || isSplit || !withFullDisk.isEmpty() || running().size() < 2;
  }

  /** Ends all faults, and waits until the cluster reports that any one node can be lost. */
  void settle() throws InterruptedException {
    healNetwork();
    for (Host host : hosts) {
      host.skewClock(Duration.ZERO);
      start(host);
    }
    await(() -> hosts.stream().flatMap(this::risks).toList());
    excuseSplit();
    isSplit = false;
    isFragile = false;
  }

  /** Removes the members that the warnings of earlier commands have named. */
  void followAdvice() throws InterruptedException {
    Host at = running().getFirst();
    await(
        () ->
            rows(call(at, "cluster.members"))
                .map(it -> (String) it.get("id"))
                .filter(
                    id ->
                        advisedRemovals.contains(id) && tryCall(at, "cluster.forget", id).isEmpty())
                .map(id -> id + " cannot be removed")
                .toList());
  }

  /** Both sides of a split run tasks, so one side can run a task that the other has canceled. */
  void excuseSplit() {
    if (isSplit) {
      items.releaseDeleted(ItemKind.TASK);
    }
  }

  private Stream<String> risks(Host host) {
    if (!cluster.isReady(host)) {
      return Stream.of(host + " is not ready");
    }
    if (NodeInternals.isFenced(host.node())) {
      return Stream.of(host + " has not recovered from a pause");
    }
    if (rows(call(host, "cluster.members")).filter(it -> it.get("state").equals("up")).count()
        != hosts.size()) {
      return Stream.of(host + " does not see exactly the running members");
    }
    return rows(((Map<?, ?>) call(host, "data.status")).get("nodes"))
        .filter(node -> node.get("self").equals(true) && node.get("safe_to_stop").equals(false))
        .map(node -> host + " is not safe to stop: " + node.get("risks"));
  }

  /** Returns each alarm of the cluster as its name, subject and text. */
  List<String> alarms() {
    return rows(call(running().getFirst(), "alarm.list"))
        .map(it -> it.get("name") + " " + it.get("subject") + ": " + it.get("text"))
        .toList();
  }

  /** Returns the ids of the members with a host's name, as another host lists them. */
  List<String> idsOf(Host named, Host at) {
    return rows(call(at, "cluster.members"))
        .filter(it -> it.get("name").equals(named.toString()))
        .map(it -> (String) it.get("id"))
        .toList();
  }

  Object call(Host host, String procedure, Object... args) {
    return cluster.call(host, CallRequest.to("starling." + procedure).withArgs(args)).value();
  }

  /** Calls a procedure that the node may refuse. */
  Optional<Map<?, ?>> tryCall(Host host, String procedure, Object... args) {
    try {
      CallResult result =
          cluster.call(host, CallRequest.to("starling." + procedure).withArgs(args));
      FORGET_ADVICE
          .matcher(String.valueOf(result.kwargs().get("warnings")))
          .results()
          .forEach(it -> advisedRemovals.add(it.group(1)));
      return Optional.of((Map<?, ?>) result.value());
    } catch (CompletionException failed) {
      assertThat(failed).hasCauseInstanceOf(WampException.class);
      Simulation.current().log(procedure + " refused: " + failed.getMessage());
      return Optional.empty();
    }
  }

  /** Waits until no problem is left. */
  void await(Supplier<List<String>> problems) throws InterruptedException {
    Duration deadline = Simulation.current().elapsed().plus(PATIENCE);
    for (long millis = 500; !problems.get().isEmpty(); millis += millis / 4) {
      if (Simulation.current().elapsed().compareTo(deadline) > 0) {
        throw new AssertionError("the cluster does not come to rest: " + problems.get());
      }
      Thread.sleep(millis);
    }
  }

  private static Stream<Map<?, ?>> rows(Object list) {
    return ((List<?>) list).stream().map(row -> (Map<?, ?>) row);
  }
}
