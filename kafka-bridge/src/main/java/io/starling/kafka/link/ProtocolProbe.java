package io.starling.kafka.link;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.utils.Utils;

/**
 * Checks that a connection leads to Kafka. The library takes the first four bytes of any answer as
 * a size, and allocates it without a limit (KAFKA-4090). A TLS alert reads as 336 MiB, and an HTTP
 * response as over 1 GiB.
 *
 * <p>Threads: safe for all.
 */
final class ProtocolProbe {

  /** Size, API key, version, correlation id and an empty client id. It needs no login. */
  private static final byte[] API_VERSIONS =
      HexFormat.of().parseHex("0000000a" + "0012" + "0000" + "00000000" + "0000");

  private static final int ANSWER_SIZE_MAX = 1 << 20;
  private static final int ANSWER_MILLIS = 2_000;
  private static final int TLS_ANSWER_MILLIS = 5_000;
  private static final int TLS_ALERT = 0x15;

  private final Map<String, String> properties;
  private final BrokerAccess access;
  private volatile boolean isNeeded = true;

  private record Answer(String broker, int size) {}

  ProtocolProbe(Map<String, String> properties, BrokerAccess access) {
    this.access = access;
    this.properties = Map.copyOf(properties);
  }

  /**
   * Probes all bootstrap brokers, unless an earlier probe succeeded. The first response decides.
   *
   * @throws KafkaException if that response is in another protocol
   */
  void check() {
    if (!isNeeded) {
      return;
    }
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      String protocol = properties.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "");
      String brokers = properties.getOrDefault(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "");
      boolean hasTls = protocol.endsWith("SSL");
      List<Callable<Answer>> requests =
          Stream.of(brokers.split(",", -1))
              .<Callable<Answer>>map(broker -> () -> ask(broker.strip(), hasTls))
              .toList();
      int millis = hasTls ? TLS_ANSWER_MILLIS : ANSWER_MILLIS;
      requireKafka(threads.invokeAny(requests, millis, TimeUnit.MILLISECONDS));
      isNeeded = false;
    } catch (ExecutionException | TimeoutException _) {
      // The library reports outages, invalid addresses and TLS failures.
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    } finally {
      threads.shutdown(); // Closing would wait for a name lookup.
    }
  }

  /** Needs no timeouts, because canceling its virtual thread closes the socket. */
  private Answer ask(String broker, boolean hasTls) throws IOException {
    String host = Utils.getHost(broker);
    try (Socket socket = hasTls ? tlsSocket(host) : new Socket()) {
      socket.connect(new InetSocketAddress(host, Utils.getPort(broker)));
      socket.getOutputStream().write(API_VERSIONS);
      return new Answer(broker, new DataInputStream(socket.getInputStream()).readInt());
    }
  }

  /** Returns an unconnected socket with the library's certificates and TLS settings. */
  private Socket tlsSocket(String host) throws IOException {
    AbstractConfig config =
        new AbstractConfig(new ConfigDef().withClientSslSupport(), properties, false);
    Map<String, Object> values = new HashMap<>(config.values());
    access.addTo(values);
    try (BrokerTls factory = new BrokerTls()) {
      factory.configure(values);
      String identification =
          config.getString(SslConfigs.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG);
      SSLSocket socket = (SSLSocket) factory.currentContext().getSocketFactory().createSocket();
      socket.setSSLParameters(
          factory.createClientSslEngine(host, -1, identification).getSSLParameters());
      return socket;
    }
  }

  private static void requireKafka(Answer answer) {
    if (answer.size() >>> 24 == TLS_ALERT) {
      throw new KafkaException(answer.broker() + " expects TLS; add 'tls: {}' to the connection");
    }
    if (answer.size() > ANSWER_SIZE_MAX) {
      throw new KafkaException(answer.broker() + " is not a Kafka broker; check the port");
    }
  }
}
