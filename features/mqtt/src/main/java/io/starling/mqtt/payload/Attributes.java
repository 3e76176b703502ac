package io.starling.mqtt.payload;

import static io.starling.mqtt.packet.MessageProperties.ABSENT;

import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MessageProperties.UserProperty;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.topic.Topic;
import io.starling.router.port.Told;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.TraceContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the QoS, retain flag and properties of an MQTT message in the WAMP attribute {@code
 * x_mqtt}, and reads them back. WAMP clients can set that attribute too, so values that MQTT does
 * not allow are ignored.
 */
public final class Attributes {

  private static final String QOS = "qos";
  private static final String RETAIN = "retain";
  private static final String DOCUMENT = "document";
  private static final String PAYLOAD_FORMAT = "payload_format";
  private static final String EXPIRY = "message_expiry";
  private static final String CONTENT_TYPE = "content_type";
  private static final String RESPONSE_TOPIC = "response_topic";
  private static final String CORRELATION_DATA = "correlation_data";
  private static final String USER_PROPERTIES = "user_properties";

  private static final long EXPIRY_MAX = 0xFFFF_FFFFL;
  private static final int BINARY_MAX = 0xFFFF;

  /** The QoS of an event from a WAMP publisher, unless its attribute names another. */
  private static final int QOS_OF_WAMP = 1;

  /** The attributes of most messages, by QoS. */
  private static final List<Map<String, Object>> PLAIN =
      IntStream.rangeClosed(0, 2)
          .mapToObj(qos -> Map.<String, Object>of(Told.MQTT, Map.of(QOS, (long) qos)))
          .toList();

  private Attributes() {}

  /** Returns the WAMP attributes of a message. */
  public static Map<String, Object> of(MqttMessage message) {
    MessageProperties properties = message.properties();
    boolean isDocument = Conversion.isStringDocument(message.payload(), properties.contentType());
    if (properties.isEmpty() && !message.retain() && !isDocument) {
      return PLAIN.get(message.qos());
    }
    Map<String, Object> mqtt = new LinkedHashMap<>();
    mqtt.put(QOS, (long) message.qos());
    putIf(mqtt, RETAIN, message.retain(), true);
    putIf(mqtt, DOCUMENT, isDocument, true);
    putIf(
        mqtt,
        PAYLOAD_FORMAT,
        properties.payloadFormat() != ABSENT,
        (long) properties.payloadFormat());
    putIf(mqtt, EXPIRY, properties.expirySeconds() != ABSENT, properties.expirySeconds());
    putIf(mqtt, CONTENT_TYPE, true, properties.contentType());
    putIf(mqtt, RESPONSE_TOPIC, true, properties.responseTopic());
    putIf(mqtt, CORRELATION_DATA, true, properties.correlationData());
    List<List<String>> pairs =
        properties.user().stream().map(user -> List.of(user.name(), user.value())).toList();
    putIf(mqtt, USER_PROPERTIES, !pairs.isEmpty(), pairs);

    Map<String, Object> attributes =
        message.retain() && properties.expirySeconds() != ABSENT
            ? Map.of(Told.MQTT, mqtt, Told.RETAINED_TTL, Math.max(1, properties.expirySeconds()))
            : Map.of(Told.MQTT, mqtt);
    TraceContext trace = TraceContext.of(properties::userValue);
    return trace == null ? attributes : trace.addedTo(attributes);
  }

  private static void putIf(
      Map<String, Object> map, String key, boolean condition, @Nullable Object value) {
    if (condition && value != null) {
      map.put(key, value);
    }
  }

  /** Returns the QoS of an event with these attributes. */
  public static int qos(Map<String, Object> attributes) {
    return (int) number(mqttOf(attributes), QOS, 2, QOS_OF_WAMP);
  }

  /**
   * Returns the message for an event or invocation, or null if MQTT cannot express its payload.
   *
   * @param isReplayed whether it is a retained event, whose expiry interval has partly passed
   */
  public static @Nullable MqttMessage toMessage(
      Topic topic, Map<String, Object> attributes, Payload payload, boolean isReplayed) {
    Map<?, ?> mqtt = mqttOf(attributes);
    String contentType = string(mqtt.get(CONTENT_TYPE));
    byte[] bytes =
        Conversion.toBytes(payload, contentType, Boolean.TRUE.equals(mqtt.get(DOCUMENT)));
    if (bytes == null) {
      return null;
    }
    long expiry = number(mqtt, EXPIRY, EXPIRY_MAX, ABSENT);
    MessageProperties properties =
        new MessageProperties(
            (int) number(mqtt, PAYLOAD_FORMAT, 1, ABSENT),
            isReplayed && expiry != 0
                ? number(attributes, Told.RETAINED_TTL, EXPIRY_MAX, expiry)
                : expiry,
            contentType,
            mqtt.get(RESPONSE_TOPIC) instanceof String name && Topic.isName(name) ? name : null,
            mqtt.get(CORRELATION_DATA) instanceof byte[] data && data.length <= BINARY_MAX
                ? data
                : null,
            userProperties(mqtt, attributes));
    return new MqttMessage(
        topic, qos(attributes), Boolean.TRUE.equals(mqtt.get(RETAIN)), properties, bytes);
  }

  /** Adds the trace context of an event that has no attribute, and so did not come from MQTT. */
  private static List<UserProperty> userProperties(Map<?, ?> mqtt, Map<String, Object> attributes) {
    List<UserProperty> user = new ArrayList<>(0);
    if (mqtt.get(USER_PROPERTIES) instanceof List<?> pairs) {
      for (Object element :
          pairs.subList(0, Math.min(pairs.size(), MessageProperties.USER_PROPERTIES_MAX))) {
        if (element instanceof List<?> pair
            && pair.size() == 2
            && pair.get(0) instanceof String name
            && pair.get(1) instanceof String value
            && Topic.isMqttString(name)
            && Topic.isMqttString(value)) {
          user.add(new UserProperty(name, value));
        }
      }
    }
    TraceContext trace = mqtt.isEmpty() ? TraceContext.of(attributes) : null;
    if (trace != null) {
      trace.forEach((name, value) -> user.add(new UserProperty(name, value)));
    }
    return user;
  }

  private static Map<?, ?> mqttOf(Map<String, Object> attributes) {
    return attributes.get(Told.MQTT) instanceof Map<?, ?> mqtt ? mqtt : Map.of();
  }

  private static long number(Map<?, ?> map, String key, long max, long fallback) {
    return map.get(key) instanceof Long value && value >= 0 && value <= max ? value : fallback;
  }

  private static @Nullable String string(@Nullable Object value) {
    return value instanceof String text && Topic.isMqttString(text) ? text : null;
  }
}
