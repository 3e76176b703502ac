package io.starling.distribution.load;

import io.starling.client.CallRequest;
import io.starling.simulator.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** The machines of a cluster, as an automation sees them: processes, disks and readiness. */
final class Fleet {

  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration PATIENCE = Duration.ofMinutes(7);

  final List<Host> hosts = new ArrayList<>();
  final Cluster cluster;

  private final Path folder;
  private int numbers;

  /** Starts a cluster from nothing, one node after another. */
  Fleet(Path folder, int nodes, RandomGenerator random) throws Exception {
    this.folder = folder;
    this.cluster = new Cluster(hosts, random);
    for (int i = 0; i < nodes; i++) {
      awaitReady(add());
    }
  }

  /** Starts a node with a new name and an empty disk. */
  Host add() throws IOException {
    return startEmpty(numbers++);
  }

  /** Starts a node with an empty disk. It joins the oldest host, or itself if there is none. */
  Host startEmpty(int number) throws IOException {
    return start(Host.member(folder, number, hosts.isEmpty() ? number : hosts.getFirst().number()));
  }

  Host start(Host host) {
    Simulation.current().log("start " + host);
    host.start();
    hosts.add(host);
    return host;
  }

  Host kill(Host host) {
    Simulation.current().log("kill " + host);
    hosts.remove(host);
    host.kill();
    return host;
  }

  void awaitReady(Host host) throws InterruptedException {
    await(host + " is ready", () -> cluster.isReady(host));
  }

  void awaitSafeToStop(Host host) throws InterruptedException {
    await(
        host + " is safe to stop",
        () ->
            ((List<?>) ((Map<?, ?>) call(host, "data.status")).get("nodes"))
                .stream()
                    .map(node -> (Map<?, ?>) node)
                    .anyMatch(
                        node ->
                            node.get("self").equals(true)
                                && node.get("safe_to_stop").equals(true)));
  }

  /** Returns each alarm as its name, subject and text. */
  List<String> alarms() {
    return ((List<?>) call(hosts.getFirst(), "alarm.list"))
        .stream()
            .map(it -> (Map<?, ?>) it)
            .map(it -> it.get("name") + " " + it.get("subject") + ": " + it.get("text"))
            .toList();
  }

  boolean hasAlarm(String regex) {
    return alarms().stream().anyMatch(alarm -> alarm.matches(regex));
  }

  void awaitAlarm(String regex) throws InterruptedException {
    await("the alarm " + regex, () -> hasAlarm(regex));
  }

  void awaitNoAlarm(String regex) throws InterruptedException {
    await("no alarm " + regex, () -> !hasAlarm(regex));
  }

  Object call(Host host, String procedure, Object... args) {
    return cluster.call(host, CallRequest.to("starling." + procedure).withArgs(args)).value();
  }

  void await(String what, BooleanSupplier condition) throws InterruptedException {
    Duration deadline = Simulation.current().elapsed().plus(PATIENCE);
    for (Duration pause = POLL; !condition.getAsBoolean(); pause = pause.plus(pause.dividedBy(8))) {
      if (Simulation.current().elapsed().compareTo(deadline) > 0) {
        throw new AssertionError("waited in vain for: " + what + "; alarms: " + alarms());
      }
      Thread.sleep(pause);
    }
    Simulation.current().log(what);
  }
}
