package io.starling.mqtt.packet;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The MQTT 5 properties. */
enum Property {
  PAYLOAD_FORMAT(0x01, Type.FLAG),
  MESSAGE_EXPIRY(0x02, Type.INT),
  CONTENT_TYPE(0x03, Type.STRING),
  RESPONSE_TOPIC(0x08, Type.STRING),
  CORRELATION_DATA(0x09, Type.BINARY),
  SUBSCRIPTION_IDENTIFIER(0x0B, Type.VARINT),
  SESSION_EXPIRY(0x11, Type.INT),
  ASSIGNED_CLIENT_IDENTIFIER(0x12, Type.STRING),
  SERVER_KEEP_ALIVE(0x13, Type.SHORT),
  AUTHENTICATION_METHOD(0x15, Type.STRING),
  AUTHENTICATION_DATA(0x16, Type.BINARY),
  REQUEST_PROBLEM_INFORMATION(0x17, Type.FLAG),
  WILL_DELAY(0x18, Type.INT),
  REQUEST_RESPONSE_INFORMATION(0x19, Type.FLAG),
  RESPONSE_INFORMATION(0x1A, Type.STRING),
  SERVER_REFERENCE(0x1C, Type.STRING),
  REASON_STRING(0x1F, Type.STRING),
  RECEIVE_MAXIMUM(0x21, Type.SHORT),
  TOPIC_ALIAS_MAXIMUM(0x22, Type.SHORT),
  TOPIC_ALIAS(0x23, Type.SHORT),
  MAXIMUM_QOS(0x24, Type.FLAG),
  RETAIN_AVAILABLE(0x25, Type.FLAG),
  USER_PROPERTY(0x26, Type.PAIR),
  MAXIMUM_PACKET_SIZE(0x27, Type.INT),
  WILDCARD_SUBSCRIPTION_AVAILABLE(0x28, Type.FLAG),
  SUBSCRIPTION_IDENTIFIER_AVAILABLE(0x29, Type.FLAG),
  SHARED_SUBSCRIPTION_AVAILABLE(0x2A, Type.FLAG);

  /** How a value is encoded. */
  enum Type {
    FLAG,
    SHORT,
    INT,
    VARINT,
    STRING,
    BINARY,
    PAIR
  }

  private static final Map<Integer, Property> BY_ID =
      Arrays.stream(values()).collect(Collectors.toMap(Property::id, property -> property));

  private final int id;
  private final Type type;

  Property(int id, Type type) {
    this.id = id;
    this.type = type;
  }

  static @Nullable Property of(int id) {
    return BY_ID.get(id);
  }

  int id() {
    return id;
  }

  Type type() {
    return type;
  }

  /** Returns whether the value 0 is a protocol error. */
  boolean isPositive() {
    return this == SUBSCRIPTION_IDENTIFIER
        || this == RECEIVE_MAXIMUM
        || this == MAXIMUM_PACKET_SIZE;
  }
}
