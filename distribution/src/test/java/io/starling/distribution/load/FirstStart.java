package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.ConnectionException;
import io.starling.simulator.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** The scenarios of {@link FirstStartTest}. */
public final class FirstStart implements Callable<Void> {
  private final Path folder;
  private final String scenario;
  private Fleet fleet;

  /** Creates a run that keeps the nodes' data directories in a folder. */
  public FirstStart(Path folder, String scenario) {
    this.folder = folder;
    this.scenario = scenario;
  }

  @Override
  public Void call() throws Exception {
    fleet = new Fleet(folder, 0, new Random());
    switch (scenario) {
      case "wiped" -> emptyNodesWaitForTheirData(false);
      case "reinstalled" -> emptyNodesWaitForTheirData(true);
      case "interrupted" -> interrupted();
      case "together" -> together();
      case "founder" -> founder();
      case "edited" -> edited();
      case "override" -> override();
      case "count" -> count();
      default -> throw new IllegalArgumentException(scenario);
    }
    return null;
  }

  /** The third node lists only the second, which is empty too. */
  private void emptyNodesWaitForTheirData(boolean hasRunAlone) throws Exception {
    Host first = fleet.add();
    fleet.awaitReady(first);
    StoredItems items = new StoredItems(fleet.cluster, EnumSet.of(ItemKind.STORE));
    items.writeAt(first);
    fleet.kill(first);

    Host empty = Host.member(folder, 1, 0, 1);
    if (hasRunAlone) {
      empty.startAlone("realms=[]");
      empty.stop();
    }
    fleet.start(empty.configure());
    fleet.start(Host.member(folder, 2, 1));
    assertThatAllWaitFor("127.0.0.1:2000");
    assertThatThrownBy(() -> new Visit(fleet.cluster, empty).close())
        .hasCauseInstanceOf(ConnectionException.class);

    fleet.start(first);
    awaitAll();
    assertThat(items.missing(empty)).isEmpty();
  }

  /** One node keeps its disk, one loses it, and the last one comes after the retries slow down. */
  private void interrupted() throws Exception {
    Host kept = startOfThree(0);
    Host lost = startOfThree(1);
    assertThatAllWaitFor("127.0.0.1:2002");
    fleet.kill(kept);
    fleet.kill(lost).wipe();
    fleet.start(kept);
    fleet.start(lost);
    Thread.sleep(Duration.ofMinutes(2));
    assertThatAllWaitFor("127.0.0.1:2002");

    startOfThree(2);
    Thread.sleep(Duration.ofSeconds(5));

    assertThat(fleet.hosts).allMatch(fleet.cluster::isReady);
    StoredItems items = new StoredItems(fleet.cluster, EnumSet.of(ItemKind.STORE));
    items.writeAt(kept);
    assertThat(items.missing(lost)).isEmpty();
  }

  private void together() throws Exception {
    assertThatAllServeSoon(ofThree(0), ofThree(1), ofThree(2));

    StoredItems items = new StoredItems(fleet.cluster, EnumSet.of(ItemKind.STORE));
    items.writeAt(fleet.hosts.getFirst());
    assertThat(items.missing(fleet.hosts.getLast())).isEmpty();
  }

  /** With a durable history, the first node is ready only after the others have started. */
  private void founder() throws Exception {
    String shop = "{uri: shop, event_history: [{uri: com.orders, durable: true}]}";
    Duration begin = Simulation.current().elapsed();

    startTogether(
        ofThree(0).withRealm(shop).configure("node.bootstrap=true"),
        ofThree(1).withRealm(shop).configure("node.bootstrap=false"),
        ofThree(2).withRealm(shop).configure("node.bootstrap=false"));

    awaitAll();
    assertThat(Simulation.current().elapsed().minus(begin)).isLessThan(Duration.ofSeconds(8));
  }

  /** One node grows to three, and the two new ones link to each other first. */
  private void edited() throws Exception {
    String before = "{uri: shop, description: before}";
    String after = "{uri: shop, description: after}";
    Host first = fleet.start(ofThree(0).withRealm(before).configure("node.bootstrap=true"));
    fleet.awaitReady(first);
    fleet.kill(first);

    assertThatAllServeSoon(
        ofThree(1).withRealm(after), ofThree(2).withRealm(after), first.withRealm(after));

    Map<?, ?> shop = (Map<?, ?>) fleet.call(first, "realm.get", "shop");
    assertThat(shop.get("description")).isEqualTo("after");
  }

  private void assertThatAllServeSoon(Host... hosts) throws InterruptedException {
    Duration begin = Simulation.current().elapsed();
    startTogether(hosts);
    assertThat(hosts).noneMatch(host -> host.node().isWaiting());
    assertThat(Simulation.current().elapsed().minus(begin)).isLessThan(Duration.ofSeconds(5));
    awaitAll();
  }

  private void startTogether(Host... hosts) throws InterruptedException {
    List<CompletableFuture<?>> starts = new ArrayList<>();
    for (Host host : hosts) {
      starts.add(CompletableFuture.runAsync(() -> fleet.start(host), Thread::startVirtualThread));
      Thread.sleep(Duration.ofSeconds(1));
    }
    starts.forEach(CompletableFuture::join);
  }

  private void override() throws Exception {
    Host first = startOfThree(0);
    Host second = startOfThree(1);
    assertThatAllWaitFor("node.bootstrap=true");
    fleet.kill(first);
    fleet.kill(second);

    fleet.awaitReady(fleet.start(first.configure("node.bootstrap=true")));
    fleet.awaitReady(fleet.start(second));
    fleet.kill(first);
    fleet.kill(second);
    fleet.awaitReady(fleet.start(first.configure()));
  }

  /** As with one DNS name, each node finds only the nodes that are running. */
  private void count() throws Exception {
    fleet.start(Host.member(folder, 0, 0).with("bootstrap-nodes: 3"));
    fleet.start(Host.member(folder, 1, 0, 1).with("bootstrap-nodes: 3"));
    assertThatAllWaitFor("1 more of 3 nodes");

    fleet.start(Host.member(folder, 2, 0, 1, 2).with("bootstrap-nodes: 3"));
    awaitAll();
    fleet.awaitReady(fleet.start(Host.member(folder, 3, 0, 3).with("bootstrap-nodes: 9")));
  }

  private Host startOfThree(int number) throws IOException {
    return fleet.start(ofThree(number));
  }

  private Host ofThree(int number) throws IOException {
    return Host.member(folder, number, 0, 1, 2);
  }

  private void assertThatAllWaitFor(String text) throws InterruptedException {
    Thread.sleep(Duration.ofSeconds(20));
    assertThat(fleet.hosts).noneMatch(fleet.cluster::isReady);
    assertThat(fleet.alarms())
        .filteredOn(alarm -> alarm.startsWith("cluster_not_joined"))
        .hasSameSizeAs(fleet.hosts)
        .allMatch(alarm -> alarm.contains(text));
  }

  private void awaitAll() throws InterruptedException {
    for (Host host : List.copyOf(fleet.hosts)) {
      fleet.awaitReady(host);
    }
  }
}
