package io.starling.distribution.attempts;

import static io.starling.simulator.VirtualWait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.Invocation;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.simulator.InVirtualTime;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A realm's runner stops while a worker on another node has one of its tasks. */
@FullTier
@InVirtualTime
class StoppingRunnerTest {
  private static final String REALMS =
      """
      tasks: {space-left: 0}
      limits: {drain-timeout: 30s}
      realms: [{uri: shop, security_enabled: false}]
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"off, 20, 20, 1", "off, 35, 30, 2", "2m, 20, 20, 1"})
  void aTaskCanFinishUntilTheDrainTimeout(
      String handOver, int taskSeconds, long stopSeconds, int attempts) throws Exception {
    TestNode runner = start("a", TestNode.clustered("a", "node.hand-over-on-stop=" + handOver));
    runner
        .administrator()
        .call(
            "starling.policy.load",
            "shop",
            "{name: a, uri: app., match: prefix, durable: true, tasks: {attempts: 1}}")
        .join();
    Object id = ask(runner.join("shop", Authentication.anonymous()), "start", "app.work").get("id");
    try (TestNode other = start("b", TestNode.joining("b", runner))) {
      Thread.sleep(Duration.ofSeconds(5));
      WampClient worker = other.join("shop", Authentication.anonymous());
      List<Invocation> calls = new ArrayList<>();
      worker
          .register(
              "app.work",
              call -> {
                calls.add(call);
                return new CompletableFuture<>()
                    .completeOnTimeout("done", taskSeconds, TimeUnit.SECONDS);
              })
          .join();
      await().until(() -> calls.size() == 1);

      Duration begin = Simulation.current().elapsed();
      Thread stopping = Thread.startVirtualThread(runner::close);
      Thread.sleep(Duration.ofSeconds(10));
      Object later = ask(worker, "start", "app.later").get("id");
      stopping.join();

      assertThat(Simulation.current().elapsed().minus(begin).toSeconds())
          .isBetween(stopSeconds - 1, stopSeconds + 3);
      await().until(() -> ask(worker, "get", id).get("state").equals("completed"));
      assertThat(calls).hasSize(attempts);
      assertThat(ask(worker, "get", later).get("state")).isEqualTo("waiting");
    }
  }

  private TestNode start(String name, String... settings) throws Exception {
    return TestNode.start(Files.createDirectory(folder.resolve(name)), REALMS, settings);
  }

  private static Map<?, ?> ask(WampClient client, String verb, Object argument) {
    return (Map<?, ?>) client.call("starling.task." + verb, argument).join().value();
  }
}
