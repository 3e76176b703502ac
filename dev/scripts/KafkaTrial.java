import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The trials of {@code dev/scripts/kafka-trial}, with a real broker and packaged nodes. */
final class KafkaTrial {

  private static final int KEYS = 100;
  private static final int UNDER_WAY = 2_000;

  /** A broker that was killed first reads its log, which takes minutes on a busy machine. */
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

  private static final String FILLING = "x".repeat(100);

  private final BrokerAndNodes machines;

  private KafkaTrial(BrokerAndNodes machines) {
    this.machines = machines;
  }

  public static void main(String[] args) throws Exception {
    BrokerAndNodes machines = new BrokerAndNodes(Path.of(args[0]), args[1], args[2]);
    Runtime.getRuntime().addShutdownHook(new Thread(machines::end));
    KafkaTrial trial = new KafkaTrial(machines);
    int amount = Integer.parseInt(args[4]);
    switch (args[3]) {
      case "load" -> trial.load(amount);
      case "backlog" -> trial.backlog(amount);
      case "outage" -> trial.outage(amount);
      case "takeover" -> trial.takeover(amount);
      default -> throw new IllegalArgumentException("no trial " + args[3]);
    }
    System.exit(0);
  }

  // ---------------------------------------------------------------------------- what arrives

  /** Checks that each number of each key arrives once at least, and first in its order. */
  private static final class Tally {
    private final long[] next = new long[KEYS];
    private long distinct;
    private long duplicates;
    private long gaps;

    synchronized void add(int key, long number) {
      if (number < next[key]) {
        duplicates++;
      } else {
        gaps += number == next[key] ? 0 : 1;
        next[key] = number + 1;
        distinct++;
      }
    }

    synchronized long distinct() {
      return distinct;
    }

    synchronized void print(String way, long expected) {
      System.out.printf(
          "%-9s %,d of %,d arrived, %,d twice, %,d out of order or missing%n",
          way, distinct, expected, duplicates, gaps);
      if (distinct != expected || gaps != 0) {
        System.exit(1);
      }
    }
  }

  private static byte[] json(int key, long number) {
    return ("[" + key + "," + number + ",\"" + FILLING + "\"]").getBytes(StandardCharsets.UTF_8);
  }

  private static void take(Tally tally, String value) {
    int comma = value.indexOf(',');
    tally.add(
        Integer.parseInt(value, 1, comma, 10),
        Long.parseLong(value, comma + 1, value.indexOf(',', comma + 1), 10));
  }

  /** Publishes events; after a refusal nothing of what follows may have been taken. */
  private static void publish(WampClient client, int from, int to, long pauseNanos)
      throws Exception {
    Semaphore room = new Semaphore(UNDER_WAY);
    AtomicLong refused = new AtomicLong();
    for (int i = from; i < to; i++) {
      room.acquire();
      client
          .publish(
              PublishRequest.to("com.out")
                  .withArgs(List.of((long) i % KEYS, (long) i / KEYS, FILLING))
                  .withAcknowledge())
          .whenComplete(
              (_, failure) -> {
                refused.addAndGet(failure == null ? 0 : 1);
                room.release();
              });
      if (pauseNanos > 0) {
        TimeUnit.NANOSECONDS.sleep(pauseNanos);
      }
    }
    room.acquire(UNDER_WAY);
    if (refused.get() > 0) {
      System.out.println(refused + " events were refused");
    }
  }

  private Tally readOut(long expected) {
    Tally tally = new Tally();
    try (KafkaConsumer<byte[], byte[]> consumer =
        consumer(machines.brokerAddress(), "trial-" + expected)) {
      consumer.subscribe(List.of("out"));
      long last = System.nanoTime();
      while (tally.distinct() < expected && System.nanoTime() - last < PATIENCE_NANOS) {
        for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
          take(tally, new String(record.value(), StandardCharsets.UTF_8));
          last = System.nanoTime();
        }
      }
    }
    return tally;
  }

  private static void subscribe(WampClient client, Tally tally) {
    client
        .subscribe(
            SubscribeRequest.to("com.in"),
            event -> {
              List<?> value = (List<?>) event.args().getFirst();
              tally.add(((Long) value.get(0)).intValue(), (Long) value.get(1));
            })
        .join();
  }

  private static void await(Tally tally, long expected) throws InterruptedException {
    long last = System.nanoTime();
    for (long seen = 0; tally.distinct() < expected; Thread.sleep(50)) {
      if (tally.distinct() > seen) {
        seen = tally.distinct();
        last = System.nanoTime();
      } else if (System.nanoTime() - last > PATIENCE_NANOS) {
        return;
      }
    }
  }

  // ---------------------------------------------------------------------------- other programs

  private static KafkaProducer<byte[], byte[]> producer(String address) {
    return new KafkaProducer<>(
        Map.of(
            "bootstrap.servers", address,
            "acks", "all",
            "linger.ms", "5",
            "batch.size", "131072",
            "max.in.flight.requests.per.connection", "1",
            "delivery.timeout.ms", "2147483647",
            "max.block.ms", "600000"),
        new ByteArraySerializer(),
        new ByteArraySerializer());
  }

  private static KafkaConsumer<byte[], byte[]> consumer(String address, String group) {
    return new KafkaConsumer<>(
        Map.of("bootstrap.servers", address, "group.id", group, "auto.offset.reset", "earliest"),
        new ByteArrayDeserializer(),
        new ByteArrayDeserializer());
  }

  private static void write(KafkaProducer<byte[], byte[]> producer, String topic, int i) {
    Future<?> _ =
        producer.send(
            new ProducerRecord<>(
                topic,
                Integer.toString(i % KEYS).getBytes(StandardCharsets.UTF_8),
                json(i % KEYS, i / KEYS)));
  }

  // ---------------------------------------------------------------------------- the trials

  /** The CPU time for records that wait in Kafka. The first half warms the node up. */
  private void backlog(int count) throws Exception {
    machines.startBroker();
    machines.startNodes(1);
    Tally heard = new Tally();
    subscribe(machines.connect(0), heard);
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            machines.brokerAddress(),
            "transactional.id",
            "backlog",
            "transaction.timeout.ms",
            600_000,
            "batch.size",
            131_072,
            "max.in.flight.requests.per.connection",
            1);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer.initTransactions();
      producer.beginTransaction(); // The node gets all records at once.
      for (int i = 0; i < count; i++) {
        write(producer, "in", i);
      }
      producer.commitTransaction();
    }
    await(heard, count / 2);
    long rest = count - heard.distinct();
    double before = machines.nodeSeconds();
    await(heard, count);
    heard.print("backlog", count);
    System.out.printf(
        "          %.2f us of the node's processor for a record%n",
        (machines.nodeSeconds() - before) * 1e6 / rest);
  }

  /** Events and records, each way with a restart of the broker in the middle. */
  private void load(int count) throws Exception {
    machines.startBroker();
    machines.startNodes(1);
    WampClient client = machines.connect(0);
    publish(client, 0, count, 0);
    readOut(count).print("to Kafka", count);

    Tally heard = new Tally();
    subscribe(client, heard);
    try (KafkaProducer<byte[], byte[]> producer = producer(machines.brokerAddress())) {
      for (int i = 0; i < count; i++) {
        write(producer, "in", i);
      }
      await(heard, count);
      heard.print("from", count);

      Thread restart = restartSoon();
      publish(client, count, 2 * count, 0);
      restart.join();
      readOut(2L * count).print("restart, to Kafka", 2L * count);
      restart = restartSoon();
      for (int i = count; i < 2 * count; i++) {
        write(producer, "in", i);
      }
      restart.join();
      await(heard, 2L * count);
      heard.print("restart, from Kafka", 2L * count);
    }
  }

  private Thread restartSoon() {
    return Thread.startVirtualThread(
        () -> {
          try {
            Thread.sleep(2_000);
            machines.killBroker();
            machines.startBroker();
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        });
  }

  /** Events that are published while Kafka is away. */
  private void outage(int seconds) throws Exception {
    machines.startBroker();
    machines.startNodes(1);
    WampClient client = machines.connect(0);
    publish(client, 0, 100_000, 0);
    machines.killBroker();
    int sent = 100_000;
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    for (int part = 0; part < 10; part++) {
      long partEnd = end - TimeUnit.SECONDS.toNanos(seconds) / 10 * (9 - part);
      while (System.nanoTime() < partEnd) {
        publish(client, sent, sent + 1_000, 500_000);
        sent += 1_000;
      }
      System.out.printf("%,d events, the node has %d MB%n", sent, machines.nodeMegabytes());
    }
    machines.startBroker();
    readOut(sent).print("to Kafka", sent);
  }

  /** The node that reads from Kafka is killed, one of three. */
  private void takeover(int seconds) throws Exception {
    machines.startBroker();
    machines.startNodes(3);
    Tally heard = new Tally();
    subscribe(machines.connect(0), heard);
    int written = 0;
    long slowest = 0;
    try (KafkaProducer<byte[], byte[]> producer = producer(machines.brokerAddress())) {
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
      while (System.nanoTime() < end) {
        written = write(producer, written, heard);
      }
      for (int victim = 1; victim < 3; victim++) {
        machines.killNode(victim);
        long killed = System.nanoTime();
        written = write(producer, written, heard);
        slowest = Math.max(slowest, System.nanoTime() - killed);
        System.out.printf(
            "node%d was killed; after %.1f s all records arrive again%n",
            victim, (System.nanoTime() - killed) / 1e9);
      }
    }
    heard.print("from", written);
    if (slowest > 10_000_000_000L) {
      System.exit(1);
    }
  }

  /** Writes one record for each key, and waits until all have arrived. */
  private static int write(KafkaProducer<byte[], byte[]> producer, int from, Tally heard)
      throws InterruptedException {
    for (int i = from; i < from + KEYS; i++) {
      write(producer, "in", i);
    }
    producer.flush();
    await(heard, from + KEYS);
    return from + KEYS;
  }
}
