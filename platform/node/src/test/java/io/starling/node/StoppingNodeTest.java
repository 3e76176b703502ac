package io.starling.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What happens to a node's calls and testaments while it stops. */
@Timeout(120)
@FullTier
class StoppingNodeTest extends ClusterFixture {

  @Test
  void whoCallsAllTheTimeIsToldThatItsNodeStopsAndNobodyGotTheCall() {
    Node first = start("a", SECRET);
    // Calls are refused in the second half of this time.
    Node second = start("b", SECRET, "cluster.join=" + address(first), "limits.drain-timeout=14s");
    CompletableFuture<Object> invoked = new CompletableFuture<>();
    CompletableFuture<Object> answer = new CompletableFuture<>();
    try (WampClient callee = client(first);
        WampClient caller = client(second)) {
      callee
          .register(
              "com.example.wait",
              invocation -> {
                invoked.complete("");
                return answer.join();
              })
          .join();
      callee.register("com.example.add", invocation -> 5).join();
      await().ignoreExceptions().until(() -> caller.call("com.example.add").join() != null);
      // Without an open call, the drain would close the session in a pause between two calls.
      var open = caller.call("com.example.wait");
      invoked.join();

      nodes.remove(second);
      CompletableFuture<Void> drained = CompletableFuture.runAsync(second::drain);
      WampException failure =
          await().until(() -> failureOfCall(caller), Optional::isPresent).orElseThrow();
      answer.complete("late");

      assertThat(failure.uri()).isEqualTo("wamp.error.unavailable");
      assertThat(failure.kwargs()).containsEntry("dispatched", "no");
      assertThat(open.join().value()).isEqualTo("late");
      drained.join();
    } finally {
      answer.complete("");
    }
  }

  private static Optional<WampException> failureOfCall(WampClient caller) {
    try {
      caller.call("com.example.add").join();
      return Optional.empty();
    } catch (CompletionException e) {
      return Optional.of((WampException) e.getCause());
    }
  }

  @Test
  void otherNodesGetTheTestamentsOfSessionsThatAreCutOff() {
    Node first = start("a", SECRET);
    Node second =
        start("b", SECRET, "cluster.join=" + address(first), "limits.drain-timeout=100ms");
    CompletableFuture<Object> never = new CompletableFuture<>();
    CompletableFuture<Object> testament = new CompletableFuture<>();
    try (WampClient other = client(first);
        WampClient caller = client(second)) {
      other.subscribe("com.example.gone", event -> testament.complete(event.args())).join();
      other.register("com.example.wait", invocation -> never.join()).join();
      other.register("com.example.add", invocation -> 5).join(); // Known behind the others.
      await()
          .ignoreExceptions()
          .until(() -> caller.call("com.example.add").join().value().equals(5L));
      caller.call("wamp.session.add_testament", "com.example.gone", List.of(), Map.of()).join();
      var _ = caller.call("com.example.wait");

      nodes.remove(second);
      second.drain();

      assertThat(testament).succeedsWithin(Duration.ofMinutes(1));
    } finally {
      never.complete("");
    }
  }
}
