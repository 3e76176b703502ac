package io.starling.bridge.crossing;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.outbox.ForbiddenTopics;
import io.starling.kit.outbox.Outbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An event that cannot be encoded is counted as lost exactly once. */
class EventSenderTest {

  private final List<String> losses = new ArrayList<>();

  private static EventSender connect() {
    return new EventSender(
        new Outbox<>(EventSender.PACING, () -> 0, new Random(1)), ForbiddenTopics.none());
  }

  @Test
  void aDurableEventThatIsReadAgainAfterADisconnectIsCountedOnce() throws InterruptedException {
    EventSender first = connect();
    first.add(unanswered(), "@1");
    first.add(unencodable(), "@2");
    first.close();

    EventSender second = connect();
    FakeEvent earlier = unanswered();
    second.add(earlier, "@1");
    second.add(unencodable(), "@2");
    earlier.answer().complete(null);

    assertThat(losses).hasSize(1);
  }

  @Test
  void aLiveEventIsCountedWhileAnEarlierOneIsUnanswered() throws InterruptedException {
    EventSender sender = connect();

    sender.add(unanswered(), null);
    sender.add(unencodable(), null);

    assertThat(losses).hasSize(1);
  }

  private FakeEvent unanswered() {
    return new FakeEvent(new CompletableFuture<>(), losses);
  }

  private FakeEvent unencodable() {
    return new FakeEvent(
        CompletableFuture.failedFuture(new IllegalArgumentException("out of range")), losses);
  }
}
