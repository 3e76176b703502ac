package io.starling.node.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One session that calls for all items of a long list at once, as programs do. */
@Timeout(120)
@FullTier
class ManyCallsTest {

  private static final Authentication ANYBODY = Authentication.anonymous();

  @TempDir private Path directory;

  /** How many of so many calls are open at once, and the error of the first that is not. */
  private String openOf(int calls, String routingSize) throws IOException {
    try (TestNode node =
        TestNode.start(
            directory,
            """
            limits: {routing-size: %s}
            realms:
              - {uri: realm1, security_enabled: false}
            """
                .formatted(routingSize))) {
      CompletableFuture<Integer> answer = new CompletableFuture<>();
      node.join("realm1", ANYBODY).register("com.item", call -> answer).join();
      WampClient caller = node.join("realm1", ANYBODY);
      List<CompletableFuture<?>> open = new ArrayList<>();
      for (int item = 0; item < calls; item++) {
        open.add(caller.call("com.item", item));
      }
      // After this answer, the router has accepted or refused all earlier calls.
      caller.call("com.nobody").handle((result, error) -> true).join();
      answer.complete(7);
      // The client completes its futures in any order.
      await().until(() -> open.stream().allMatch(CompletableFuture::isDone));
      List<CompletableFuture<?>> refused =
          open.stream().filter(CompletableFuture::isCompletedExceptionally).toList();
      assertThat(refused).allMatch(call -> errorOf(refused.getFirst()).equals(errorOf(call)));
      open.removeAll(Set.copyOf(refused));
      assertThat(open).allSatisfy(call -> assertThat(call.join()).isNotNull());
      return open.size() + (refused.isEmpty() ? "" : " " + errorOf(refused.getFirst()));
    }
  }

  private static Object errorOf(CompletableFuture<?> refused) {
    try {
      return refused.join();
    } catch (CompletionException e) {
      return ((WampException) e.getCause()).kwargs().get("limit");
    }
  }

  /** What a quarter of the heap is enough for, where that is a quarter of 1 GiB, by the tenth. */
  @Test
  void aSessionHasAsManyCallsOpenAsThereIsMemoryFor() throws IOException {
    assertThat(openOf(10_000, "6554KiB")).isEqualTo("10000");
  }

  /** The same where there is less. */
  @Test
  void aSmallNodeOpensWhatItHasMemoryFor() throws IOException {
    assertThat(openOf(10_000, "1MiB")).matches("(19|20)\\d{2} routing_size");
  }
}
