package io.starling.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.contract.wire.AmqpBroker;
import io.starling.contract.wire.MqttSocket;
import io.starling.contract.wire.Wire;
import io.starling.postgres.testing.PostgresServer;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** The senders that decide for themselves what to do with a refused publication. */
final class RefusedSenders {

  private RefusedSenders() {}

  /** A way into the realm of {@link Faults}. */
  interface Sender {

    /**
     * Sends one message on each topic, and waits until the sender holds none of them.
     *
     * @return whether it has set a message aside
     */
    boolean send(List<String> topics) throws IOException;
  }

  /** An outbox table, with rows of one action. */
  record Rows(PostgresServer database, String action) implements Sender {

    @Override
    public boolean send(List<String> topics) {
      database.run(
          """
          INSERT INTO starling_outbox (action, revision, topic, args)
          SELECT ?, ?::bigint, unnest(string_to_array(?, ' ')), '[1]'
          """,
          action,
          action.equals("set") ? "1" : null,
          String.join(" ", topics));
      await()
          .until(
              () -> database.run("SELECT id FROM starling_outbox WHERE error IS NULL").isEmpty());
      return !database.run("DELETE FROM starling_outbox RETURNING id").isEmpty();
    }
  }

  /** The node's only bridge, which is durable and has a dead-letter topic. */
  record Bridge(Member node, WampClient publisher) implements Sender {

    @Override
    public boolean send(List<String> topics) {
      long letters = count("dead_letters");
      long settled = count("events") + letters + topics.size();
      topics.forEach(topic -> publisher.publish(topic, 1).join());
      await().until(() -> count("events") + count("dead_letters") == settled);
      return count("dead_letters") > letters;
    }

    private long count(String column) {
      Object row = ((List<?>) node.call("bridge.status").orFail()).getFirst();
      return ((Map<?, ?>) row).get("out") instanceof Map<?, ?> out
              && out.get(column) instanceof Long number
          ? number
          : 0;
    }
  }

  /** A RabbitMQ queue, whose rule takes the topic from the body. */
  static final class Queue implements Sender, AmqpBroker.Handler {
    private final CompletableFuture<AmqpBroker> consumer = new CompletableFuture<>();
    private final AtomicBoolean hasDeadLetter = new AtomicBoolean();
    private volatile long acknowledged;

    @Override
    public boolean send(List<String> topics) throws IOException {
      long last = acknowledged + topics.size();
      await().until(consumer::isDone);
      for (String topic : topics) {
        consumer.join().deliver(('"' + topic + '"').getBytes(UTF_8));
      }
      await().until(() -> acknowledged == last);
      return hasDeadLetter.getAndSet(false);
    }

    @Override
    public void consuming(AmqpBroker connection) {
      consumer.complete(connection);
    }

    @Override
    public void acknowledged(long tag) {
      acknowledged = tag;
    }

    @Override
    public void rejected() {
      hasDeadLetter.set(true);
    }

    @Override
    public void published(String routingKey, byte[] body) {
      hasDeadLetter.set(true);
    }

    @Override
    public String refusal(String credentials) {
      return null;
    }
  }

  /** An MQTT 3 client, which repeats a message if its connection closes before the PUBACK. */
  record Device(Member node) implements Sender {

    @Override
    public boolean send(List<String> topics) throws IOException {
      for (String topic : topics) {
        if (!isAcknowledged(topic)) {
          assertThat(isAcknowledged(topic)).as("the retry is acknowledged").isTrue();
        }
      }
      return false;
    }

    private boolean isAcknowledged(String topic) throws IOException {
      URI url = URI.create("tcp://" + node.node().listeners().get("mqtt").getFirst());
      try (Wire wire = Wire.connect(new InetSocketAddress(url.getHost(), url.getPort()))) {
        MqttSocket socket = new MqttSocket(wire);
        byte[] cleanSessionWithUser = {4, (byte) 0x82, 0, 0};
        socket.send(
            0x10,
            MqttSocket.string("MQTT"),
            cleanSessionWithUser,
            MqttSocket.string(""),
            MqttSocket.string("app"));
        assertThat(socket.receive().body().get(1)).as("the return code of CONNACK").isZero();
        socket.send(0x32, MqttSocket.string(topic.replace('.', '/')), new byte[] {0, 1, '1'});
        socket.receive();
        return true;
      } catch (EOFException _) {
        return false;
      }
    }
  }
}
