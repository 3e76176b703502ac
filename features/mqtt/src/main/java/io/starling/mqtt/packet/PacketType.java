package io.starling.mqtt.packet;

/** The types of control packets, in the order of their codes. */
public enum PacketType {
  RESERVED(0),
  CONNECT(0),
  CONNACK(0),
  PUBLISH(0),
  PUBACK(0),
  PUBREC(0),
  PUBREL(2),
  PUBCOMP(0),
  SUBSCRIBE(2),
  SUBACK(0),
  UNSUBSCRIBE(2),
  UNSUBACK(0),
  PINGREQ(0),
  PINGRESP(0),
  DISCONNECT(0),
  AUTH(0);

  private static final PacketType[] BY_CODE = values();

  private final int flags;

  PacketType(int flags) {
    this.flags = flags;
  }

  /** Returns the type that the first byte of a packet names. */
  public static PacketType of(int firstByte) {
    return BY_CODE[(firstByte >> 4) & 0xF];
  }

  /** Returns the first byte of a packet of this type. PUBLISH adds its own flags. */
  @SuppressWarnings("EnumOrdinal") // The constants follow the specification's order.
  public int firstByte() {
    return ordinal() << 4 | flags;
  }
}
