import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The programs of {@code rabbitmq_bridge.py}. With the broker's port, it makes and checks messages.
 * With a node's URL as well, it is the baseline. Queues are named like their topics.
 */
final class RabbitProgram {

  private static final int PREFETCH = 500;

  public static void main(String[] arguments) throws Exception {
    Commands.exitOnFailure();
    ConnectionFactory factory = new ConnectionFactory();
    factory.setHost("127.0.0.1");
    factory.setPort(Integer.parseInt(arguments[0]));
    if (arguments.length == 1) {
      load(factory.newConnection());
    } else {
      JsonRelay relay = new JsonRelay(arguments[1]);
      send(relay, factory.newConnection().createChannel(), "durable.plain.out");
      receive(relay, factory.newConnection().createChannel(), "plain.in");
      Commands.serve(Map.of());
    }
  }

  private static void send(JsonRelay relay, Channel channel, String topic) throws IOException {
    ConcurrentNavigableMap<Long, byte[]> unconfirmed = new ConcurrentSkipListMap<>();
    channel.confirmSelect();
    channel.addConfirmListener(
        (tag, isMultiple) -> unconfirmed.subMap(isMultiple ? 0 : tag, true, tag, true).clear(),
        (_, _) -> Commands.exit(new IOException("RabbitMQ has refused a message")));
    channel.addReturnListener(_ -> Commands.exit(new IOException("a message has no queue")));
    relay.subscribe(
        SubscribeRequest.to(topic).withAfter("now"),
        (json, publication) -> {
          unconfirmed.put(channel.getNextPublishSeqNo(), json);
          channel.basicPublish("", topic, true, properties(publication, 2), json);
        });
  }

  /** Publishes the messages that have arrived, and then acknowledges them together. */
  private static void receive(JsonRelay relay, Channel channel, String topic) throws IOException {
    BlockingQueue<Delivery> inbox = new LinkedBlockingQueue<>();
    channel.basicQos(PREFETCH);
    channel.basicConsume(topic, false, (_, message) -> inbox.add(message), (String _) -> {});
    Commands.repeat(
        () -> {
          List<Delivery> batch = new ArrayList<>(List.of(inbox.take()));
          inbox.drainTo(batch);
          List<CompletableFuture<?>> published = new ArrayList<>();
          for (Delivery message : batch) {
            Map<String, Object> id = Map.of("x_id", message.getProperties().getMessageId());
            published.add(
                relay.publish(PublishRequest.to(topic).withAttributes(id), message.getBody()));
          }
          published.forEach(CompletableFuture::join);
          channel.basicAck(batch.getLast().getEnvelope().getDeliveryTag(), true);
        });
  }

  private static void load(Connection connection) throws Exception {
    Channel channel = connection.createChannel();
    BlockingQueue<byte[]> inbox = new LinkedBlockingQueue<>();
    for (String queue : List.of("bridge.in", "plain.in")) {
      channel.queueDeclare(queue, true, false, false, Map.of());
    }
    for (String queue : List.of("durable.bridge.out", "durable.plain.out")) {
      channel.queueDeclare(queue, true, false, false, Map.of());
      channel.basicConsume(queue, true, (_, it) -> inbox.add(it.getBody()), (String _) -> {});
    }
    Commands.serve(
        Map.of(
            "send",
            (queue, burst) -> {
              for (int id = 0; id < burst.count(); id++) {
                channel.basicPublish("", queue, properties(System.nanoTime(), 1), burst.order(id));
              }
            },
            "expect",
            (_, burst) -> burst.expectIn(inbox)));
  }

  private static AMQP.BasicProperties properties(long id, int deliveryMode) {
    return new AMQP.BasicProperties.Builder()
        .messageId(Long.toString(id))
        .timestamp(new Date())
        .contentType("application/json")
        .deliveryMode(deliveryMode)
        .build();
  }
}
