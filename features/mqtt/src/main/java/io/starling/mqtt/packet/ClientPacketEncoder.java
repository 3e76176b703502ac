package io.starling.mqtt.packet;

import static io.starling.mqtt.packet.PacketEncoder.writeBinary;
import static io.starling.mqtt.packet.PacketEncoder.writeVarint;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the packets that only a client sends. PUBLISH and PUBACK are the same in both directions,
 * so they come from {@link PacketEncoder}.
 *
 * <p>Threads: immutable.
 */
public record ClientPacketEncoder(Version version) {

  private static final int CLEAN_START = 0x02;
  private static final int PASSWORD = 0x40;
  private static final int USER_NAME = 0x80;
  private static final int NO_LOCAL = 0x04;
  private static final int RETAIN_AS_PUBLISHED = 0x08;

  /**
   * The session that CONNECT asks for.
   *
   * @param expirySeconds 0 for a clean session that ends with the connection
   * @param keepAlive in seconds
   */
  public record SessionRequest(
      String clientId, long expirySeconds, int keepAlive, int receiveMaximum) {}

  /** Appends CONNECT. */
  public void connect(
      ByteBuf out, SessionRequest session, @Nullable String userName, @Nullable String password) {
    ByteBuf body = Unpooled.buffer();
    writeBinary(body, "MQTT".getBytes(UTF_8));
    body.writeByte(isV5() ? 5 : 4)
        .writeByte(
            (session.expirySeconds() == 0 ? CLEAN_START : 0)
                | (userName == null ? 0 : USER_NAME)
                | (password == null ? 0 : PASSWORD))
        .writeShort(session.keepAlive());
    writeProperties(
        body,
        sessionExpiry(session.expirySeconds())
            .writeByte(Property.RECEIVE_MAXIMUM.id())
            .writeShort(session.receiveMaximum()));
    writeBinary(body, session.clientId().getBytes(UTF_8));
    if (userName != null) {
      writeBinary(body, userName.getBytes(UTF_8));
    }
    if (password != null) {
      writeBinary(body, password.getBytes(UTF_8));
    }
    write(out, PacketType.CONNECT, body);
  }

  /** Appends SUBSCRIBE for one filter. MQTT 3.1.1 has no option but the QoS. */
  @SuppressWarnings("EnumOrdinal") // The constants follow the specification's order.
  public void subscribe(ByteBuf out, int packetId, Packet.Subscription subscription) {
    Packet.SubscriptionOptions options = subscription.options();
    int more =
        (options.noLocal() ? NO_LOCAL : 0)
            | (options.retainAsPublished() ? RETAIN_AS_PUBLISHED : 0)
            | options.retainHandling().ordinal() << 4;
    ByteBuf body = withFilter(packetId, subscription.filter());
    write(out, PacketType.SUBSCRIBE, body.writeByte(options.qos() | (isV5() ? more : 0)));
  }

  /** Appends UNSUBSCRIBE for one filter. */
  public void unsubscribe(ByteBuf out, int packetId, String filter) {
    write(out, PacketType.UNSUBSCRIBE, withFilter(packetId, filter));
  }

  /** Appends PINGREQ. */
  public void ping(ByteBuf out) {
    write(out, PacketType.PINGREQ, Unpooled.EMPTY_BUFFER);
  }

  /** Appends a DISCONNECT after which the broker keeps the session. */
  public void disconnect(ByteBuf out) {
    write(out, PacketType.DISCONNECT, Unpooled.EMPTY_BUFFER);
  }

  /** Appends a DISCONNECT that ends the session, which only MQTT 5 can ask for. */
  public void endSession(ByteBuf out) {
    ByteBuf body = Unpooled.buffer();
    if (isV5()) {
      writeProperties(body.writeByte(ReasonCode.SUCCESS.code()), sessionExpiry(0));
    }
    write(out, PacketType.DISCONNECT, body);
  }

  private boolean isV5() {
    return version == Version.V5;
  }

  private ByteBuf withFilter(int packetId, String filter) {
    ByteBuf body = Unpooled.buffer().writeShort(packetId);
    writeProperties(body, Unpooled.EMPTY_BUFFER);
    writeBinary(body, filter.getBytes(UTF_8));
    return body;
  }

  private static ByteBuf sessionExpiry(long seconds) {
    return Unpooled.buffer().writeByte(Property.SESSION_EXPIRY.id()).writeInt((int) seconds);
  }

  private void writeProperties(ByteBuf body, ByteBuf properties) {
    if (isV5()) {
      writeVarint(body, properties.readableBytes()).writeBytes(properties);
    }
  }

  private static void write(ByteBuf out, PacketType type, ByteBuf body) {
    writeVarint(out.writeByte(type.firstByte()), body.readableBytes()).writeBytes(body);
  }
}
