package io.starling.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.SessionInfo;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.SmallNode;
import io.starling.rabbitmq.ScriptedBroker.Got;
import io.starling.testing.FullTier;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Receivers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Live events, and a broker that answers when and how the test says. */
@Timeout(120)
@FullTier
class SenderTest {

  private final ScriptedBroker broker = new ScriptedBroker();
  private final BlockingQueue<Got> got = broker.got;
  private SmallNode node;
  private WampClient root;
  private WampClient publisher;

  @BeforeEach
  void start() {
    node = broker.startNode();
    root = node.joinAsRoot();
    publisher = node.join("shop", Authentication.anonymous());
    root.call(
            "starling.rabbitmq.load", "{name: r, realm: shop, out: [{topic: com.t, exchange: x}]}")
        .join();
    awaitStatus("state", "idle");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void awaitStatus(String column, Object expected) {
    await().atMost(Duration.ofMinutes(1)).until(() -> status(column), expected::equals);
  }

  private Object status(String column) {
    List<?> rows = (List<?>) root.call("starling.rabbitmq.status").join().value();
    return String.valueOf(((Map<?, ?>) rows.getFirst()).get(column));
  }

  private void publish(Object... values) {
    for (Object value : values) {
      publisher.publish(PublishRequest.to("com.t").withArgs(value).withAcknowledge()).join();
    }
  }

  @Test
  void anEventWithSeveralArgumentsLosesNone() throws InterruptedException {
    publisher.publish(PublishRequest.to("com.t").withArgs(1, 2).withKwargs(Map.of("a", 3))).join();

    assertThat(got.take().body()).isEqualTo("{\"args\":[1,2],\"kwargs\":{\"a\":3}}");
  }

  @Test
  void aRefusedMessageIsSentAgainBeforeLaterOnes() throws InterruptedException {
    publish(1, 2);
    got.take().confirm(false);

    Got again = got.take();
    again.confirm(true);

    assertThat(List.of(again.body(), got.take().body())).containsExactly("1", "2");
  }

  @Test
  void afterARefusalOnlyOneMessageIsInFlight() throws InterruptedException {
    publish(1, 2, 3, 4, 5);
    got.take().confirm(false);
    got.take().confirm(true);
    got.take().confirm(true);

    got.take().confirm(false); // A wider window would have sent 4 by now.

    assertThat(got.take().body()).isEqualTo("3");
    assertThat(status("resent")).isEqualTo("2");
    assertThat(status("problem").toString()).contains("a duplicate to the exchange's other queues");
  }

  @Test
  void theStatusHidesAPasswordThatTheBrokerQuotes() throws InterruptedException {
    publish(1);
    AmqpException invalid = new AmqpException("refused for " + ScriptedBroker.PASSWORD, true);

    got.take().answers().accept(new AmqpEvent.Closed(invalid));

    awaitStatus("lost", "1");
    assertThat(status("last_error").toString())
        .contains("refused for")
        .doesNotContain(ScriptedBroker.PASSWORD);
  }

  @Test
  void aLateOrRepeatedConfirmSettlesNoOtherMessage() throws InterruptedException {
    publish(1, 2);
    Got first = got.take();
    first.answers().accept(new AmqpEvent.Closed(new AmqpException("lost", false)));
    Got again = got.take();

    first.confirm(true);
    again.confirm(true);
    again.confirm(true);

    assertThat(List.of(again.body(), got.take().body())).containsExactly("1", "2");
    awaitStatus("in_flight", "1");
    assertThat(status("sent")).isEqualTo("1");
  }

  @Test
  void eventsBeyondTheBufferAndThoseLeftAtAPauseAreCounted() {
    String large = "x".repeat(20_000);
    publish(large, large, large, large, large);
    awaitStatus("lost_by_cause", "{buffer_full=3}");

    root.call("starling.rabbitmq.pause", "r").join();

    awaitStatus("lost_by_cause", "{buffer_full=3, stopped=2}");
  }

  @Test
  void eventsThatArePublishedDuringAPauseAreCounted() {
    root.call("starling.rabbitmq.pause", "r").join();
    awaitStatus("state", "paused");

    publish(1, 2, 3);

    awaitStatus("lost_by_cause", "{paused=3}");
  }

  @Test
  void everyEventIsSentOrCountedWhileTheRuleIsEdited() {
    int events = 0;
    for (int edit = 0; edit < 3; edit++) {
      root.call(
              "starling.rabbitmq.load",
              "{name: r, realm: shop, out: [{topic: com.t, exchange: x" + edit + "}]}")
          .join();
      for (int i = 0; i < 10; i++) {
        publish(events++);
      }
    }
    root.call("starling.rabbitmq.pause", "r").join();

    awaitStatus("lost", String.valueOf(events)); // The broker confirms nothing.
  }

  @Test
  void aDeadLetterReachesNoSessionThatItsEventExcludes() throws InterruptedException {
    root.call("starling.rabbitmq.delete", "r").join();
    root.call(
            "starling.rabbitmq.load",
            "{name: s, realm: shop, out: [{topic: com.u, exchange: x, on_nack: fail, dead_letter:"
                + " com.dead}]}")
        .join();
    awaitStatus("state", "idle");
    WampClient reader = node.join("shop", Authentication.anonymous());
    BlockingQueue<Object> letters = new LinkedBlockingQueue<>();
    reader.subscribe("com.dead", letter -> letters.add(letter.args().getFirst())).join();
    SessionInfo session = reader.session().orElseThrow();

    fail("user", new Receivers(null, Set.of(session.authid()), null, null, null, null));
    fail("session", Receivers.exceptFor(session.id()));
    fail("another user", new Receivers(null, Set.of("bob"), null, null, null, null));

    assertThat(letters.take()).isEqualTo("another user");
  }

  private void fail(String value, Receivers lists) throws InterruptedException {
    PublishOptions options = PublishOptions.DEFAULT.withReceivers(lists);
    publisher.publish(new PublishRequest("com.u", options, List.of(value), Map.of())).join();
    got.take().confirm(false);
  }
}
