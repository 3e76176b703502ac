package io.starling.bridge;

import static io.starling.bridge.TwoSites.OPEN;
import static io.starling.bridge.TwoSites.join;
import static io.starling.bridge.TwoSites.publish;
import static io.starling.bridge.TwoSites.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.ClientConfig;
import io.starling.client.Event;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.SerializerFormat;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Size limits, rate limits and broken connections: what fails does so alone, and is counted. */
@Timeout(120)
@FullTier
class BridgeLimitsTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String TOPIC = "'topics': [{'uri': 'com.t'}]";

  /** 2 MB as JSON and 4.5 MB as MessagePack, which is above the default limit. */
  private static final List<Double> GROWS = Collections.nCopies(500_000, 0.1);

  private static WampClient joinWithJson(SmallNode node) {
    return WampClient.connect(
            ClientConfig.builder(BridgeTest.url(node), "shop")
                .serializers(SerializerFormat.JSON)
                .build())
        .join();
  }

  @Test
  void anOversizedEventOrCallFailsAloneWithItsSize() {
    try (TwoSites sites = new TwoSites(OPEN, OPEN);
        WampClient json = joinWithJson(sites.plant)) {
      List<Object> received = values(sites.centre, "com.t");
      join(sites.centre).register("com.p", _ -> "ok").join();
      sites.open(TOPIC + ", 'procedures': [{'uri': 'com.p', 'direction': 'in'}]");

      publish(json, "com.t", GROWS);
      publish(json, "com.t", 2);

      assertThat(SmallNode.outcome(json, "com.p", GROWS))
          .matches("wamp.error.payload_size_exceeded .*45000\\d\\d bytes.*4194304.*");
      assertThat(SmallNode.outcome(json, "com.p")).isEqualTo("done[ok]");
      await().atMost(PATIENCE).until(() -> received.equals(List.of(2L)));
      assertThat(sites.lost("too_large")).isEqualTo(1);
      assertThat(sites.status().get("out").toString()).containsPattern("45000\\d\\d bytes");
    }
  }

  @Test
  void aPayloadOfEmptyObjectsCrossesWithoutBeingParsed() {
    try (TwoSites sites = new TwoSites(OPEN, OPEN);
        WampClient relay =
            WampClient.relay(
                    ClientConfig.builder(BridgeTest.url(sites.centre), "shop").build(),
                    Integer.MAX_VALUE)
                .join()) {
      CompletableFuture<Event> received = new CompletableFuture<>();
      relay.subscribe("com.t", received::complete).join();
      sites.open(TOPIC);

      publish(join(sites.plant), "com.t", Collections.nCopies(4_000_000, Map.of()));

      assertThat(received.join().value()).isInstanceOf(EncodedPayload.class);
      assertThat(received.join().size()).isGreaterThan(4_000_000);
    }
  }

  @Test
  void aRateLimitDelaysLiveEventsAndKeepsTheirOrder() {
    String limited = OPEN + "\nlimits: {message-rate-per-session: 200}";
    try (TwoSites sites = new TwoSites(OPEN, limited)) {
      List<Object> received = values(sites.centre, "com.t");
      sites.open(TOPIC);
      WampClient publisher = join(sites.plant);
      List<Long> sent = LongStream.range(0, 700).boxed().toList();

      sent.forEach(number -> publisher.publish(PublishRequest.to("com.t").withArgs(number)));

      await().atMost(PATIENCE).until(() -> received.size() >= sent.size());
      assertThat(received).isEqualTo(sent);
    }
  }

  @Test
  void aStalledUplinkIsDetectedWhileEventsStillArrive() throws Exception {
    String impatient = OPEN + "\nbridges: {ping-interval: 1s, ping-timeout: 1s}";
    try (TwoSites sites = new TwoSites(impatient, OPEN);
        Line line = new Line(sites.centre.listeners().get("http").getFirst())) {
      BridgeTest.open(
          sites.plant,
          line.url(),
          TwoSites.document("'topics': [{'uri': 'com.t', 'direction': 'in'}]"));
      WampClient publisher = join(sites.centre);

      line.stallUplink();

      await()
          .atMost(PATIENCE)
          .until(
              () -> {
                publish(publisher, "com.t", 1);
                return sites.status().get("state").equals("down");
              });
    }
  }

  @Test
  void eventsPublishedDuringAnOutageAreCountedAndTheCountSurvivesAPause() throws Exception {
    try (TwoSites sites = new TwoSites(OPEN, OPEN);
        Line line = new Line(sites.centre.listeners().get("http").getFirst())) {
      BridgeTest.open(sites.plant, line.url(), TwoSites.document(TOPIC));
      WampClient publisher = join(sites.plant);
      line.cut();

      await()
          .atMost(PATIENCE)
          .until(
              () -> {
                publish(publisher, "com.t", 1);
                return sites.status().get("out").toString().contains("while the bridge was down");
              });
      sites.root.call("starling.bridge.pause", "b").join();
      await().atMost(PATIENCE).until(() -> sites.status().get("state").equals("paused"));
      line.mend();
      sites.root.call("starling.bridge.resume", "b").join();

      await().atMost(PATIENCE).until(() -> sites.status().get("state").equals("open"));
      assertThat(sites.lost("disconnected")).isPositive();
    }
  }
}
