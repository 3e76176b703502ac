package io.starling.mqtt.packet;

import static io.starling.mqtt.packet.BrokerCode.Fault.CONNECTION;
import static io.starling.mqtt.packet.BrokerCode.Fault.MESSAGE;
import static io.starling.mqtt.packet.BrokerCode.Fault.UNKNOWN;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All reason codes with which a broker refuses or disconnects, and what each one blames. */
public enum BrokerCode {
  NORMAL_DISCONNECTION(0x00, CONNECTION),
  UNSPECIFIED_ERROR(0x80, UNKNOWN),
  MALFORMED_PACKET(0x81, MESSAGE),
  PROTOCOL_ERROR(0x82, MESSAGE),
  /** EMQX sends it for a message that violates a schema, and RabbitMQ for a full queue. */
  IMPLEMENTATION_SPECIFIC_ERROR(0x83, UNKNOWN),
  UNSUPPORTED_PROTOCOL_VERSION(0x84, CONNECTION),
  CLIENT_IDENTIFIER_NOT_VALID(0x85, CONNECTION),
  BAD_USER_NAME_OR_PASSWORD(0x86, CONNECTION),
  NOT_AUTHORIZED(0x87, MESSAGE),
  SERVER_UNAVAILABLE(0x88, CONNECTION),
  SERVER_BUSY(0x89, CONNECTION),
  BANNED(0x8A, CONNECTION),
  SERVER_SHUTTING_DOWN(0x8B, CONNECTION),
  BAD_AUTHENTICATION_METHOD(0x8C, CONNECTION),
  KEEP_ALIVE_TIMEOUT(0x8D, CONNECTION),
  SESSION_TAKEN_OVER(0x8E, CONNECTION),
  TOPIC_FILTER_INVALID(0x8F, MESSAGE),
  TOPIC_NAME_INVALID(0x90, MESSAGE),
  PACKET_IDENTIFIER_IN_USE(0x91, CONNECTION),
  PACKET_IDENTIFIER_NOT_FOUND(0x92, CONNECTION),
  RECEIVE_MAXIMUM_EXCEEDED(0x93, CONNECTION),
  TOPIC_ALIAS_INVALID(0x94, CONNECTION),
  PACKET_TOO_LARGE(0x95, MESSAGE),
  MESSAGE_RATE_TOO_HIGH(0x96, CONNECTION),
  /** The quota can be a rate, or a limit that one message always exceeds. */
  QUOTA_EXCEEDED(0x97, UNKNOWN),
  /** The action can be an operator's, or that of a policy for messages. */
  ADMINISTRATIVE_ACTION(0x98, UNKNOWN),
  PAYLOAD_FORMAT_INVALID(0x99, MESSAGE),
  RETAIN_NOT_SUPPORTED(0x9A, MESSAGE),
  QOS_NOT_SUPPORTED(0x9B, MESSAGE),
  USE_ANOTHER_SERVER(0x9C, CONNECTION),
  SERVER_MOVED(0x9D, CONNECTION),
  SHARED_SUBSCRIPTIONS_NOT_SUPPORTED(0x9E, MESSAGE),
  CONNECTION_RATE_EXCEEDED(0x9F, CONNECTION),
  MAXIMUM_CONNECT_TIME(0xA0, CONNECTION),
  SUBSCRIPTION_IDENTIFIERS_NOT_SUPPORTED(0xA1, MESSAGE),
  WILDCARD_SUBSCRIPTIONS_NOT_SUPPORTED(0xA2, MESSAGE);

  /** The cause of a refusal. */
  public enum Fault {
    /** The same message or filter would be refused again. */
    MESSAGE,
    /** Only the answers to other messages can show it. */
    UNKNOWN,
    /** The state of the connection or of the broker, so any message would be refused now. */
    CONNECTION
  }

  private static final Map<Integer, BrokerCode> BY_VALUE =
      Arrays.stream(values()).collect(Collectors.toMap(BrokerCode::value, code -> code));

  private final int value;
  private final Fault fault;

  BrokerCode(int value, Fault fault) {
    this.value = value;
    this.fault = fault;
  }

  static @Nullable BrokerCode of(int value) {
    return BY_VALUE.get(value);
  }

  /** Returns the byte on the wire. */
  public int value() {
    return value;
  }

  Fault fault() {
    return fault;
  }

  /** Returns the name in the specification, such as {@code not authorized}. */
  String words() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
