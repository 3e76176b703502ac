package io.starling.contract.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.MqttSocket;
import io.starling.contract.wire.Wire;
import io.starling.documents.json.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Persistent MQTT sessions at QoS 1. A client's subscriptions are overlapping filters. */
class MqttDriver implements Driver {

  private static final String TOPIC = Tenant.TOPIC.replace('.', '/');

  @Override
  public String name() {
    return "mqtt";
  }

  @Override
  public String feature() {
    return "mqtt";
  }

  @Override
  public String valueFormat() {
    return "MQTT";
  }

  /** The subscriptions of a session share one queue. */
  @Override
  public int backlogsPerClient() {
    return 4;
  }

  String filter(Inbox inbox, int subscription) {
    String[] levels = inbox.pattern(subscription).split("\\.", -1);
    return String.join("/", Arrays.stream(levels).map(it -> it.isEmpty() ? "+" : it).toList());
  }

  long queued(Tenant tenant, Inbox inbox) {
    return tenant.sum("queued", "mqtt.session.get", Tenant.REALM, inbox.name());
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) throws IOException {
    return new Device(tenant, inbox).online();
  }

  @Override
  public Sender sender(Tenant tenant) throws IOException {
    InetSocketAddress node = tenant.node().address("mqtt");
    MqttSocket socket = MqttSocket.connect(node, "", Tenant.SERVICE, false);
    tenant.onEnd(socket.wire()::close);
    return value ->
        socket.publish(
            TOPIC, value instanceof byte[] bytes ? bytes : Json.write(value).getBytes(UTF_8));
  }

  /** Reads a payload as a device does: as JSON if it can, else as text, else as bytes. */
  static Object value(ByteBuffer payload) {
    byte[] bytes = new byte[payload.remaining()];
    payload.get(bytes);
    String text = new String(bytes, UTF_8);
    if (text.startsWith("#")) {
      return text;
    }
    return Arrays.equals(text.getBytes(UTF_8), bytes) ? Json.readOrText(text) : bytes;
  }

  private final class Device extends Client {
    private final CompletableFuture<?> subscribed = new CompletableFuture<>();

    Device(Tenant tenant, Inbox inbox) {
      super(tenant, inbox);
    }

    @Override
    Wire connect() throws IOException {
      InetSocketAddress node = tenant.node().address("mqtt");
      MqttSocket socket = MqttSocket.connect(node, inbox.name(), inbox.user(), true);
      inbox.readFrom(socket.wire(), () -> handle(socket, socket.receive()));
      if (!subscribed.isDone()) {
        for (int i = 0; i < inbox.subscriptions(); i++) {
          socket.subscribe(i + 1, List.of(filter(inbox, i)));
        }
        inbox.awaitConfirmation(subscribed);
      }
      return socket.wire();
    }

    private void handle(MqttSocket socket, MqttSocket.Packet packet) throws IOException {
      if (packet.type() == MqttSocket.PUBLISH) {
        MqttSocket.Message message = MqttSocket.message(packet);
        Object value = value(message.payload());
        message.subscriptions().forEach(id -> inbox.accept(id - 1, value));
        socket.acknowledge(message);
      } else if (packet.type() == MqttSocket.SUBACK
          && packet.body().getShort() == inbox.subscriptions()) {
        subscribed.complete(null);
      }
    }

    @Override
    public long waiting() {
      return queued(tenant, inbox);
    }

    @Override
    public void delete() {
      tenant.force("mqtt.session.delete", Tenant.REALM, inbox.name());
    }
  }
}
