package io.starling.mqtt.persistent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.persistent.replica.PeerMessage;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.Receipt;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.topic.Topic;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.Welcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An MQTT client with a persistent session, as the specification describes it. It also plays the
 * part of its connection on the node.
 */
final class SimulatedDevice {

  static final int EXPIRY_SECONDS = 600;

  private static final String REALM = "realm";
  private static final int WINDOW = 4;

  /** A message from the device that is not completely acknowledged. */
  private static final class Unfinished {
    final MqttMessage message;
    boolean wasSent;
    boolean isReceived;

    Unfinished(MqttMessage message) {
      this.message = message;
    }
  }

  private final SimulatedCluster cluster;
  private final Owner owner;
  private final Subscription subscription;
  private final Map<Integer, Unfinished> unfinished = new LinkedHashMap<>();
  private final Set<Integer> unreleased = new HashSet<>();
  private final List<String> acknowledged = new ArrayList<>();
  private final List<String> received = new ArrayList<>();
  private @Nullable Connection connection;
  private boolean isSubscribed;
  private boolean withholdsNext;
  private int published;
  private long connections;

  SimulatedDevice(SimulatedCluster cluster, String clientId, String filter, int qos) {
    this(cluster, new Owner(REALM, 0, null, clientId, 0, "anonymous"), filter, qos);
  }

  SimulatedDevice(SimulatedCluster cluster, Owner owner, String filter, int qos) {
    this.cluster = cluster;
    this.owner = owner;
    Packet.SubscriptionOptions options =
        new Packet.SubscriptionOptions(qos, false, false, Packet.RetainHandling.NEVER, 0);
    this.subscription = new Subscription(filter, false, options);
  }

  /** Returns the payloads for which the device got PUBACK or PUBREC. */
  List<String> acknowledged() {
    return acknowledged;
  }

  /** Returns the payloads that the device passed to its application. */
  List<String> received() {
    return received;
  }

  boolean isOnline() {
    return connection != null && connection.isOpen && connection.process.isRunning();
  }

  long id() {
    return owner.id();
  }

  long routerSession() {
    return connections;
  }

  /** Repeats the device's subscription, and runs {@code then} if SUBACK is sent. */
  void resubscribe(Runnable then) {
    subscribe(subscription.filter(), then);
  }

  boolean isIdle() {
    return unfinished.isEmpty() && isSubscribed;
  }

  /** Leaves the next message unacknowledged, until it is repeated on another connection. */
  void withholdNextAcknowledgement() {
    withholdsNext = true;
  }

  /** Loses the connection. The node notices that only if {@code isNoticed}. */
  void sleep(boolean isNoticed) {
    Connection old = connection;
    connection = null;
    if (old != null) {
      old.down.destroy();
      if (isNoticed) {
        old.toNode(store -> store.connections().release(old.attachment));
      }
    }
  }

  void connect(SimulatedCluster.Node node) {
    sleep(false);
    SimulatedCluster.Process process = node.process();
    if (process != null) {
      Connection next = new Connection(process);
      connection = next;
      Attachment.Request request =
          new Attachment.Request(owner, false, EXPIRY_SECONDS, WINDOW, null);
      next.toNode(store -> store.connections().connect(next.attachment, request));
    }
  }

  /** Adds a subscription, and runs {@code then} if SUBACK is sent. */
  void subscribe(String filter, Runnable then) {
    Objects.requireNonNull(connection)
        .subscribe(
            new Subscription(filter, false, subscription.options()),
            refusal -> {
              if (refusal == null) {
                then.run();
              }
            });
  }

  void unsubscribe(String filter) {
    Objects.requireNonNull(connection).subscriptions.remove(filter);
    connection.save(_ -> {});
  }

  /** Returns the filters that a node has stored for the device, or null if it has no session. */
  @Nullable List<String> filtersOn(SimulatedCluster.Node node) {
    Mailbox mailbox = node.store().table().find(owner.id());
    SessionRecord record = mailbox == null ? null : mailbox.session();
    return record == null
        ? null
        : record.subscriptions().stream().map(Subscription::filter).toList();
  }

  void publish(int qos) {
    publish("t/1", qos);
  }

  /** Publishes a payload such as {@code q2 pump 17}, with the lowest free packet id. */
  void publish(String topic, int qos) {
    publish(topic, qos, 0);
  }

  /** Like {@link #publish(String, int)}, with spaces after the payload. */
  void publish(String topic, int qos, int padding) {
    if (connection != null && connection.isOpen && unfinished.size() < WINDOW) {
      int packetId =
          IntStream.rangeClosed(1, WINDOW)
              .filter(id -> !unfinished.containsKey(id))
              .min()
              .orElseThrow();
      String payload = "q" + qos + " " + owner.clientId() + " " + ++published;
      Unfinished next =
          new Unfinished(
              new MqttMessage(
                  Topic.of(topic),
                  qos,
                  false,
                  MessageProperties.NONE,
                  (payload + " ".repeat(padding)).getBytes(UTF_8)));
      unfinished.put(packetId, next);
      connection.transmit(packetId, next);
    }
  }

  private static String text(MqttMessage message) {
    return new String(message.payload(), UTF_8).strip();
  }

  @Override
  public String toString() {
    return owner.clientId();
  }

  private final class Connection implements Client {
    final SimulatedCluster.Process process;
    final SimulatedCluster.Pipe up = cluster.new Pipe();
    final SimulatedCluster.Pipe down = cluster.new Pipe();
    final Attachment attachment = new Attachment(owner.id(), ++connections, this);
    final Map<Integer, Integer> inherited = new HashMap<>();
    final Map<String, Subscription> subscriptions = new LinkedHashMap<>();
    boolean isOpen;

    Connection(SimulatedCluster.Process process) {
      this.process = process;
    }

    void toNode(Consumer<SessionStore> command) {
      up.send(() -> process.execute(command));
    }

    @Override
    public void admitted(Welcome welcome) {
      welcome.unreleased().forEach(it -> inherited.put(it.packetId(), it.checksum()));
      welcome.subscriptions().forEach(it -> subscriptions.put(it.filter(), it));
      process.execute(store -> store.exchanges().start(attachment));
      down.send(() -> opened(welcome.isPresent()));
    }

    private void opened(boolean isPresent) {
      assertThat(isPresent || !isSubscribed).as("%s has its session", owner.clientId()).isTrue();
      isOpen = true;
      unfinished.forEach(this::transmit);
      if (!isSubscribed) {
        subscribe(subscription, refusal -> isSubscribed = refusal == null);
      }
    }

    void subscribe(Subscription added, Consumer<@Nullable Eviction> done) {
      subscriptions.put(added.filter(), added);
      save(done);
    }

    void save(Consumer<@Nullable Eviction> done) {
      List<Subscription> all = List.copyOf(subscriptions.values());
      toNode(store -> store.connections().subscribe(attachment, owner, all, done));
    }

    @Override
    public void evicted(Eviction reason) {
      process.execute(store -> store.connections().release(attachment));
      down.send(() -> sleep(false));
    }

    void transmit(int packetId, Unfinished exchange) {
      boolean isDuplicate = exchange.wasSent;
      exchange.wasSent = true;
      if (exchange.isReceived) {
        Runnable complete = () -> down.send(() -> unfinished.remove(packetId));
        toNode(
            store -> {
              inherited.remove(packetId);
              store.exchanges().release(attachment, packetId, complete);
            });
      } else {
        toNode(store -> arrive(store, packetId, exchange, isDuplicate));
      }
    }

    private void arrive(
        SessionStore store, int packetId, Unfinished exchange, boolean isDuplicate) {
      MqttMessage message = exchange.message;
      Runnable acknowledge = () -> down.send(() -> acknowledged(packetId, exchange));
      Integer checksum = inherited.remove(packetId);
      if (checksum != null && isDuplicate && checksum == Receipt.checksum(message)) {
        acknowledge.run();
        return;
      }
      Publication.Sender sender =
          message.qos() == 2 ? new Publication.Sender(attachment, packetId, isDuplicate) : null;
      Consumer<Publication.Result> stored =
          result -> {
            if (result != Publication.Result.STORED) {
              evicted(Eviction.UNAVAILABLE);
            } else if (sender == null) {
              acknowledge.run();
            } else {
              process.execute(
                  it -> it.exchanges().accept(attachment, packetId, message, acknowledge));
            }
          };
      store
          .intake()
          .publish(new Publication(REALM, 0, 0, message, Receivers.ALL, 0, false, sender), stored);
    }

    private void acknowledged(int packetId, Unfinished exchange) {
      acknowledged.add(text(exchange.message));
      if (exchange.message.qos() == 1) {
        unfinished.remove(packetId);
      } else {
        exchange.isReceived = true;
        transmit(packetId, exchange);
      }
    }

    @Override
    public void send(List<Outgoing> packets, @Nullable Runnable written) {
      if (written != null) {
        process.later(written);
      }
      packets.forEach(packet -> down.send(() -> receive(packet.packetId(), packet.delivery())));
    }

    private void receive(int packetId, @Nullable Delivery delivery) {
      if (delivery == null) {
        unreleased.remove(packetId);
      } else if (delivery.qos() == 1 || unreleased.add(packetId)) {
        received.add(text(delivery.message()));
      }
      if (withholdsNext) {
        withholdsNext = false;
      } else if (delivery != null && delivery.qos() == 2) {
        toNode(store -> store.exchanges().received(attachment, packetId));
      } else {
        toNode(store -> store.exchanges().completed(attachment, packetId));
      }
    }

    @Override
    public void offer(String steward, PeerMessage.Offer offer, Runnable written) {
      process.later(written);
      PeerMessage.Settle done =
          new PeerMessage.Settle(offer.group(), offer.lease(), PeerMessage.Verdict.DONE);
      down.send(
          () -> {
            received.add(text(offer.message()));
            toNode(store -> store.groups().settle(steward, done));
          });
    }
  }
}
