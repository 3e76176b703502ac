package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallResult;
import io.starling.client.WampClient;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.QuickTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Packaged nodes that form a cluster on this machine, as the manual says. */
@FullTier
class ClusterIT {
  private static final Duration PATIENCE = Duration.ofSeconds(120);

  @TempDir private Path directory;
  private final Deque<PackagedCommand> started = new ArrayDeque<>();
  private final Map<String, PackagedCommand> nodes = new HashMap<>();

  @AfterEach
  void killWhatIsLeft() {
    started.forEach(PackagedCommand::close);
  }

  @Test
  @LongTier
  void nodesThatStartAtOnceHavePortsAndDataOfTheirOwn() throws Exception {
    start("a");
    start("b", "--join", "localhost:9");
    start("c", "--join", "localhost:9", "--join", "localhost:10");

    Set<Object> addresses = new HashSet<>();
    for (String name : List.of("a", "b", "c")) {
      Map<?, ?> listeners = nodes.get(name).awaitListeners();
      assertThat(listeners.keySet()).hasToString("[http, admin-http, raw-tcp, cluster]");
      addresses.addAll(listeners.values());
      assertThat(nodes.get(name).output()).contains(String.valueOf(listeners.get("cluster")));
      assertThat(directory.resolve("data").resolve(name).resolve("store")).isDirectory();
      assertThat(run(0, "realm", "list", "--node", name).output()).contains("realm1");
    }
    assertThat(addresses).hasSize(12);
    assertThat(run(2, "realm", "list", "--node", "d").errors())
        .contains("no node with this name was started");
  }

  @Test
  @QuickTier
  void aCallCrossesThreeNodes() throws Exception {
    List<ClusterDaemon> cluster = ClusterDaemon.cluster(directory, List.of("a", "b", "c"));
    for (ClusterDaemon node : cluster) {
      node.start();
      started.add(node.process());
    }
    cluster.forEach(ClusterDaemon::awaitReady);
    try (WampClient caller = WampClient.connect(cluster.get(0).url(), "realm1").join();
        WampClient shop = WampClient.connect(cluster.get(1).url(), "realm1").join();
        WampClient stock = WampClient.connect(cluster.get(2).url(), "realm1").join()) {
      stock.register("com.stock.reserve", call -> "reserved " + call.args().getFirst()).join();
      shop.register(
              "com.shop.order",
              call ->
                  shop.call("com.stock.reserve", call.args().getFirst())
                      .thenApply(CallResult::value))
          .join();

      // The registrations take a moment to reach the other nodes.
      await()
          .atMost(PATIENCE)
          .ignoreExceptionsInstanceOf(CompletionException.class)
          .untilAsserted(
              () ->
                  assertThat(caller.call("com.shop.order", "tea").join().value())
                      .isEqualTo("reserved tea"));
    }
  }

  private void start(String name, String... arguments) throws IOException {
    String[] line = new String[arguments.length + 3];
    line[0] = "start";
    line[1] = "--node";
    line[2] = name;
    System.arraycopy(arguments, 0, line, 3, arguments.length);
    nodes.put(name, command(line));
  }

  private PackagedCommand run(int code, String... arguments) throws Exception {
    PackagedCommand command = command(arguments);
    assertThat(command.exitCode()).as(command.errors()).isEqualTo(code);
    return command;
  }

  private PackagedCommand command(String... arguments) throws IOException {
    PackagedCommand command = PackagedCommand.start(directory, arguments);
    started.addFirst(command);
    return command;
  }
}
