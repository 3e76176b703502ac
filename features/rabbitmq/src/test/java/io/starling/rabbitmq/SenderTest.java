package io.starling.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.gateway.testing.SmallNode;
import io.starling.settings.ByteSize;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Live events, and a broker that answers when and how the test says. */
@Timeout(120)
class SenderTest {

  /** A message that the broker has got. */
  private record Got(long tag, AmqpMessage message, Consumer<AmqpEvent> answers) {
    String body() {
      return new String(message.body(), UTF_8);
    }

    void confirm(boolean isAccepted) {
      answers.accept(new AmqpEvent.Confirmed(tag, false, isAccepted));
    }
  }

  private final class ScriptedChannel implements AmqpChannel {
    private final Consumer<AmqpEvent> answers;
    private long tag;

    ScriptedChannel(Consumer<AmqpEvent> answers) {
      this.answers = answers;
    }

    @Override
    public void publish(AmqpMessage message) {
      got.add(new Got(++tag, message, answers));
    }

    @Override
    public void declareExchange(String name, String type) {}

    @Override
    public void declareQueue(String name, Map<String, Object> arguments) {}

    @Override
    public void bind(String queue, String exchange, String routingKey) {}

    @Override
    public void beginPublishing(String exchange) {}

    @Override
    public void consume(String queue, int prefetch) {}

    @Override
    public void acknowledge(long delivery) {}

    @Override
    public void reject(long delivery) {}

    @Override
    public void close() {}
  }

  private final BlockingQueue<Got> got = new LinkedBlockingQueue<>();
  private SmallNode node;
  private WampClient root;
  private WampClient publisher;

  @BeforeEach
  void start() {
    ConnectionSettings connection = new ConnectionSettings(List.of("amqp://scripted"), null, null);
    RabbitSettings settings =
        new RabbitSettings(Map.of("default", connection), List.of(), new ByteSize(64 << 10));
    AmqpClient client = (_, answers) -> new ScriptedChannel(answers);
    node =
        SmallNode.start(
            "realms: [{uri: shop, security_enabled: false}]",
            (_, context) -> new RabbitFeature(settings, context, () -> client));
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
}
