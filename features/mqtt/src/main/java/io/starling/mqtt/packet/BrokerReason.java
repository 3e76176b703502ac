package io.starling.mqtt.packet;

import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The reason in a remote broker's packet.
 *
 * @param code a reason code of MQTT 5, even if the connection uses MQTT 3.1.1
 * @param text the reason string, which can quote secrets; null if there is none
 */
public record BrokerReason(int code, @Nullable String text) {

  private static final int RETAIN_NOT_SUPPORTED = 0x9A;
  private static final int QOS_NOT_SUPPORTED = 0x9B;

  /** The codes with which a broker refuses a message or a filter for what it is. */
  private static final Set<Integer> PERMANENT =
      Set.of(
          ReasonCode.NOT_AUTHORIZED.code(),
          ReasonCode.TOPIC_FILTER_INVALID.code(),
          ReasonCode.TOPIC_NAME_INVALID.code(),
          ReasonCode.PACKET_TOO_LARGE.code(),
          ReasonCode.PAYLOAD_FORMAT_INVALID.code(),
          RETAIN_NOT_SUPPORTED,
          QOS_NOT_SUPPORTED);

  public boolean is(ReasonCode known) {
    return code == known.code();
  }

  public boolean isFailure() {
    return code >= ReasonCode.FIRST_FAILURE;
  }

  /** Returns whether the same request would be refused again. */
  public boolean isPermanent() {
    return PERMANENT.contains(code);
  }

  /** Returns whether the last packet that the client sent can have caused a disconnection. */
  public boolean mayConcernPacket() {
    return isPermanent()
        || (isFailure() && code <= ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR.code());
  }

  /** Returns the reason in words, such as {@code not authorized}. */
  @Override
  public String toString() {
    String name =
        Arrays.stream(ReasonCode.values())
            .filter(this::is)
            .map(known -> known.label().replace('_', ' '))
            .findAny()
            .orElseGet(() -> String.format(Locale.ROOT, "reason code 0x%02X", code));
    return text == null ? name : name + " (" + text + ")";
  }
}
