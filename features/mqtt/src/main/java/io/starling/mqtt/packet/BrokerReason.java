package io.starling.mqtt.packet;

import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The reason in a remote broker's packet. Its strings can quote secrets.
 *
 * @param code a reason code of MQTT 5, even if the connection uses MQTT 3.1.1
 * @param text the reason string; null if there is none
 * @param server the server reference; null if there is none
 */
public record BrokerReason(int code, @Nullable String text, @Nullable String server) {

  /** Returns a reason without strings. */
  public static BrokerReason of(BrokerCode code) {
    return new BrokerReason(code.value(), null, null);
  }

  public boolean is(BrokerCode known) {
    return code == known.value();
  }

  public boolean isFailure() {
    return code >= ReasonCode.FIRST_FAILURE;
  }

  /** Returns the cause of a refusal or a disconnection. */
  public BrokerCode.Fault fault() {
    BrokerCode known = BrokerCode.of(code);
    return known == null ? BrokerCode.Fault.UNKNOWN : known.fault();
  }

  /** Returns this reason with each of its strings changed. */
  public BrokerReason withStrings(UnaryOperator<String> change) {
    return text == null && server == null
        ? this
        : new BrokerReason(
            code,
            text == null ? null : change.apply(text),
            server == null ? null : change.apply(server));
  }

  /** Returns the reason in words, such as {@code not authorized}. */
  @Override
  public String toString() {
    BrokerCode known = BrokerCode.of(code);
    return (known == null ? String.format(Locale.ROOT, "reason code 0x%02X", code) : known.words())
        + (text == null ? "" : " (" + text + ")")
        + (server == null ? "" : ", with a reference to the server " + server);
  }
}
