package io.starling.cli.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One MQTT publisher with a fixed number of messages in flight, and its subscribers. A message is
 * in flight until all subscribers have it and, at QoS 1, the broker has acknowledged it.
 *
 * <p>Threads: belongs to one thread, which does all I/O.
 */
public final class MqttLoad implements AutoCloseable {

  private static final Duration SILENCE_MAX = Duration.ofSeconds(10);
  private static final int PACKET_IDS = 0xFFFF;

  /** What to send, and where. */
  public record Settings(
      InetSocketAddress broker,
      @Nullable String user,
      @Nullable String password,
      String topic,
      int qos,
      int subscribers,
      int window,
      int payloadBytes) {}

  private final Settings settings;
  private final Selector selector;
  private final List<MqttConnection> connections = new ArrayList<>();
  private long published;

  /** Creates a load without connections. */
  public MqttLoad(Settings settings) throws IOException {
    this.settings = settings;
    this.selector = Selector.open();
  }

  /** Connects the publisher and the subscribers, and waits until the broker has accepted them. */
  public void connect() throws IOException {
    for (int i = 0; i <= settings.subscribers(); i++) {
      MqttConnection connection = new MqttConnection(settings.broker(), selector);
      connections.add(connection);
      String clientId = "bench" + ProcessHandle.current().pid() + "n" + i;
      connection.connect(clientId, settings.user(), settings.password());
      if (i > 0) {
        connection.subscribe(settings.topic(), settings.qos());
      }
      connection.flush();
    }
    while (!connections.stream().allMatch(MqttConnection::isReady)) {
      poll();
    }
  }

  /** Publishes for a time, waits for the last message, and returns the number of deliveries. */
  public long run(Duration time) throws IOException {
    MqttConnection publisher = connections.getFirst();
    byte[] topic = MqttConnection.string(settings.topic());
    byte[] payload = new byte[settings.payloadBytes()];
    Arrays.fill(payload, (byte) 'x');
    long before = published;
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() - end < 0) {
      for (long last = completed() + settings.window(); published < last; published++) {
        publisher.publish(topic, settings.qos(), (int) (published % PACKET_IDS) + 1, payload);
      }
      publisher.flush();
      poll();
    }
    while (completed() < published) {
      poll();
    }
    return (published - before) * settings.subscribers();
  }

  private long completed() {
    long least = settings.qos() == 0 ? published : connections.getFirst().acknowledged();
    for (int i = 1; i < connections.size(); i++) {
      least = Math.min(least, connections.get(i).received());
    }
    return least;
  }

  private void poll() throws IOException {
    if (selector.select(SILENCE_MAX.toMillis()) == 0) {
      throw new IOException(
          "nothing arrived for "
              + SILENCE_MAX.toSeconds()
              + " s; the broker has stalled or has dropped messages");
    }
    for (SelectionKey key : selector.selectedKeys()) {
      MqttConnection connection = (MqttConnection) key.attachment();
      connection.read();
      connection.flush();
    }
    selector.selectedKeys().clear();
  }

  @Override
  public void close() throws IOException {
    for (MqttConnection connection : connections) {
      connection.close();
    }
    selector.close();
  }
}
