package io.starling.mqtt.packet;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The MQTT 5 properties that travel with a message from its publisher to its subscribers.
 *
 * @param payloadFormat 1 for UTF-8, 0 for bytes, or {@link #ABSENT}
 * @param expirySeconds the message expiry interval, or {@link #ABSENT}
 * @param user in the order in which they were sent; names can repeat
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record MessageProperties(
    int payloadFormat,
    long expirySeconds,
    @Nullable String contentType,
    @Nullable String responseTopic,
    byte @Nullable [] correlationData,
    List<UserProperty> user) {

  /** The value of a numeric property that was not sent. */
  public static final int ABSENT = -1;

  /** The maximum number of user properties. Each takes far more memory than bytes on the wire. */
  public static final int USER_PROPERTIES_MAX = 1000;

  /** No properties, as in MQTT 3. */
  public static final MessageProperties NONE =
      new MessageProperties(ABSENT, ABSENT, null, null, null, List.of());

  /** A name and a value that the application chose. */
  public record UserProperty(String name, String value) {}

  /** Returns whether no property is set. */
  public boolean isEmpty() {
    return payloadFormat == ABSENT
        && expirySeconds == ABSENT
        && contentType == null
        && responseTopic == null
        && correlationData == null
        && user.isEmpty();
  }

  /** Returns the value of the first user property with a name, or null. */
  public @Nullable String userValue(String name) {
    for (UserProperty property : user) {
      if (property.name().equals(name)) {
        return property.value();
      }
    }
    return null;
  }
}
