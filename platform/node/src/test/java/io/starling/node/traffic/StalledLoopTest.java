package io.starling.node.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.router.loop.Work.Owner;
import io.starling.router.port.AnonymousAuthenticator;
import io.starling.router.port.Authorizer;
import io.starling.router.port.Ports;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.Services;
import io.starling.testkit.EmbeddedRouter;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A real event loop knows whose message it is stuck in. */
@Timeout(60)
class StalledLoopTest {

  private static final Uri SHOP = Uri.of("shop");

  @Test
  void aLoopNamesTheSessionWhoseCallBlocksIt() {
    CompletableFuture<Void> entered = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    Services blocking =
        (_, _) ->
            call -> {
              entered.complete(null);
              released.join();
              call.result(List.of(), Map.of());
            };
    Ports ports =
        new Ports(
            RealmDirectory.of(List.of(RealmSettings.lenient(SHOP))),
            new AnonymousAuthenticator(),
            Authorizer.ALLOW_ALL,
            blocking);
    try (EmbeddedRouter embedded = EmbeddedRouter.start(ports)) {
      WampClient client = embedded.connect(embedded.config(SHOP.text()).build());
      long session = client.session().orElseThrow().id();
      CompletableFuture<?> answer = client.call("com.block");
      entered.join();
      try {
        assertThat(owners(embedded)).containsExactly(new Owner(SHOP, session));
      } finally {
        released.complete(null);
      }
      answer.join();
    }
  }

  private static List<Owner> owners(EmbeddedRouter embedded) {
    return IntStream.range(0, embedded.router().loops())
        .mapToObj(loop -> embedded.router().loop(loop).currentOwner())
        .filter(Objects::nonNull)
        .toList();
  }
}
