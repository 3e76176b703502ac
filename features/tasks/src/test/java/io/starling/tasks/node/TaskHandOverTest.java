package io.starling.tasks.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.node.testing.HttpGet;
import io.starling.node.testing.TestNode;
import io.starling.tasks.node.Client.Job;
import io.starling.testing.FullTier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@FullTier
class TaskHandOverTest {

  @Test
  void aNewNodeContinuesTheTasksOfAStoppedOneWithoutUsingAnAttempt(
      @TempDir Path first, @TempDir Path second) throws Exception {
    TestNode a = TestNode.start(first, Client.REALMS, TestNode.clustered("a"));
    a.administrator()
        .call("starling.policy.load", "shop", Client.POLICY + "\ntasks: {attempts: 1}")
        .join();
    String id = Client.of(a, "alice").start("app.answer");
    try (TestNode b = TestNode.start(second, Client.REALMS, TestNode.joining("b", a))) {
      Client alice = Client.of(b, "alice");
      BlockingQueue<Job> jobs = Client.of(b, "worker").serve("app.answer");
      jobs.take().call().progressWithCheckpoint("one", 1);
      String ready = "http://" + b.node().listeners().get("admin-http").getFirst() + "/ready";
      await()
          .until(
              () ->
                  HttpGet.of(ready).statusCode() == 200
                      && alice.get(id).get("output_count").equals(1L));
      List<Object> output = new CopyOnWriteArrayList<>();
      CompletableFuture<?> followed = alice.follow(id, output);

      a.close();
      Job next = jobs.take();
      next.call().progress("two");
      next.result().complete("done");
      followed.join();

      assertThat(next.details()).isEqualTo(Map.of("id", id, "attempt", 2L, "checkpoint", 1L));
      assertThat(output).containsExactly("one", "two");
      assertThat(TestNode.outcome(alice.wamp(), "starling.task.get", "0".repeat(32)))
          .startsWith("wamp.error.unavailable");
    }
  }
}
