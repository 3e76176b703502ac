package io.starling.router.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.memory.NamedPublications;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RoutingSettings;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** An event is retried on the node whose replica has it, after its origin has lost power. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = "TWO_LOOPS")
class SoleCopyScenarioTest extends ScriptedTest {
  private static final Uri REALM = Uri.of("shop");
  private static final Uri TOPIC = Uri.of("com.log");
  private static final IngressEvent OF_A_QUEUE =
      new IngressEvent(
          TOPIC,
          Payload.EMPTY,
          PublishOptions.DEFAULT.withAttributes(Map.of("x_id", "a")),
          "queue");

  private CompletableFuture<Void> copied = new CompletableFuture<>();

  @BeforeEach
  void keepReplica() {
    scenario()
        .router()
        .router()
        .keepHistories(
            (realm, settings, stamps) ->
                withReplica(HistoryStorage.NONE.open(realm, settings, stamps)));
    HistorySettings log =
        new HistorySettings(
            MatchPolicy.EXACT,
            TOPIC,
            10,
            1 << 20,
            Duration.ZERO,
            true,
            2,
            HistorySettings.MissingCopies.ACCEPT);
    scenario().put(RealmSettings.strict(REALM).withHistories(List.of(log)));
    play("A joins shop as ann/user");
  }

  private EventHistory withReplica(EventHistory history) {
    return (EventHistory)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {EventHistory.class},
            (_, method, args) -> {
              if (args != null && args[0] instanceof NamedPublications ids) {
                long now = scenario().router().now();
                ids.recall(new Name("ann", TOPIC, "a"), 7, now);
                ids.recall(Name.of(OF_A_QUEUE, RoutingSettings.STRICT), 8, now);
              }
              return method.getName().equals("copyIfSole") ? copied : method.invoke(history, args);
            });
  }

  @Test
  void aClientsRetryIsAcknowledgedOnlyWithASecondCopy() {
    play(
        """
        A -> [16, 1, {'acknowledge': true, 'x_id': 'a'}, 'com.log']
        A <- nothing
        """);
    copied.complete(null);
    scenario().cluster().run();
    play("A <- [17, 1, 7]");
  }

  @Test
  void aQueueKeepsItsMessageUntilThereIsASecondCopy() {
    copied.completeExceptionally(new IOException("all nodes refuse"));
    CompletableFuture<Object> batch = new CompletableFuture<>();
    scenario()
        .router()
        .router()
        .client()
        .publish(REALM, 1, List.of(OF_A_QUEUE), Duration.ofSeconds(10), batch::complete);
    scenario().cluster().run();
    assertThat(batch).isNotDone();

    copied = CompletableFuture.completedFuture(null);
    play("after 1100 ms");
    assertThat(batch).isDone();
  }

  @Test
  void anOrdinaryDuplicateNeedsNoCopy() {
    play(
        """
        A -> [16, 1, {'acknowledge': true, 'x_id': 'b'}, 'com.log']
        A <- [17, 1, $P]
        A -> [16, 2, {'acknowledge': true, 'x_id': 'b'}, 'com.log']
        A <- [17, 2, $P]
        """);
  }
}
