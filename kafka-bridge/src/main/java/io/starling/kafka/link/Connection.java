package io.starling.kafka.link;

import io.starling.kafka.feature.KafkaLoginSettings;
import io.starling.kit.secret.SecretMask;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.Tracer;
import io.starling.settings.Secret;
import io.starling.wamp.text.FailureText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * A configured Kafka connection, and the factory of its clients. Clients are created with a
 * switched context class loader, because Kafka's library looks up its own classes there.
 *
 * <p>Threads: safe for all; the producer is shared, and a consumer belongs to its caller.
 */
public final class Connection implements AutoCloseable {

  /** The cause of an outage for which the library reports nothing but timeouts. */
  public static final String NO_ANSWER = "no broker answers; check the brokers and the network";

  static final Set<String> OF_PRODUCERS = withOwnClasses(ProducerConfig::configNames);
  static final Set<String> OF_CONSUMERS = withOwnClasses(ConsumerConfig::configNames);

  /** The password in the property {@code sasl.jaas.config}. */
  private static final Pattern PASSWORD =
      Pattern.compile("\\bpassword=\"((?:[^\"\\\\]++|\\\\.)*+)\"");

  private final String name;
  private final String node;
  private final Map<String, String> properties;
  private final Tracer tracer;
  private final BrokerAccess access;
  private final MemoryBudget budget;
  private final ConsumerMemory consumerMemory;
  private final ProtocolProbe probe;
  private final SharedProducer producer = new SharedProducer(this::makeProducer);
  private final TopicIds topicIds = new TopicIds(this::makeAdmin);

  /** The user of the producer and the admin client; null before their first use. */
  private final AtomicReference<BrokerAccess.@Nullable KafkaUser> sharedUser =
      new AtomicReference<>();

  /**
   * Opens nothing yet.
   *
   * @param node this node's name, for the default {@code client.id}
   * @param properties the Kafka client properties
   * @param tracer traces the records sent and received
   * @param consumerMemory is shared by all connections of the node
   */
  public Connection(
      String name,
      String node,
      Map<String, String> properties,
      Tracer tracer,
      BrokerAccess access,
      MemoryBudget budget,
      ConsumerMemory consumerMemory) {
    this.consumerMemory = consumerMemory;
    this.budget = budget;
    this.name = name;
    this.node = node;
    this.properties = Map.copyOf(properties);
    this.probe = new ProtocolProbe(properties, access);
    this.tracer = tracer;
    this.access = access;
  }

  /** Returns the budget that is charged with the payloads parsed for this connection. */
  public MemoryBudget budget() {
    return budget;
  }

  ConsumerMemory consumerMemory() {
    return consumerMemory;
  }

  /** Describes a failure and its root cause, such as an invalid certificate, without secrets. */
  public String describe(Throwable failure) {
    String text = FailureText.of(failure);
    String root = FailureText.of(rootCause(failure));
    return withoutPassword(text.contains(root) ? text : text + ": " + root);
  }

  private static Throwable rootCause(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause != null ? rootCause(cause) : failure;
  }

  /** Returns a broker's error without the node's password, in case the broker has quoted it. */
  public String withoutPassword(String error) {
    List<Secret> passwords =
        PASSWORD
            .matcher(properties.getOrDefault(SaslConfigs.SASL_JAAS_CONFIG, ""))
            .results()
            .map(found -> Secret.of(found.group(1).replaceAll("\\\\(.)", "$1")))
            .toList();
    KafkaLoginSettings login = access.login();
    return SecretMask.forData(login == null ? passwords : List.of(login.password())).hide(error);
  }

  /** Returns the name in the configuration. */
  public String name() {
    return name;
  }

  public Tracer tracer() {
    return tracer;
  }

  /**
   * Returns the lazily created producer. If it has been replaced, all records that were pending in
   * the previous one have already failed.
   *
   * @throws KafkaException if it cannot be created now, for example if no broker name resolves
   */
  public Producer<byte[], byte[]> producer() {
    followUser();
    return producer.get();
  }

  BrokerAccess.KafkaUser user() {
    return access.user();
  }

  /** Reconnects after a user change, because the old user's permissions may be revoked soon. */
  private void followUser() {
    BrokerAccess.KafkaUser user = user();
    BrokerAccess.KafkaUser before = sharedUser.get();
    if (!user.equals(before) && sharedUser.compareAndSet(before, user) && before != null) {
      topicIds.reconnect();
      producer.retire();
    }
  }

  /** Replaces a producer that has thrown an exception. */
  public void discard(Producer<byte[], byte[]> broken, RuntimeException thrown) {
    producer.discard(broken, thrown);
  }

  private void checkBeforeConnecting() {
    access.outbound().requireOpen(KafkaException::new);
    probe.check();
  }

  private Producer<byte[], byte[]> makeProducer() {
    checkBeforeConnecting();
    Map<String, Object> settings = new HashMap<>();
    settings.put(ProducerConfig.LINGER_MS_CONFIG, "5");
    settings.put(ProducerConfig.BATCH_SIZE_CONFIG, String.valueOf(ProducerBuffer.BATCH_SIZE));
    // A broker that does not know a topic yet may refuse a batch and take the next one. It then
    // refuses the first for ever, because their sequence is broken.
    settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, "1");
    settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, String.valueOf(Integer.MAX_VALUE));
    settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, "1000");
    settings.putAll(ofClient(OF_PRODUCERS, OF_CONSUMERS));
    access.addTo(settings);
    settings.put(ProducerConfig.ACKS_CONFIG, "all");
    settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, "true");
    return withOwnClasses(() -> new SplitSafeProducer(settings));
  }

  /**
   * Sends a record. The producer accepts it only once it has the topic's metadata, which can take
   * several attempts.
   *
   * @param patience how long to keep trying
   * @return the record's partition and offset
   */
  public CompletableFuture<RecordMetadata> send(
      ProducerRecord<byte[], byte[]> made, Duration patience) {
    long end = System.nanoTime() + patience.toNanos();
    while (true) {
      CompletableFuture<RecordMetadata> sent = new CompletableFuture<>();
      Producer<byte[], byte[]> present = producer();
      try {
        Future<RecordMetadata> _ =
            present.send(
                made,
                (place, failure) -> {
                  if (failure == null) {
                    sent.complete(place);
                  } else {
                    sent.completeExceptionally(failure);
                  }
                });
      } catch (KafkaException | IllegalStateException thrown) {
        if (!present.equals(producer())) {
          continue; // It was retired before it took the record.
        }
        discard(present, thrown);
        throw thrown;
      }
      boolean isTaken =
          !sent.isCompletedExceptionally() || !(sent.exceptionNow() instanceof TimeoutException);
      if (isTaken || System.nanoTime() - end > 0) {
        return sent;
      }
    }
  }

  /**
   * Creates a consumer without auto-commit.
   *
   * @param group null for a consumer with manually assigned partitions
   * @param fetchSize applies unless the properties set {@code fetch.max.bytes}
   * @param deserializer for keys and values
   */
  KafkaConsumer<byte[], byte[]> consumer(
      @Nullable String group, int fetchSize, Deserializer<byte[]> deserializer) {
    checkBeforeConnecting();
    Map<String, Object> settings = group == null ? withoutGroup() : inGroup(group);
    access.addTo(settings);
    settings.putIfAbsent(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, fetchSize);
    // With the library's default, an added partition stays unread for five minutes, without a lag.
    settings.putIfAbsent(ConsumerConfig.METADATA_MAX_AGE_CONFIG, "30000");
    settings.putIfAbsent(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
    settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
    return withOwnClasses(() -> new KafkaConsumer<>(settings, deserializer, deserializer));
  }

  /** A member of a group fails if it has no valid position. */
  private Map<String, Object> inGroup(String group) {
    Map<String, Object> settings = new HashMap<>();
    if (!"consumer".equalsIgnoreCase(properties.get(ConsumerConfig.GROUP_PROTOCOL_CONFIG))) {
      // In the newer protocol the brokers decide about these, and the library refuses them.
      settings.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, "6000");
      settings.put(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, "2000");
      settings.put(
          ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
          "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");
    }
    settings.putAll(ofConsumer());
    settings.put(ConsumerConfig.GROUP_ID_CONFIG, group);
    settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
    return settings;
  }

  private Map<String, Object> withoutGroup() {
    Map<String, Object> settings = new HashMap<>(ofConsumer());
    settings.keySet().removeIf(key -> key.startsWith("group."));
    settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"); // For a recreated topic.
    return settings;
  }

  private Map<String, String> ofConsumer() {
    return ofClient(OF_CONSUMERS, OF_PRODUCERS);
  }

  public TopicIds topicIds() {
    followUser();
    return topicIds;
  }

  private Admin makeAdmin() {
    checkBeforeConnecting();
    Map<String, Object> settings = new HashMap<>(ofConsumer());
    access.addTo(settings);
    return withOwnClasses(() -> Admin.create(settings));
  }

  /** Returns how many records the producer has sent again, because Kafka had not confirmed them. */
  public double retries() {
    return producer.retries();
  }

  /** Sums a metric, which may exist once per broker, and skips its per-topic variants. */
  public static double sum(Map<MetricName, ? extends Metric> metrics, String name) {
    double sum = 0;
    for (Map.Entry<MetricName, ? extends Metric> metric : metrics.entrySet()) {
      if (metric.getKey().name().equals(name)
          && !metric.getKey().tags().containsKey("topic")
          && metric.getValue().metricValue() instanceof Double count) {
        sum += count;
      }
    }
    return sum;
  }

  /** Returns whether a client's metrics show a connection to any broker. */
  public static boolean isConnected(Map<MetricName, ? extends Metric> metrics) {
    return sum(metrics, "connection-count") > 0;
  }

  /** Returns how many broker connections a client has opened, according to its metrics. */
  public static double opened(Map<MetricName, ? extends Metric> metrics) {
    return sum(metrics, "connection-creation-total");
  }

  /** Omits the other client type's properties, which would cause warnings. */
  private Map<String, String> ofClient(Set<String> own, Set<String> others) {
    Map<String, String> rest = new HashMap<>(properties);
    rest.keySet().removeIf(key -> others.contains(key) && !own.contains(key));
    rest.putIfAbsent("client.id", "starling-" + node);
    return rest;
  }

  /** Calls Kafka's library with its own class loader. */
  static <T> T withOwnClasses(Supplier<T> making) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(KafkaProducer.class.getClassLoader());
    try {
      return making.get();
    } catch (KafkaException | LinkageError e) { // Its own message only says that creation failed.
      Throwable cause = rootCause(e);
      throw new KafkaException(e instanceof Error ? cause.toString() : cause.getMessage(), e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /** Closes the clients, after a short wait for records in flight. */
  @Override
  public void close() {
    topicIds.close();
    producer.close();
  }
}
