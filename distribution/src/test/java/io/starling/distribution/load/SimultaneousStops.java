package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.simulator.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** The scenarios of {@link ReplacementTest} in which several nodes hand their data over at once. */
public final class SimultaneousStops implements Callable<Void> {

  private static final Duration TIME_PER_NODE = Duration.ofSeconds(5);
  private static final int NODES_MAX = 5;

  private enum Way {
    ALL_BUT_ONE_STOP,
    ALL_STOP,
    ALL_BUT_ONE_LEAVE
  }

  private final Path folder;
  private final Way way;
  private Fleet fleet;

  /** Creates a run that keeps the nodes' data directories in a folder. */
  public SimultaneousStops(Path folder, String way) {
    this.folder = folder;
    this.way = Way.valueOf(way);
  }

  @Override
  public Void call() throws Exception {
    Random random = new Random(); // The simulation seeds it.
    fleet = new Fleet(folder, 0, random);
    int nodes = random.nextInt(3, NODES_MAX + 1);
    for (int i = 0; i < nodes; i++) {
      fleet.awaitReady(fleet.start(Host.member(folder, i, 0).with("hand-over-on-stop: 10m")));
    }
    StoredItems items =
        new StoredItems(
            fleet.cluster, EnumSet.complementOf(EnumSet.of(ItemKind.VALUE, ItemKind.SESSION)));
    List<Host> all = List.copyOf(fleet.hosts);
    for (Host host : all) {
      items.writeAt(host);
    }

    switch (way) {
      case ALL_BUT_ONE_STOP -> {
        stop(all.subList(1, nodes));
        forget(all.subList(1, nodes));
      }
      case ALL_STOP -> {
        stop(all);
        all.forEach(fleet::start);
        for (Host host : all) {
          fleet.awaitReady(host);
        }
      }
      case ALL_BUT_ONE_LEAVE -> leave(all.subList(1, nodes));
    }

    assertThat(items.missing(all.getFirst())).isEmpty();
    fleet.awaitNoAlarm("(data_unreachable|durable_data_lost).*");
    return null;
  }

  private void stop(List<Host> hosts) throws InterruptedException {
    Duration deadline =
        Simulation.current().elapsed().plus(TIME_PER_NODE.multipliedBy(hosts.size()));
    fleet.hosts.removeAll(hosts);
    hosts.forEach(Host::terminate);
    while (hosts.stream().anyMatch(Host::isUp)
        && Simulation.current().elapsed().compareTo(deadline) < 0) {
      Thread.sleep(100);
    }
    assertThat(hosts).as("the stopping nodes").noneMatch(Host::isUp);
  }

  /** Until then, the lone node refuses persistent MQTT sessions. No removal may need force. */
  private void forget(List<Host> stopped) throws InterruptedException {
    Host survivor = fleet.hosts.getFirst();
    fleet.await(
        "the stopped nodes are down",
        () ->
            ((List<?>) fleet.call(survivor, "cluster.members"))
                    .stream().filter(it -> ((Map<?, ?>) it).get("state").equals("down")).count()
                == stopped.size());
    stopped.forEach(host -> fleet.call(survivor, "cluster.forget", host.toString()));
  }

  /** The nodes can refuse each other's data. A refused command succeeds when it is repeated. */
  private void leave(List<Host> hosts) {
    List<CompletableFuture<Void>> commands =
        hosts.stream()
            .map(it -> CompletableFuture.runAsync(() -> leave(it), Thread::startVirtualThread))
            .toList();
    List<Throwable> refusals =
        commands.stream().map(it -> it.handle((_, refusal) -> refusal).join()).toList();
    for (int i = 0; i < hosts.size(); i++) {
      if (refusals.get(i) != null) {
        assertThat(refusals.get(i)).hasMessageContaining("The node stays in the cluster");
        leave(hosts.get(i));
      }
    }
  }

  private void leave(Host host) {
    fleet.cluster.call(
        fleet.hosts.getFirst(),
        CallRequest.to("starling.cluster.leave").withKwargs(Map.of("node", host.toString())));
    fleet.kill(host);
  }
}
