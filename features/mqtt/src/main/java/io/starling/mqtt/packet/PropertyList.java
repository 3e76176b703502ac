package io.starling.mqtt.packet;

import static io.starling.mqtt.packet.PacketException.malformed;
import static io.starling.mqtt.packet.PacketException.protocolError;

import io.starling.mqtt.packet.MessageProperties.UserProperty;
import io.starling.mqtt.topic.Topic;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The properties of one received packet. */
final class PropertyList {

  static final PropertyList EMPTY = new PropertyList();

  private final Map<Property, Object> values = new EnumMap<>(Property.class);
  private final List<UserProperty> user = new ArrayList<>(0);

  private PropertyList() {}

  /**
   * Reads the length of the properties, and the properties.
   *
   * @param allowed besides user properties, which every packet can have
   */
  static PropertyList read(FieldReader in, Set<Property> allowed) {
    int length = in.readVarint();
    if (length == 0) {
      return EMPTY;
    }
    PropertyList list = new PropertyList();
    int after = in.remaining() - length;
    while (in.remaining() > after) {
      int id = in.readVarint();
      Property property = Property.of(id);
      if (property == null || !(property == Property.USER_PROPERTY || allowed.contains(property))) {
        throw malformed("this packet cannot have the property " + id);
      }
      list.readValue(property, in);
    }
    if (in.remaining() != after) {
      throw malformed("a property extends beyond the declared property length");
    }
    return list;
  }

  /**
   * Like {@link #read}, but omits each property that is invalid or repeated. An unknown property
   * has an unknown length, so those after it are omitted too.
   */
  static PropertyList readValid(FieldReader in) {
    int length = in.readPaddedVarint();
    if (length == 0) {
      return EMPTY;
    }
    PropertyList list = new PropertyList();
    int after = in.remaining() - length;
    while (in.remaining() > after) {
      Property property = Property.of(in.readByte());
      if (property == null) {
        break;
      }
      list.readIfValid(property, in);
    }
    if (in.remaining() < after) {
      throw malformed("a property extends beyond the declared property length");
    }
    in.skip(in.remaining() - after);
    String responseTopic = list.string(Property.RESPONSE_TOPIC);
    if (responseTopic != null && !Topic.isName(responseTopic)) {
      list.values.remove(Property.RESPONSE_TOPIC);
    }
    return list;
  }

  /** A read consumes its field even if the value is invalid. */
  private void readIfValid(Property property, FieldReader in) {
    if (property.type() == Property.Type.PAIR) {
      String name = validString(in);
      String value = validString(in);
      if (name != null && value != null) {
        add(new UserProperty(name, value));
      }
      return;
    }
    try {
      readValue(property, in);
    } catch (PacketException invalid) {
      requireWhole(in, invalid);
    }
  }

  private static @Nullable String validString(FieldReader in) {
    try {
      return in.readString();
    } catch (PacketException invalid) {
      requireWhole(in, invalid);
      return null;
    }
  }

  private static void requireWhole(FieldReader in, PacketException invalid) {
    if (in.isTruncated()) {
      throw invalid;
    }
  }

  private void readValue(Property property, FieldReader in) {
    switch (property.type()) {
      case FLAG -> putNumber(property, in.readByte());
      case SHORT -> putNumber(property, in.readShort());
      case INT -> putNumber(property, in.readInt());
      case VARINT -> putNumber(property, in.readVarint());
      case STRING -> put(property, in.readString());
      case BINARY -> put(property, in.readBinary());
      case PAIR -> add(new UserProperty(in.readString(), in.readString()));
    }
  }

  private void putNumber(Property property, long value) {
    if ((value == 0 && property.isPositive())
        || (value > 1 && property.type() == Property.Type.FLAG)) {
      throw protocolError(property + " cannot be " + value);
    }
    put(property, value);
  }

  private void put(Property property, Object value) {
    if (values.putIfAbsent(property, value) != null) {
      throw protocolError(property + " is included twice");
    }
  }

  private void add(UserProperty property) {
    if (user.size() == MessageProperties.USER_PROPERTIES_MAX) {
      throw new PacketException(
          ReasonCode.QUOTA_EXCEEDED, "a packet is limited to " + user.size() + " user properties");
    }
    user.add(property);
  }

  boolean has(Property property) {
    return values.containsKey(property);
  }

  long number(Property property, long fallback) {
    return values.get(property) instanceof Long value ? value : fallback;
  }

  @Nullable String string(Property property) {
    return (String) values.get(property);
  }

  /** Returns the properties that are forwarded with a message. */
  MessageProperties ofMessage() {
    if (values.isEmpty() && user.isEmpty()) {
      return MessageProperties.NONE;
    }
    String responseTopic = string(Property.RESPONSE_TOPIC);
    if (responseTopic != null && !Topic.isName(responseTopic)) {
      throw protocolError("the response topic is empty, or contains + or #");
    }
    return new MessageProperties(
        (int) number(Property.PAYLOAD_FORMAT, MessageProperties.ABSENT),
        number(Property.MESSAGE_EXPIRY, MessageProperties.ABSENT),
        string(Property.CONTENT_TYPE),
        responseTopic,
        (byte[]) values.get(Property.CORRELATION_DATA),
        user);
  }
}
