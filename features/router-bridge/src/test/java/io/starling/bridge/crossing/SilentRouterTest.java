package io.starling.bridge.crossing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.bridge.BridgeTest;
import io.starling.bridge.StrangeRouter;
import io.starling.client.WampClient;
import io.starling.kit.outbox.ForbiddenTopics;
import io.starling.kit.outbox.Outbox;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.Subscribed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The status shows when a connected router leaves requests unanswered. */
@Timeout(90)
@FullTier
class SilentRouterTest {

  private static final String INCOMING =
      """
      {"name": "b", "urls": ["wss://x"],
       "realms": [{"uri": "realm1", "topics": [{"uri": "com.t", "direction": "in"}]}]}
      """;

  private final AtomicLong now = new AtomicLong();
  private final EventSender sender =
      new EventSender(
          new Outbox<>(EventSender.PACING, now::get, new Random(1)), ForbiddenTopics.none());

  @Test
  void anUnansweredSubscriptionIsReportedUntilItsAnswerArrives() throws Exception {
    BlockingQueue<Runnable> answers = new LinkedBlockingQueue<>();
    try (SmallNode node =
            SmallNode.start(
                "{realms: [{uri: realm1, security_enabled: false}]}", BridgeTest::feature);
        StrangeRouter other =
            new StrangeRouter(
                (message, answer) -> {
                  if (message instanceof Subscribe subscribe) {
                    answers.add(() -> answer.accept(new Subscribed(subscribe.request(), 1)));
                  }
                })) {
      WampClient root = node.joinAsRoot();
      root.call("starling.bridge.load", INCOMING.replace("wss://x", other.url())).join();
      await().until(() -> "blocked".equals(BridgeTest.status(root).get("state")));
      assertThat(BridgeTest.status(root).get("refused").toString()).contains("has not answered");

      answers.take().run();

      await().until(() -> Map.of().equals(BridgeTest.status(root).get("refused")));
      assertThat(answers).isEmpty();
    }
  }

  @Test
  void eventsThatStayUnacknowledgedBlockTheEntry() throws Exception {
    CompletableFuture<?> first = send();
    CompletableFuture<?> second = send();
    pass(Duration.ofSeconds(59));
    assertThat(sender.blockage()).isNull();

    pass(Duration.ofSeconds(2));
    assertThat(sender.blockage()).contains("has not acknowledged");

    first.complete(null);
    assertThat(sender.blockage()).isNull();
    second.complete(null);
  }

  @Test
  void idleTimeIsNotSilence() throws Exception {
    send().complete(null);
    pass(Duration.ofHours(1));
    assertThat(sender.blockage()).isNull();

    CompletableFuture<?> _ = send();

    assertThat(sender.blockage()).isNull();
  }

  private void pass(Duration time) {
    now.addAndGet(time.toNanos());
  }

  /** Sends an event, and returns the future by which the test acknowledges it. */
  private CompletableFuture<?> send() throws InterruptedException {
    FakeEvent event = new FakeEvent(new CompletableFuture<>(), new ArrayList<>());
    sender.add(event, null);
    return event.answer();
  }
}
