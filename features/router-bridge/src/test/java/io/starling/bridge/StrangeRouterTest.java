package io.starling.bridge;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PendingCall;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Cancel;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Published;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.Subscribed;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Bridges to a router that is not ours, and that answers late, twice or never. */
@Timeout(60)
@FullTier
class StrangeRouterTest {

  private static final String SHARED =
      """
      {"name": "b", "urls": ["wss://x"], "realms": [{"uri": "realm1",
        "topics": [{"uri": "com.t"}], "procedures": [{"uri": "com.p", "direction": "in"}]}]}
      """;

  private final BlockingQueue<Publish> published = new LinkedBlockingQueue<>();
  private final SmallNode node =
      SmallNode.start(
          "{realms: [{uri: realm1, security_enabled: false}], bridges: {backlog: 1MiB}}",
          BridgeTest::feature);
  private final WampClient client = node.join("realm1", Authentication.anonymous());

  @AfterEach
  void stop() {
    node.close();
  }

  private void publish(Object value) {
    client.publish(PublishRequest.to("com.t").withArgs(value).withAcknowledge()).join();
  }

  private static void result(Call call, Consumer<Message> answer) {
    answer.accept(new Result(call.request(), ResultDetails.DEFAULT, Payload.of("done")));
  }

  @Test
  void whoAnswersTwiceGetsANewSessionAndNoEventBack() throws Exception {
    try (StrangeRouter other =
        new StrangeRouter(
            (message, answer) -> {
              if (message instanceof Publish publish) {
                published.add(publish);
                answer.accept(new Published(publish.request(), 1));
                answer.accept(new Published(publish.request(), 1));
              }
            })) {
      BridgeTest.open(node, other.url(), SHARED);
      publish(1);
      assertThat(published.poll(60, SECONDS).options().receivers().excludeAuthid())
          .isEqualTo(Set.of("plant"));

      Publish next = null;
      while (next == null) {
        publish(2); // What comes while there is no session is lost.
        next = published.poll(1, SECONDS);
      }
    }
  }

  @Test
  void whoNeverAnswersEventsIsStillCalled() throws Exception {
    try (StrangeRouter other =
        new StrangeRouter(
            (message, answer) -> {
              if (message instanceof Call call) {
                result(call, answer);
              } else if (message instanceof Publish publish) {
                published.add(publish);
              }
            })) {
      BridgeTest.open(node, other.url(), SHARED);
      for (int i = 0; i < 1100; i++) {
        publish(i);
      }

      assertThat(client.call("com.p").join().value()).isEqualTo("done");
      assertThat(published).hasSizeLessThanOrEqualTo(1000);
    }
  }

  @Test
  void longEventsWaitForASlowLineOnlyUpToTheBacklog() throws Exception {
    try (StrangeRouter other = new StrangeRouter((_, _) -> {})) {
      BridgeTest.open(node, other.url(), SHARED);
      for (int i = 0; i < 100; i++) {
        publish("x".repeat(100_000));
      }

      // No more than 4 MiB are on their way, and 1 MiB waits.
      Map<String, String> out = Map.of("bridge", "b", "realm", "realm1", "direction", "out");
      await().until(() -> node.measured("starling.bridge.events.lost", out) >= 45);
    }
  }

  @Test
  void durableEventsOfTheOtherSideBeginByItsOwnClock() throws Exception {
    Instant there = Instant.now().plus(Duration.ofDays(400));
    BlockingQueue<Object> beginnings = new LinkedBlockingQueue<>();
    try (StrangeRouter other =
        new StrangeRouter(
            Map.of("x_time", there.toEpochMilli()),
            (message, answer) -> {
              if (message instanceof Subscribe subscribe) {
                beginnings.add(subscribe.options().attributes().get("x_after"));
                answer.accept(new Subscribed(subscribe.request(), 1));
              }
            })) {
      String durable = "\"com.t\", \"direction\": \"in\", \"durable\": true";
      BridgeTest.open(node, other.url(), SHARED.replace("\"com.t\"", durable));

      assertThat(Instant.parse((String) beginnings.remove()))
          .isBetween(there.minus(Duration.ofMinutes(5)), there);
    }
  }

  @Test
  void aLateAnswerToACancelledCallIsForNobody() throws Exception {
    BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    try (StrangeRouter other =
        new StrangeRouter(
            (message, answer) -> {
              if (message instanceof Call call && calls.isEmpty()) {
                calls.add(call);
              } else if (message instanceof Cancel) {
                result(calls.element(), answer);
              } else if (message instanceof Call call) {
                result(call, answer);
              }
            })) {
      BridgeTest.open(node, other.url(), SHARED);
      PendingCall call = client.start(CallRequest.to("com.p"));
      assertThat(calls.poll(60, SECONDS)).satisfies(calls::add);

      call.cancel(CancelMode.KILLNOWAIT);

      assertThatThrownBy(() -> call.result().join()).hasMessageContaining("canceled");
      assertThat(client.call("com.p").join().value()).isEqualTo("done");
    }
  }
}
