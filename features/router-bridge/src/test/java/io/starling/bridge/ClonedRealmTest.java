package io.starling.bridge;

import static io.starling.bridge.TwoSites.OPEN;
import static io.starling.bridge.TwoSites.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.Event;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sites that were cloned from one disk image have the same realm id. */
@Timeout(120)
@FullTier
class ClonedRealmTest {

  private static void publishVia(WampClient client, Object value, List<?> via) {
    client
        .publish(
            PublishRequest.to("com.t")
                .withArgs(value)
                .withAttributes(Map.of("x_via", via))
                .withAcknowledge())
        .join();
  }

  @Test
  void anEventOfACloneArrivesWithAnAlarmWhileOwnEventsStayOut() {
    try (TwoSites sites = new TwoSites(OPEN, OPEN)) {
      WampClient centre = join(sites.centre);
      CompletableFuture<Event> sent = new CompletableFuture<>();
      centre.subscribe("com.t", sent::complete).join();
      sites.open("'topics': [{'uri': 'com.t', 'direction': 'both'}]");
      TwoSites.publish(join(sites.plant), "com.t", "first");
      List<?> ownRoute = (List<?>) sent.join().details().attributes().get("x_via");
      List<Object> received = TwoSites.values(sites.plant, "com.t");

      publishVia(centre, "own", ownRoute);
      TwoSites.publish(centre, "com.t", "centre");
      await().atMost(Duration.ofMinutes(1)).until(() -> received.contains("centre"));
      assertThat(TwoSites.alarm(sites.plant, "bridge_cloned_realm")).isEmpty();
      publishVia(centre, "clone", List.of("run:other", ownRoute.getLast()));

      await().atMost(Duration.ofMinutes(1)).until(() -> received.contains("clone"));
      assertThat(received).containsExactly("centre", "clone");
      assertThat(TwoSites.alarm(sites.plant, "bridge_cloned_realm").get("b shop"))
          .contains("same realm id", "empty data directory");
    }
  }

  @Test
  void aRemoteRealmWithTheLocalIdRaisesTheAlarm() {
    try (TwoSites sites = new TwoSites(OPEN, OPEN)) {
      String document = TwoSites.document("'topics': [{'uri': 'com.t'}]");

      BridgeTest.open(sites.plant, BridgeTest.url(sites.plant), document);

      assertThat(TwoSites.alarm(sites.plant, "bridge_cloned_realm")).containsOnlyKeys("b shop");
    }
  }
}
