package io.starling.mqtt.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.uri.Uri;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class Qos0TopicsTest {

  private static final Uri REALM = Uri.of("realm");
  private static final Uri TOPIC = Uri.of("lamp");

  private final Qos0Topics topics = new Qos0Topics();

  @Test
  void remembersATopicForItsWholeTimeInEveryMinuteOfTheCycle() {
    long memory = Qos0Topics.MEMORY.toMillis();
    for (int minute = 1; minute < 600; minute++) {
      long now = TimeUnit.MINUTES.toMillis(minute) - 1;
      topics.add(REALM, TOPIC, now);
      assertThat(topics.mayContain(REALM, TOPIC, now + memory)).isTrue();
      assertThat(topics.mayContain(REALM, TOPIC, now + memory + 1)).isFalse();
    }
  }

  @Test
  void aFleetsTelemetryMarksFewOtherTopics() {
    IntStream.range(0, 10_000).forEach(i -> topics.add(REALM, Uri.of("fleet." + i + ".data"), 0));

    assertThat(IntStream.range(0, 10_000))
        .filteredOn(i -> topics.mayContain(REALM, Uri.of("fleet." + i + ".command"), 0))
        .hasSizeLessThan(600);
  }
}
