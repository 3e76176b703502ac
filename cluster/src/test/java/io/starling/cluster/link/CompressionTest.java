package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cluster.port.ClusterCounter;
import io.starling.router.port.NodeMessage.Published;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.Told;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

@FullTier
class CompressionTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int EVENTS = 500;

  /** A reading of one of 50 sensors. */
  private static Published reading(Random random) {
    int sensor = random.nextInt(50);
    String json =
        String.format(
            Locale.ROOT,
            """
            {"device":"sensor-%04d","site":"plant-7","time":"2026-03-01T10:15:%06.3fZ",\
            "temperature":%.2f,"humidity":%.1f,"pressure":%.1f,"battery":%d,"status":"ok"}\
            """,
            sensor,
            random.nextDouble(60),
            random.nextDouble(18, 25),
            random.nextDouble(40, 60),
            random.nextDouble(1000, 1020),
            50 + sensor);
    return event(random.nextLong(1L << 53), json);
  }

  private static Published event(long id, Object value) {
    return new Published(
        Uri.of("realm1"),
        id,
        Uri.of("com.plant.readings"),
        Receivers.ALL,
        Told.NOTHING,
        Payload.of(value));
  }

  @Test
  void telemetryForAnotherZoneTakesAThirdOfTheBytes() throws Exception {
    try (TestNode a = TestNode.named("a").loops(1).zone("eu").compression().start();
        TestNode near = TestNode.named("near").loops(1).zone("eu").join(a).start();
        TestNode far = TestNode.named("far").loops(1).zone("us").join(a).start()) {
      a.awaitLinks("far", "near");

      long plain = bytesOfReadings(a, near);
      long compressed = bytesOfReadings(a, far);

      System.out.printf(
          Locale.ROOT, "%d readings: %d bytes, %d compressed%n", EVENTS, plain, compressed);
      assertThat(compressed).isLessThan(plain / 3);
      assertThat(far.core.events.stream().map(FakeCore.Came::id))
          .containsExactlyElementsOf(near.core.events.stream().map(FakeCore.Came::id).toList());
    }
  }

  /** Flushes each event alone, which is the worst case for compression. */
  private static long bytesOfReadings(TestNode from, TestNode to) throws InterruptedException {
    RemoteNode node = from.node(to.self().name());
    Random random = new Random(1);
    for (int i = 0; i < EVENTS; i++) {
      Published reading = reading(random);
      from.loop(0).submit(() -> node.sendPaced(0, reading)).sync();
    }
    await().atMost(PATIENCE).until(() -> to.core.events.size() == EVENTS);
    return to.mesh.counters().get(ClusterCounter.BYTES_RECEIVED);
  }
}
