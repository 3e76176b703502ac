package io.starling.mqtt.packet;

import java.util.Locale;

/** The MQTT 5 reason codes that the server sends. */
public enum ReasonCode {
  SUCCESS(0x00),
  GRANTED_QOS_1(0x01),
  GRANTED_QOS_2(0x02),
  NO_SUBSCRIPTION_EXISTED(0x11),
  UNSPECIFIED_ERROR(0x80),
  MALFORMED_PACKET(0x81),
  PROTOCOL_ERROR(0x82),
  IMPLEMENTATION_SPECIFIC_ERROR(0x83),
  UNSUPPORTED_PROTOCOL_VERSION(0x84),
  CLIENT_IDENTIFIER_NOT_VALID(0x85),
  BAD_USER_NAME_OR_PASSWORD(0x86),
  NOT_AUTHORIZED(0x87),
  SERVER_UNAVAILABLE(0x88),
  SERVER_BUSY(0x89),
  SERVER_SHUTTING_DOWN(0x8B),
  BAD_AUTHENTICATION_METHOD(0x8C),
  KEEP_ALIVE_TIMEOUT(0x8D),
  SESSION_TAKEN_OVER(0x8E),
  TOPIC_FILTER_INVALID(0x8F),
  TOPIC_NAME_INVALID(0x90),
  PACKET_IDENTIFIER_NOT_FOUND(0x92),
  RECEIVE_MAXIMUM_EXCEEDED(0x93),
  TOPIC_ALIAS_INVALID(0x94),
  PACKET_TOO_LARGE(0x95),
  MESSAGE_RATE_TOO_HIGH(0x96),
  QUOTA_EXCEEDED(0x97),
  ADMINISTRATIVE_ACTION(0x98),
  PAYLOAD_FORMAT_INVALID(0x99),
  SHARED_SUBSCRIPTIONS_NOT_SUPPORTED(0x9E),
  MAXIMUM_CONNECT_TIME(0xA0);

  /** Codes from this one on report failures. */
  static final int FIRST_FAILURE = 0x80;

  private final int code;

  ReasonCode(int code) {
    this.code = code;
  }

  /** Returns the code of SUBACK that grants a QoS. */
  public static ReasonCode granted(int qos) {
    return qos == 0 ? SUCCESS : qos == 1 ? GRANTED_QOS_1 : GRANTED_QOS_2;
  }

  /** Returns the byte on the wire. */
  public int code() {
    return code;
  }

  /** Returns whether the code reports a failure. */
  public boolean isFailure() {
    return code >= FIRST_FAILURE;
  }

  /** Returns the name in metrics and logs, such as {@code not_authorized}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the closest code that MQTT 5 allows in CONNACK. Clients can crash on any other. */
  ReasonCode inConnack() {
    return switch (this) {
      case SERVER_SHUTTING_DOWN -> SERVER_UNAVAILABLE;
      case MESSAGE_RATE_TOO_HIGH -> QUOTA_EXCEEDED;
      case KEEP_ALIVE_TIMEOUT,
          SESSION_TAKEN_OVER,
          TOPIC_FILTER_INVALID,
          PACKET_IDENTIFIER_NOT_FOUND,
          RECEIVE_MAXIMUM_EXCEEDED,
          TOPIC_ALIAS_INVALID,
          ADMINISTRATIVE_ACTION,
          SHARED_SUBSCRIPTIONS_NOT_SUPPORTED,
          MAXIMUM_CONNECT_TIME ->
          UNSPECIFIED_ERROR;
      default -> this;
    };
  }

  /** Returns the CONNACK return code of MQTT 3, or -1 if the server must close without one. */
  int returnCode() {
    return switch (this) {
      case SUCCESS -> 0;
      case UNSUPPORTED_PROTOCOL_VERSION -> 1;
      case CLIENT_IDENTIFIER_NOT_VALID -> 2;
      case SERVER_UNAVAILABLE, SERVER_BUSY, QUOTA_EXCEEDED, UNSPECIFIED_ERROR -> 3;
      case BAD_USER_NAME_OR_PASSWORD -> 4;
      case NOT_AUTHORIZED -> 5;
      default -> -1;
    };
  }
}
