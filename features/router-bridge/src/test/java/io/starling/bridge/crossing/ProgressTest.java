package io.starling.bridge.crossing;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.outbox.Outbox;
import io.starling.kit.outbox.Outbox.Entry;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The position of a durable entry across connections. */
class ProgressTest {

  private final Progress progress = new Progress("@0");

  private Outbox<String, String> connect(String expectedStart) {
    Outbox<String, String> outbox = new Outbox<>(EventSender.PACING, () -> 0, new Random(1));
    assertThat(progress.resume(outbox, InstantSource.system())).isEqualTo(expectedStart);
    return outbox;
  }

  @Test
  void aNewConnectionContinuesAfterTheAcknowledgedEvents() {
    Outbox<String, String> first = connect("@0");
    first.done(first.add("arrived", 1, "@1"));
    first.add("lost", 1, "@2");
    first.close();

    connect("@1");
  }

  @Test
  void anAnswerOfAnEarlierConnectionMovesNothing() {
    Outbox<String, String> first = connect("@0");
    Entry<String> lost = first.add("event", 1, "@1");
    Outbox<String, String> second = connect("@0");
    Entry<String> again = second.add("event", 1, "@1");

    first.done(lost);
    assertThat(progress.place()).isEqualTo("@0");
    second.done(again);
    assertThat(progress.place()).isEqualTo("@1");
  }

  @Test
  void otherEventsArePassedOnlyFromThePresentPosition() {
    Outbox<String, String> outbox = connect("@0");
    progress.pass("@0", "@1");
    progress.pass("@1", "@2");
    assertThat(progress.place()).isEqualTo("@2");

    outbox.done(outbox.add("event", 1, "@4"));
    progress.pass("@2", "@3");

    connect("@4");
  }
}
