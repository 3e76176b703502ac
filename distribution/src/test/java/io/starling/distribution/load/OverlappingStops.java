package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.PROCEDURE;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.CallRequest;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.simulator.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/**
 * The scenarios of {@link ReplacementTest} whose automation does not wait for a node's exit. It
 * starts an empty node during the drain, and stops the next node as soon as the new one is ready.
 */
public final class OverlappingStops implements Callable<Void> {

  private static final List<String> PACED =
      List.of("limits.drain-rate=1", "limits.drain-timeout=60s");
  private static final int CROWD_MIN = 4;
  private static final int CROWD_MAX = 10;
  private static final int PAUSE_MILLIS_MAX = 1500;
  private static final Set<ItemKind> KINDS =
      EnumSet.of(ItemKind.HISTORY, ItemKind.MQTT, ItemKind.TASK, ItemKind.RETAINED);

  private enum Way {
    PACED,
    HAND_OVER,
    LEAVE
  }

  private final Path folder;
  private final Way way;
  private final List<Future<?>> waitingClients = new ArrayList<>();
  private Random random;
  private Fleet fleet;
  private StoredItems items;
  private int numbers;

  /** Creates a run that keeps the nodes' data directories in a folder. */
  public OverlappingStops(Path folder, String way) {
    this.folder = folder;
    this.way = Way.valueOf(way);
  }

  @Override
  public Void call() throws Exception {
    random = new Random(); // The simulation seeds it.
    fleet = new Fleet(folder, 0, random);
    for (int nodes = random.nextInt(2, 4); nodes > 0; nodes--) {
      addNode();
    }
    items =
        new StoredItems(
            fleet.cluster, EnumSet.complementOf(EnumSet.of(ItemKind.VALUE, ItemKind.SESSION)));
    List<Host> old = List.copyOf(fleet.hosts);
    for (Host host : old) {
      items.writeAt(host);
    }

    for (Host host : old) {
      stopWithWaitingClients(host);
      Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
      addNode();
    }

    fleet.await("the old nodes have exited", () -> old.stream().noneMatch(Host::isUp));
    for (Future<?> client : waitingClients) {
      client.get();
    }
    assertThat(items.missing(fleet.hosts.getLast())).isEmpty();
    fleet.awaitNoAlarm("(data_|durable_data_lost).*");
    return null;
  }

  private void addNode() throws Exception {
    int joined = fleet.hosts.isEmpty() ? 0 : fleet.hosts.getFirst().number();
    Host host = Host.member(folder, numbers++, joined).withLimits(PACED);
    fleet.awaitReady(
        fleet.start(way == Way.HAND_OVER ? host.with("hand-over-on-stop: 10m") : host));
  }

  private void stopWithWaitingClients(Host host) {
    List<WampClient> crowd =
        Stream.generate(
                () -> fleet.cluster.join(host, REALM, Application.USER, new SessionListener() {}))
            .limit(random.nextInt(CROWD_MIN, CROWD_MAX))
            .toList();
    Visit busy = new Visit(fleet.cluster, host);
    busy.app.register(PROCEDURE + host.number(), _ -> new CompletableFuture<>().join()).join();
    var _ = busy.app.call(PROCEDURE + host.number());
    FutureTask<?> client = new FutureTask<>(() -> writeWhileOthersWait(busy, crowd));
    waitingClients.add(client);
    Thread.startVirtualThread(client);

    Simulation.current().log(way + " " + host);
    fleet.hosts.remove(host);
    if (way == Way.LEAVE) {
      fleet.cluster.call(
          fleet.hosts.getFirst(),
          CallRequest.to("starling.cluster.leave").withKwargs(Map.of("node", host.toString())));
    }
    host.terminate();
  }

  /** The client has an open call, so it waits longer than the crowd. No write may be refused. */
  private Void writeWhileOthersWait(Visit busy, List<WampClient> crowd) throws Exception {
    try (busy) {
      while (crowd.stream().anyMatch(it -> it.state().isConnected())) {
        items.writeAt(busy, KINDS);
        Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
      }
    }
    return null;
  }
}
