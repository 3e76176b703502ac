package io.starling.node.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OperatorFeedTest {

  private record Published(String topic, Object realm, Map<String, ?> fields) {}

  private final Queue<Runnable> timer = new ArrayDeque<>();
  private final List<Published> published = new ArrayList<>();
  private final OperatorFeed feed =
      new OperatorFeed("one", InstantSource.fixed(Instant.ofEpochMilli(1234)), timer::add);

  @BeforeEach
  void collect() {
    feed.publishWith(
        (topic, payload) -> {
          ValuePayload values = (ValuePayload) payload;
          published.add(new Published(topic.text(), values.args().getFirst(), values.kwargs()));
        });
  }

  private void flood(String realm, int events) {
    for (int i = 0; i < events; i++) {
      feed.publish(Uri.of(realm), "login.refused", Map.of());
    }
  }

  @Test
  void eventsBeyondTheRateAreCountedWhenTheSecondEnds() {
    flood("shop", OperatorFeed.PER_REALM_AND_TOPIC + 7);
    assertThat(published).hasSize(OperatorFeed.PER_REALM_AND_TOPIC);
    published.clear();

    timer.remove().run();
    flood("shop", 1);

    Map<String, Object> summary =
        Map.of(
            "topic", "starling.operator.login.refused", "count", 7L, "node", "one", "time", 1234L);
    assertThat(published)
        .containsExactly(
            new Published("starling.operator.suppressed", "shop", summary),
            new Published(
                "starling.operator.login.refused", "shop", Map.of("node", "one", "time", 1234L)));
  }

  @Test
  void floodsInOtherRealmsDoNotHideAnEvent() {
    for (int realm = 0; realm < 20; realm++) {
      flood("noisy" + realm, OperatorFeed.PER_REALM_AND_TOPIC);
    }
    flood("quiet", 1);

    assertThat(published).hasSizeLessThanOrEqualTo(OperatorFeed.PER_NODE + 21);
    assertThat(published.getLast().realm()).isEqualTo("quiet");
    assertThat(timer).hasSize(1);
  }

  @Test
  void longStringsAreShortenedBetweenCharacters() {
    String start = "a".repeat(OperatorFeed.STRING_LENGTH_MAX - 1);
    feed.publish(Uri.of("shop"), "mqtt.connected", Map.of("client_id", start + "\uD83D\uDE00"));

    assertThat(published.getFirst().fields().get("client_id")).isEqualTo(start + "...");
  }
}
