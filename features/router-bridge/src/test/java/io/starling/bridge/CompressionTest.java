package io.starling.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.bridge.document.BridgeKind;
import io.starling.client.WampClient;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

@FullTier
class CompressionTest {

  private static final String TOPIC = "com.plant.readings";
  private static final String PLAIN =
      TwoSites.document("'topics': [{'uri': '" + TOPIC + "', 'direction': 'both'}]");
  private static final String COMPRESSED =
      PLAIN.replace("\"urls\"", "\"compression\": true, \"urls\"");

  @Test
  void outgoingTelemetryTakesAThirdOfTheBytes() throws IOException {
    long plain = bytesOfReadings(PLAIN);
    long compressed = bytesOfReadings(COMPRESSED);

    System.out.printf(Locale.ROOT, "readings: %d bytes, %d compressed%n", plain, compressed);
    assertThat(compressed).isLessThan(plain / 3);
  }

  private static long bytesOfReadings(String document) throws IOException {
    try (TwoSites sites = new TwoSites(TwoSites.OPEN, TwoSites.OPEN);
        Line line = new Line(URI.create(BridgeTest.url(sites.centre)).getAuthority())) {
      BridgeTest.open(sites.plant, line.url(), document);
      List<Object> received = TwoSites.values(sites.centre, TOPIC);
      WampClient publisher = TwoSites.join(sites.plant);
      long before = line.uplinkBytes();
      List<Object> sent = new ArrayList<>();
      Random random = new Random(1);
      for (int i = 0; i < 300; i++) {
        sent.add(reading(random));
        TwoSites.publish(publisher, TOPIC, sent.getLast());
      }
      await().until(() -> received.size() == sent.size());
      assertThat(received).isEqualTo(sent);
      return line.uplinkBytes() - before;
    }
  }

  /** A reading of one of 50 sensors. */
  private static Map<String, Object> reading(Random random) {
    long sensor = random.nextInt(50);
    Map<String, Object> reading = new LinkedHashMap<>();
    reading.put("device", "sensor-" + sensor);
    reading.put("site", "plant-7");
    reading.put(
        "time", String.format(Locale.ROOT, "2026-03-01T10:15:%06.3fZ", random.nextDouble(60)));
    reading.put("temperature", random.nextInt(1800, 2500) / 100.0);
    reading.put("humidity", random.nextInt(400, 600) / 10.0);
    reading.put("pressure", random.nextInt(10_000, 10_200) / 10.0);
    reading.put("battery", 50 + sensor);
    reading.put("status", "ok");
    return reading;
  }

  @Test
  void largeEventsCrossInBothDirections() {
    try (TwoSites sites = new TwoSites(TwoSites.OPEN, TwoSites.OPEN)) {
      BridgeTest.open(sites.plant, BridgeTest.url(sites.centre), COMPRESSED);
      List<Object> atPlant = TwoSites.values(sites.plant, TOPIC);
      List<Object> atCentre = TwoSites.values(sites.centre, TOPIC);
      String outgoing = "out".repeat(100_000);
      String incoming = "in".repeat(100_000);

      TwoSites.publish(TwoSites.join(sites.plant), TOPIC, outgoing);
      TwoSites.publish(TwoSites.join(sites.centre), TOPIC, incoming);

      await().until(() -> atCentre.contains(outgoing) && atPlant.contains(incoming));
    }
  }

  @Test
  void aRawSocketCannotBeCompressed() {
    assertThatThrownBy(() -> new BridgeKind().check(COMPRESSED.replace("wss://x", "rss://x:1")))
        .hasMessageContaining("needs WebSocket");
  }
}
