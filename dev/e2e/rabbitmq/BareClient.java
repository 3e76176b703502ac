import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * The baseline of {@code dev/run rabbitmq-trial cost}: RabbitMQ's Java client with its default
 * settings, doing the least that loses no message. Each line of the input is a command, {@code send
 * N} or {@code receive N}, and is echoed when it is done.
 */
final class BareClient {

  private static final String OUT = "bare";
  private static final String IN = "cost";
  private static final Map<String, Object> HEADERS =
      Map.of("x-starling-via", List.of("amqp:000000000000"));
  private static final int WINDOW = 1000;
  private static final int PREFETCH = 500;

  private BareClient() {}

  static void main(String[] arguments) throws Exception {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setHost("127.0.0.1");
    factory.setPort(Integer.parseInt(arguments[0]));
    try (Connection connection = factory.newConnection()) {
      for (String line = IO.readln(); line != null; line = IO.readln()) {
        int count = Integer.parseInt(line.substring(line.indexOf(' ') + 1));
        try (Channel channel = connection.createChannel()) {
          channel.queueDeclare(OUT, true, false, false, null);
          if (line.startsWith("send")) {
            send(channel, count);
          } else {
            receive(channel, count);
          }
        }
        IO.println(line);
      }
    }
  }

  private static void send(Channel channel, int count) throws Exception {
    channel.confirmSelect();
    for (int i = 1; i <= count; i++) {
      AMQP.BasicProperties properties =
          new AMQP.BasicProperties.Builder()
              .deliveryMode(2)
              .contentType("application/json")
              .timestamp(new Date())
              .headers(HEADERS)
              .messageId(Long.toString(System.nanoTime()))
              .build();
      byte[] body = ("{\"number\":" + i + ",\"item\":\"tea\"}").getBytes(StandardCharsets.UTF_8);
      channel.basicPublish("", OUT, true, properties, body);
      if (i % WINDOW == 0 || i == count) {
        channel.waitForConfirmsOrDie();
      }
    }
  }

  private static void receive(Channel channel, int count) throws Exception {
    Semaphore received = new Semaphore(0);
    channel.basicQos(PREFETCH);
    channel.basicConsume(
        IN,
        false,
        (_, delivery) -> {
          channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
          received.release();
        },
        (String _) -> {});
    received.acquire(count);
  }
}
