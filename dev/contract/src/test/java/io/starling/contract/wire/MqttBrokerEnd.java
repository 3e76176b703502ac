package io.starling.contract.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The broker's end of one MQTT 5 connection. It acknowledges everything, and stores nothing. */
public final class MqttBrokerEnd {

  private static final int CONNECT = 1;
  private static final int SUBSCRIBE = 8;
  private static final int PINGREQ = 12;
  private static final int REASON_STRING = 0x1F;
  private static final byte BAD_LOGIN = (byte) 0x86;
  private static final byte NOT_AUTHORIZED = (byte) 0x87;
  private static final byte[] NO_PROPERTIES = {0};

  /** What a test does with the client's requests. */
  public interface Handler {

    /** Handles a message. The broker reads nothing until this method returns. */
    void published(String topic, byte[] payload);

    void subscribed(MqttBrokerEnd connection);

    /** Returns the text with which a login is refused, or null to accept it. */
    String refusal(String password);

    /** Returns whether the user can publish and subscribe. */
    default boolean isPermitted() {
      return true;
    }
  }

  private final MqttSocket socket;
  private int delivered;

  public MqttBrokerEnd(Wire wire) {
    this.socket = new MqttSocket(wire);
  }

  public void serve(Handler handler) throws IOException {
    while (true) {
      MqttSocket.Packet packet = socket.receive();
      ByteBuffer body = packet.body();
      switch (packet.type()) {
        case CONNECT -> connect(body, handler);
        case MqttSocket.PUBLISH -> publish(packet, handler);
        case SUBSCRIBE -> {
          boolean isPermitted = handler.isPermitted();
          socket.send(
              0x90, new byte[] {body.get(), body.get(), 0, isPermitted ? 1 : NOT_AUTHORIZED});
          if (isPermitted) {
            handler.subscribed(this);
          }
        }
        case PINGREQ -> socket.send(0xD0);
        default -> {}
      }
    }
  }

  private void connect(ByteBuffer body, Handler handler) throws IOException {
    body.position(11 + body.get(10)); // After the properties.
    String last = "";
    while (body.hasRemaining()) {
      last = string(body);
    }
    String refusal = handler.refusal(last);
    if (refusal == null) {
      socket.send(0x20, new byte[] {1, 0}, NO_PROPERTIES);
    } else {
      byte[] text = MqttSocket.string(refusal);
      byte[] length = MqttSocket.number(1 + text.length);
      socket.send(0x20, new byte[] {0, BAD_LOGIN}, length, new byte[] {REASON_STRING}, text);
    }
  }

  private void publish(MqttSocket.Packet packet, Handler handler) throws IOException {
    String topic = string(packet.body().duplicate());
    MqttSocket.Message message = MqttSocket.message(packet);
    boolean isPermitted = handler.isPermitted();
    if (isPermitted) {
      byte[] payload = new byte[message.payload().remaining()];
      message.payload().get(payload);
      handler.published(topic, payload);
    }
    socket.send(0x40, id(message.packetId()), new byte[] {isPermitted ? 0 : NOT_AUTHORIZED});
  }

  /** Sends a message with QoS 1. */
  public synchronized void deliver(String topic, byte[] payload) throws IOException {
    socket.send(
        0x32, MqttSocket.string(topic), id(1 + delivered++ % 0xFFFF), NO_PROPERTIES, payload);
  }

  private static byte[] id(int packetId) {
    return ByteBuffer.allocate(2).putShort((short) packetId).array();
  }

  private static String string(ByteBuffer body) {
    byte[] bytes = new byte[body.getShort()];
    body.get(bytes);
    return new String(bytes, UTF_8);
  }
}
