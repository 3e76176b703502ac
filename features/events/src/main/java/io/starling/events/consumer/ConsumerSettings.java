package io.starling.events.consumer;

import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;

/**
 * The limits of durable consumers.
 *
 * @param perRealm the maximum number in a realm
 * @param perUser the maximum number that one user can create in a realm
 * @param lateAfter the age at which an unprocessed event raises an alarm
 */
public record ConsumerSettings(
    @Key(
            fallback = "10000",
            min = "1",
            max = "1000000",
            doc = "Maximum number of durable consumers in one realm.")
        int perRealm,
    @Key(
            fallback = "1000",
            min = "1",
            max = "1000000",
            doc = "Maximum number of durable consumers that one user can create in a realm.")
        int perUser,
    @Key(
            fallback = "5m",
            min = "1s",
            max = "30d",
            doc = "Age at which an unprocessed event raises the alarm `consumer_behind`.")
        Duration lateAfter) {

  public static final ConsumerSettings DEFAULT = Schema.defaults(ConsumerSettings.class);
}
