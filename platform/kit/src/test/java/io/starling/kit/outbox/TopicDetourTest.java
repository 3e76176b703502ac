package io.starling.kit.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.history.Durability;
import io.starling.kit.outbox.Outbox.Entry;
import io.starling.wamp.uri.MatchPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An entry reads a history, and sends to a receiver that permits some topics. */
class TopicDetourTest {

  private static final int READ_AHEAD = 1000;
  private static final Duration TICK = Duration.ofMillis(100);

  /** The topic of each event. An event is its index here. */
  private final List<String> history = new ArrayList<>();

  private final Set<String> permitted = new HashSet<>();
  private final List<Integer> arrived = new ArrayList<>();
  private final List<Integer> passedOver = new ArrayList<>();
  private long now;
  private final ForbiddenTopics topics =
      ForbiddenTopics.of(Durability.DURABLE_BY_DEFAULT, MatchPolicy.PREFIX, () -> now);
  private Outbox<Integer, Integer> outbox;
  private TopicDetour<Integer> detour;
  private int read;

  TopicDetourTest() {
    open(0);
  }

  private void open(int position) {
    read = position;
    outbox = new Outbox<>(new Pacing(8, 1, Duration.ofMinutes(1)), () -> now, new Random(1));
    outbox.pass(position);
    detour = new TopicDetour<>(outbox, topics, history::get, outbox::done);
  }

  private void publish(String topic, int events) {
    IntStream.range(0, events).forEach(_ -> history.add(topic));
  }

  private void fill() {
    for (; read < history.size() && outbox.size() < READ_AHEAD; read++) {
      outbox.add(read, 1, read + 1);
    }
  }

  private Entry<Integer> send() {
    Entry<Integer> event = detour.next();
    if (event != null) {
      outbox.send(event);
    }
    return event;
  }

  private void answer(Entry<Integer> event, boolean isAccepted) {
    if (isAccepted) {
      arrived.add(event.message());
      outbox.done(event);
      detour.accepted(event);
      return;
    }
    switch (detour.refused(event, "forbidden")) {
      case WAIT -> outbox.retry(event, Duration.ofSeconds(1), "forbidden");
      case PASS_OVER -> outbox.drop(event, () -> passedOver.add(event.message()));
      case TRY_OTHERS -> {}
    }
  }

  private void run(int seconds) {
    for (long end = now + Duration.ofSeconds(seconds).toNanos(); now < end; now += TICK.toNanos()) {
      if (detour.mustReread()) {
        open(Objects.requireNonNull(outbox.position()));
      }
      fill();
      for (Entry<Integer> event = send(); event != null; event = send()) {
        answer(event, permitted.contains(history.get(event.message())));
      }
    }
  }

  private static List<Integer> range(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  @Test
  void aTopicIsPassedOverAfterFifteenSecondsAndThenWithoutAWait() {
    permitted.add("oven");
    publish("debug", 2);
    publish("oven", 2);
    run(14);
    assertThat(arrived).isEmpty();

    run(2);
    publish("debug", 1);
    publish("oven", 1);
    run(1);

    assertThat(arrived).containsExactly(2, 3, 5);
    assertThat(passedOver).containsExactly(0, 1, 4);
  }

  @Test
  void aGrantThatIsBrieflyMissingReordersNothing() {
    permitted.add("oven");
    publish("debug", 1);
    publish("oven", 1);
    run(10);

    permitted.add("debug");
    run(2);

    assertThat(arrived).containsExactly(0, 1);
  }

  @Test
  void aSeriesThatFillsTheOutboxIsCountedOnce() {
    permitted.add("oven");
    publish("debug", 5000);
    publish("trace", 5000);
    publish("oven", 2);

    run(60);

    assertThat(arrived.stream().distinct()).containsExactly(10_000, 10_001);
    assertThat(passedOver).isEqualTo(range(0, 10_000));
  }

  @Test
  void aBacklogCrossesInOrderAfterAllTopicsWereForbidden() {
    IntStream.range(0, 5000).forEach(event -> publish("topic" + event % 7, 1));
    run(600);
    assertThat(outbox.position()).isZero();

    permitted.addAll(history);
    run(10);

    assertThat(arrived).isEqualTo(range(0, 5000));
  }

  @Test
  void grantsCanBeRestoredOneByOne() {
    publish("debug", 2);
    publish("oven", 2);
    run(600);

    permitted.add("oven");
    run(14);
    permitted.add("debug");
    run(2);

    assertThat(arrived).containsExactlyInAnyOrder(0, 1, 2, 3);
  }

  @Test
  void aLateAnswerToAnEarlierEventDoesNotShowThatItsTopicIsStillPermitted() {
    publish("oven", 1);
    publish("fan", 1);
    fill();
    Entry<Integer> beforeRevocation = send();
    answer(send(), false);
    answer(beforeRevocation, true);

    run(600);

    assertThat(passedOver).isEmpty();
  }

  @Test
  void skippingTheOldestEventOfALongSeriesLosesNoOther() {
    publish("debug", 5000);
    run(60);

    outbox.drop(Objects.requireNonNull(outbox.blocker()).entry(), () -> {});
    permitted.add("debug");
    run(10);

    assertThat(arrived).isEqualTo(range(1, 5000));
  }
}
