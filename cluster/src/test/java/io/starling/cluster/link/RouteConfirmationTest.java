package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Route;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

@FullTier
class RouteConfirmationTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Uri REALM = Uri.of("realm1");

  @Test
  void everyLinkedNodeHasTheRouteWhenItIsConfirmed() throws IOException {
    try (TestNode a = TestNode.named("a").start();
        TestNode b = TestNode.named("b").join(a).start();
        TestNode c = TestNode.named("c").join(a).start()) {
      a.awaitLinks("b", "c");
      b.awaitLinks("a", "c");
      c.awaitLinks("a", "b");

      for (int i = 0; i < 200; i++) {
        Route route = new Route.Interest(MatchPolicy.EXACT, Uri.of("topic" + i), 1);
        CompletableFuture<Boolean> isEverywhere = new CompletableFuture<>();
        a.routes.changed(REALM, route, true);
        a.mesh.whenInstalled(() -> isEverywhere.complete(has(b, route) && has(c, route)));
        assertThat(isEverywhere).succeedsWithin(PATIENCE).isEqualTo(true);
      }
    }
  }

  @Test
  void frozenNodeDelaysConfirmationsUntilItsLinkEnds() throws IOException {
    try (TestNode a = TestNode.named("a").start();
        TestNode b = TestNode.named("b").join(a).start()) {
      a.awaitLinks("b");
      b.awaitLinks("a");
      CountDownLatch thaw = new CountDownLatch(1);
      b.standStill(thaw);
      CompletableFuture<Boolean> first = new CompletableFuture<>();
      CompletableFuture<Boolean> second = new CompletableFuture<>();
      var link = a.node("b");

      a.mesh.whenInstalled(() -> first.complete(link.isReachable()));
      a.mesh.whenInstalled(() -> second.complete(link.isReachable()));

      try {
        assertThat(first).succeedsWithin(PATIENCE).isEqualTo(false);
        assertThat(second).succeedsWithin(PATIENCE).isEqualTo(false);
      } finally {
        thaw.countDown();
      }
    }
  }

  private static boolean has(TestNode node, Route route) {
    return node.core.routes.getOrDefault("a", List.of()).contains(route);
  }
}
