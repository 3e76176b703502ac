package io.starling.kafka;

import io.starling.testing.FreePorts;
import io.starling.testing.TierGuard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A broker of Kafka in a process of its own, which tests can kill and start again. It keeps its
 * port and what it was given.
 *
 * <p>The build writes the class path of the broker to {@code target/broker.classpath}.
 */
public final class TestBroker implements AutoCloseable {

  private static final Path CLASS_PATH =
      Path.of(
          Files.isDirectory(Path.of("../kafka-bridge")) ? ".." : "../..",
          "kafka-bridge/target/broker.classpath");
  private static final Duration START_MAX = Duration.ofMinutes(2);

  /** A broker spends most of its CPU time on starting, so these options shorten the start. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx512m",
          "-XX:+UseSerialGC",
          "-XX:MetaspaceSize=128m",
          "-XX:TieredStopAtLevel=1",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote");

  /** What logs clients in with a name and a password. */
  static final String SCRAM_LOGIN = "org.apache.kafka.common.security.scram.ScramLoginModule";

  private static @Nullable TestBroker shared;

  private final Path directory;
  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private @Nullable Process process;

  /** Prepares a broker in an empty directory; {@link #start} follows. */
  public TestBroker(Path directory) {
    this(directory, Map.of(), "");
  }

  /**
   * Prepares a broker that has further listeners.
   *
   * @param protocols of the further listeners, by their names in capitals
   * @param properties of the broker for them
   */
  public TestBroker(Path directory, Map<String, String> protocols, String properties) {
    this.directory = directory;
    List<String> names = new ArrayList<>(List.of("PLAINTEXT", "CONTROLLER"));
    names.addAll(protocols.keySet());
    try {
      for (String name : names) {
        ports.put(name, FreePorts.next());
      }
      configure(protocols, properties);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * A broker that runs as long as the tests do, for all that neither end it nor list its topics. It
   * also listens as {@code SCRAM}, where clients have to log in. Each test needs topic names that
   * no other test class uses.
   */
  public static synchronized TestBroker shared() {
    TestBroker present = shared;
    if (present == null) {
      try {
        present =
            new TestBroker(
                    Files.createTempDirectory("kafka"),
                    Map.of("SCRAM", "SASL_PLAINTEXT"),
                    """
                    listener.name.scram.sasl.enabled.mechanisms=SCRAM-SHA-256
                    listener.name.scram.scram-sha-256.sasl.jaas.config=%s required;
                    """
                        .formatted(SCRAM_LOGIN))
                .start();
        present.upgradeProtocols();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      Runtime.getRuntime().addShutdownHook(new Thread(present::kill));
      shared = present;
    }
    return present;
  }

  private String listeners(String without) {
    return ports.entrySet().stream()
        .filter(listener -> !listener.getKey().equals(without))
        .map(listener -> listener.getKey() + "://127.0.0.1:" + listener.getValue())
        .collect(Collectors.joining(","));
  }

  private void configure(Map<String, String> protocols, String properties) throws IOException {
    Path log = Files.createDirectories(directory.resolve("log"));
    Files.writeString(
        log.resolve("meta.properties"),
        """
        version=1
        cluster.id=c3RhcmxpbmctdGVzdHMtMQ
        node.id=1
        """);
    Files.writeString(
        directory.resolve("server.properties"),
        """
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@127.0.0.1:%1$d
        listeners=%2$s
        advertised.listeners=%3$s
        listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT%4$s
        controller.listener.names=CONTROLLER
        log.dirs=%5$s
        num.partitions=4
        offsets.topic.replication.factor=1
        offsets.topic.num.partitions=4
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        transaction.state.log.num.partitions=1
        group.initial.rebalance.delay.ms=0
        group.consumer.heartbeat.interval.ms=500
        group.consumer.min.heartbeat.interval.ms=500
        broker.session.timeout.ms=4000
        broker.heartbeat.interval.ms=500
        log.cleaner.dedupe.buffer.size=2097152
        %6$s
        """
            .formatted(
                ports.get("CONTROLLER"),
                listeners(""),
                listeners("CONTROLLER"),
                protocols.entrySet().stream()
                    .map(listener -> "," + listener.getKey() + ":" + listener.getValue())
                    .collect(Collectors.joining()),
                log.toAbsolutePath(),
                properties));
  }

  /**
   * Adds a listener with SCRAM-SHA-512 that clients reach through a proxy. Call it before the
   * start.
   */
  public void addScramListener(String name, int port, String proxy) throws IOException {
    Path file = directory.resolve("server.properties");
    Files.writeString(
        file,
        Files.readString(file)
                .replace("\nlisteners=", "\nlisteners=" + name + "://127.0.0.1:" + port + ",")
                .replace(
                    "advertised.listeners=", "advertised.listeners=" + name + "://" + proxy + ",")
                .replace("protocol.map=", "protocol.map=" + name + ":SASL_PLAINTEXT,")
            + "listener.name.%s.scram-sha-512.sasl.jaas.config=%s required;\n"
                .formatted(name.toLowerCase(Locale.ROOT), SCRAM_LOGIN));
  }

  /**
   * Makes it the second broker of another one's cluster, behind a proxy. Call it before the start.
   */
  void join(TestBroker first, int proxyPort) throws IOException {
    Files.writeString(
        directory.resolve("log/meta.properties"), "node.id=2\n", StandardOpenOption.APPEND);
    Files.writeString(
        directory.resolve("server.properties"),
        """
        process.roles=broker
        node.id=2
        controller.quorum.voters=1@%s
        listeners=PLAINTEXT://%s
        advertised.listeners=PLAINTEXT://127.0.0.1:%d
        """
            .formatted(first.address("CONTROLLER"), address(), proxyPort),
        StandardOpenOption.APPEND);
  }

  /** The address for clients. */
  public String address() {
    return address("PLAINTEXT");
  }

  /** The address of a listener. */
  public String address(String listener) {
    return "127.0.0.1:" + port(listener);
  }

  int port(String listener) {
    return Objects.requireNonNull(ports.get(listener), listener);
  }

  /** Starts it, and returns when it takes connections. */
  public TestBroker start() {
    TierGuard.requireTier("a Kafka broker");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_OPTIONS);
    command.add("-cp");
    try {
      command.add(Files.readString(CLASS_PATH).strip());
      command.addAll(List.of("kafka.Kafka", directory.resolve("server.properties").toString()));
      process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(directory.resolve("output").toFile())
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Awaitility.await().atMost(START_MAX).until(this::isOpen);
    return this;
  }

  /** Has it speak the newest protocols, as a broker does whose disk was formatted for it. */
  void upgradeProtocols() {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", address()))) {
      Map<String, SupportedVersionRange> known =
          admin.describeFeatures().featureMetadata().get().supportedFeatures();
      for (String feature : List.of("metadata.version", "group.version")) {
        FeatureUpdate newest =
            new FeatureUpdate(known.get(feature).maxVersion(), FeatureUpdate.UpgradeType.UPGRADE);
        admin.updateFeatures(Map.of(feature, newest), new UpdateFeaturesOptions()).all().get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Writes texts to the first partition of a topic. */
  public void write(String topic, Stream<String> values) {
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", address()),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      values.forEach(
          value ->
              producer.send(
                  new ProducerRecord<>(topic, 0, null, value.getBytes(StandardCharsets.UTF_8))));
    }
  }

  /** Adds a user who may log in with SCRAM. */
  public void addScramUser(String name, String password) {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", address()))) {
      for (ScramMechanism mechanism :
          List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
        admin
            .alterUserScramCredentials(
                List.of(
                    new UserScramCredentialUpsertion(
                        name, new ScramCredentialInfo(mechanism, 4096), password)))
            .all()
            .get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isOpen() throws IOException {
    if (process != null && !process.isAlive()) {
      throw new IllegalStateException(
          "the broker has ended: " + Files.readString(directory.resolve("output")));
    }
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port("PLAINTEXT")), 1000);
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Kills it; {@link #start} brings it back. */
  public void kill() {
    Process running = process;
    if (running != null) {
      running.destroyForcibly();
      try {
        running.waitFor(60, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void close() {
    kill();
  }
}
