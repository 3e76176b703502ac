package io.starling.events.consumer;

import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;

/**
 * What bounds durable consumers.
 *
 * @param perRealm how many a realm may have
 * @param perUser how many a user may have made in a realm
 * @param lateAfter how old an event is that should have been done long ago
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

  /** The defaults. */
  public static final ConsumerSettings DEFAULT = Schema.defaults(ConsumerSettings.class);
}
