package io.starling.distribution.load;

import static io.starling.distribution.load.Deployment.ORDERS;
import static io.starling.distribution.load.Deployment.REALM;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.SessionListener;
import io.starling.client.SubscribeRequest;
import io.starling.kit.session.Credential;
import io.starling.kit.session.SessionPool;
import io.starling.node.NodeInternals;
import io.starling.router.InternalClient;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.Origin;
import io.starling.simulator.InVirtualTime;
import io.starling.simulator.SimulatedProcess;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** HTTP requests can still publish while a stopping node closes its links, as this test does. */
@FullTier
@InVirtualTime
class StoppingPublisherTest extends AlarmScenarios {
  private static final long PAUSE_NANOS = 2_000_000;

  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

  @Test
  void everyEventThatAStoppingNodeAcknowledgesIsOnAnotherNode() throws Exception {
    Host stopping = start(3, "limits.drain-goodbye=true");
    createRealm();
    change("history.set", Map.of("uri", ORDERS, "durable", true));
    InternalClient publisher = NodeInternals.router(stopping.node()).client();
    stopping.process().start(() -> publishUntilKilled(publisher));
    keepTheTransportOpen(stopping);
    Thread.sleep(Duration.ofMillis(100));

    stopping.stop();

    Set<Integer> stored = ConcurrentHashMap.newKeySet();
    join(fleet.hosts.getFirst())
        .subscribe(
            SubscribeRequest.to(ORDERS).withAfter("earliest"),
            event -> stored.add(((Number) event.value()).intValue()))
        .join();
    Thread.sleep(Duration.ofSeconds(10));
    assertThat(acknowledged).isNotEmpty().filteredOn(number -> !stored.contains(number)).isEmpty();
  }

  @Test
  void everyStoredWriteThatAStoppingNodeAcknowledgesIsOnAnotherNode() throws Exception {
    Host stopping = start(2, "limits.drain-goodbye=true");
    createRealm();
    SessionPool sessions = NodeInternals.context(stopping.node()).newDoor().sessions();
    stopping.process().start(() -> writeUntilKilled(sessions));
    keepTheTransportOpen(stopping);
    Thread.sleep(Duration.ofMillis(100));

    stopping.stop();

    CompletableFuture<Integer> value = new CompletableFuture<>();
    join(fleet.hosts.getFirst())
        .subscribe(
            SubscribeRequest.to(ORDERS).withRetained(),
            event -> value.complete(((Number) event.value()).intValue()));
    assertThat(Collections.max(acknowledged)).isLessThanOrEqualTo(value.join());
  }

  private void writeUntilKilled(SessionPool sessions) {
    var user = new Credential(Uri.of(REALM), List.of("trust"), Application.USER, "");
    var origin = new Origin("http", "http", "127.0.0.1", Set.of(), false, null, Map.of());
    PublishOptions stored =
        PublishOptions.DEFAULT
            .withAcknowledge(true)
            .withRetain(true)
            .withAttributes(Map.of(RetainedState.STORED, true));
    for (int next = 0; ; next++) {
      int number = next;
      sessions
          .session(user, origin)
          .thenCompose(session -> session.publish(Uri.of(ORDERS), Payload.of(number), stored))
          .thenAccept(
              outcome -> {
                if (outcome instanceof CallOutcome.Result) {
                  acknowledged.add(number);
                }
              });
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /** The node closes its links first, and then waits for clients that do not leave. */
  private void keepTheTransportOpen(Host host) {
    SimulatedProcess client = Simulation.current().newProcess("client");
    CompletableFuture.runAsync(
            () ->
                new Cluster(List.of(host), new Random(1))
                    .join(host, REALM, Application.USER, new SessionListener() {}),
            client::start)
        .join();
    client.freeze();
  }

  private void publishUntilKilled(InternalClient publisher) {
    for (int next = 0; ; next++) {
      int number = next;
      var event = new IngressEvent(Uri.of(ORDERS), Payload.of(number), PublishOptions.DEFAULT);
      publisher.publish(
          Uri.of(REALM),
          0,
          List.of(event),
          Duration.ZERO,
          errors -> {
            if (errors.getFirst() == null) {
              acknowledged.add(number);
            }
          });
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }
}
