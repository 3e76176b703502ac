package io.starling.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.kit.testing.SmallNode;
import io.starling.settings.ByteSize;
import io.starling.settings.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** A broker that responds when and how a test says. */
final class ScriptedBroker implements AmqpClient {
  static final String PASSWORD = "the broker's password";

  /** A message that the broker has received. */
  record Got(long tag, AmqpMessage message, Consumer<AmqpEvent> answers) {
    String body() {
      return new String(message.body(), UTF_8);
    }

    void confirm(boolean isAccepted) {
      answers.accept(new AmqpEvent.Confirmed(tag, false, isAccepted));
    }
  }

  final BlockingQueue<Got> got = new LinkedBlockingQueue<>();

  /** The bodies that each new consumer receives. */
  final List<String> queued = new CopyOnWriteArrayList<>();

  /** The bodies in the stream {@code log}, by offset. */
  volatile List<String> stream = List.of();

  /** Runs on the consumer's thread with each {@code ack}, {@code reject} and {@code close}. */
  volatile Consumer<String> onRequest = _ -> {};

  /** Starts a node with the realm {@code shop}. Two of its connections name the same broker. */
  SmallNode startNode() {
    Map<String, ConnectionSettings> connections =
        Map.of("default", at("amqp://one"), "alias", at("amqp://one"), "other", at("amqp://two"));
    RabbitSettings settings = new RabbitSettings(connections, List.of(), new ByteSize(64 << 10));
    return SmallNode.start(
        "realms: [{uri: shop, security_enabled: false, event_history: [{uri: com.dead, durable:"
            + " true}]}]",
        (_, context) -> RabbitProvider.open(settings, context, () -> this));
  }

  private static ConnectionSettings at(String url) {
    return new ConnectionSettings(
        List.of(url), new ConnectionSettings.Login("ann", Secret.of(PASSWORD)), null);
  }

  @Override
  public AmqpChannel open(Target target, Consumer<AmqpEvent> events) {
    return new Channel(events);
  }

  private final class Channel implements AmqpChannel {
    private final Consumer<AmqpEvent> answers;
    private final List<Got> buffered = new ArrayList<>();
    private long tag;

    Channel(Consumer<AmqpEvent> answers) {
      this.answers = answers;
    }

    @Override
    public void publish(AmqpMessage message) {
      buffered.add(new Got(++tag, message, answers));
    }

    @Override
    public void flush() {
      got.addAll(buffered);
      buffered.clear();
    }

    @Override
    public void declareExchange(String name, String type) {}

    @Override
    public boolean declareQueue(String name, Map<String, Object> arguments) {
      return true;
    }

    @Override
    public boolean isStream(String queue) {
      return queue.equals("log");
    }

    @Override
    public void bind(String queue, String exchange, String routingKey) {}

    @Override
    public void beginPublishing(String exchange) {}

    @Override
    public void consume(String queue, int prefetch, StreamPosition start) {
      List<String> bodies = stream;
      long first = start instanceof StreamPosition.After after ? after.offset() : 0;
      for (long offset = first; start != null && offset < bodies.size(); offset++) {
        byte[] body = bodies.get((int) offset).getBytes(UTF_8);
        Map<String, Object> headers = Map.of(AmqpMessage.STREAM_OFFSET, offset);
        answers.accept(
            new AmqpEvent.Delivered(
                ++tag, new AmqpMessage("", queue, Map.of(), headers, body), body.length));
      }
      for (String body : queued) {
        AmqpMessage message = new AmqpMessage("", queue, Map.of(), Map.of(), body.getBytes(UTF_8));
        answers.accept(new AmqpEvent.Delivered(++tag, message, message.body().length));
      }
    }

    @Override
    public void acknowledge(long delivery) {
      onRequest.accept("ack");
    }

    @Override
    public void reject(long delivery) {
      onRequest.accept("reject");
    }

    @Override
    public void close() {
      onRequest.accept("close");
    }
  }
}
