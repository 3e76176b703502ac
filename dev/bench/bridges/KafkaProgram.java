import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The programs of {@code kafka_bridge.py}. With the broker's address, it makes and checks records.
 * With a node's URL as well, it is the baseline. Kafka's topics are named like the node's.
 */
final class KafkaProgram {

  private static final Duration POLL = Duration.ofSeconds(1);
  private static final JsonFactory JSON = new JsonFactory();

  public static void main(String[] arguments) throws Exception {
    Commands.exitOnFailure();
    if (arguments.length == 1) {
      load(arguments[0]);
    } else {
      JsonRelay relay = new JsonRelay(arguments[1]);
      send(relay, producer(arguments[0]), "plain.out");
      receive(relay, consumer(arguments[0], "plain.in"), "plain.in");
      Commands.serve(Map.of());
    }
  }

  private static void send(JsonRelay relay, Producer<byte[], byte[]> producer, String topic) {
    relay.subscribe(
        SubscribeRequest.to(topic), (json, _) -> write(producer, topic, customer(json), json));
  }

  /** Parses the order only up to its customer. */
  private static byte[] customer(byte[] order) throws IOException {
    try (JsonParser parser = JSON.createParser(order)) {
      parser.nextToken();
      while (parser.nextValue() != JsonToken.END_OBJECT) {
        if (parser.currentName().equals("customer")) {
          return parser.getText().getBytes(UTF_8);
        }
        parser.skipChildren();
      }
      throw new IOException("the order has no customer");
    }
  }

  /** Publishes the records of a poll, and then commits them. */
  private static void receive(JsonRelay relay, Consumer<byte[], byte[]> consumer, String topic) {
    Commands.repeat(
        () -> {
          List<CompletableFuture<?>> published = new ArrayList<>();
          for (var record : consumer.poll(POLL)) {
            published.add(relay.publish(PublishRequest.to(topic), record.value()));
          }
          published.forEach(CompletableFuture::join);
          if (!published.isEmpty()) {
            consumer.commitAsync();
          }
        });
  }

  private static void load(String address) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
      List<String> names = List.of("bridge.in", "bridge.out", "plain.in", "plain.out");
      admin
          .createTopics(names.stream().map(it -> new NewTopic(it, 1, (short) 1)).toList())
          .all()
          .get();
    }
    Producer<byte[], byte[]> producer = producer(address);
    Consumer<byte[], byte[]> consumer = consumer(address, "bridge.out", "plain.out");
    BlockingQueue<byte[]> inbox = new LinkedBlockingQueue<>();
    Commands.repeat(() -> consumer.poll(POLL).forEach(record -> inbox.add(record.value())));
    Commands.serve(
        Map.of(
            "send",
            (topic, burst) -> {
              for (int id = 0; id < burst.count(); id++) {
                write(producer, topic, null, burst.order(id));
              }
            },
            "expect",
            (_, burst) -> burst.expectIn(inbox)));
  }

  private static void write(
      Producer<byte[], byte[]> producer, String topic, byte[] key, byte[] value) {
    producer.send(
        new ProducerRecord<>(topic, key, value),
        (_, failure) -> {
          if (failure != null) {
            Commands.exit(failure);
          }
        });
  }

  /** Has the bridge's settings. By default, it is idempotent and waits for all replicas. */
  private static Producer<byte[], byte[]> producer(String address) {
    return new KafkaProducer<>(
        Map.of(
            "bootstrap.servers",
            address,
            "batch.size",
            128 << 10,
            "max.in.flight.requests.per.connection",
            1),
        new ByteArraySerializer(),
        new ByteArraySerializer());
  }

  private static Consumer<byte[], byte[]> consumer(String address, String... topics) {
    Consumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                address,
                "group.id",
                topics[0],
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "enable.auto.commit",
                false),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());
    consumer.subscribe(List.of(topics));
    return consumer;
  }
}
