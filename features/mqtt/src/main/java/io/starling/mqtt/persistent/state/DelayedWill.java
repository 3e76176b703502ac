package io.starling.mqtt.persistent.state;

import io.starling.mqtt.packet.MqttMessage;
import java.util.Set;

/**
 * A will that waits for its delay, and whose permissions it is published with.
 *
 * @param subject as in {@link Principal.Rights}
 * @param isVouched as in {@link Principal.Rights}
 */
public record DelayedWill(
    MqttMessage message, long delaySeconds, String subject, Set<String> roles, boolean isVouched) {}
