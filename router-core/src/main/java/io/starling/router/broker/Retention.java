package io.starling.router.broker;

import io.starling.router.port.Retained;
import io.starling.router.port.Told;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Payload;
import java.time.Duration;
import java.util.Map;

/** Computes the time to live of retained events. */
final class Retention {

  /** A removal travels between nodes as a retained event that expires at once. */
  static final long REMOVAL_MILLIS = 1;

  private Retention() {}

  /** Returns whether a retained publication only removes the topic's event, as in MQTT. */
  static boolean isRemoval(Map<String, Object> attributes, Payload payload) {
    return attributes.containsKey(Told.MQTT) && payload.isEmpty();
  }

  /**
   * Returns the publisher's requested TTL in milliseconds, capped at the limit; 0 means unlimited.
   * A TTL that is not a positive integer is ignored.
   *
   * @param limit zero for none
   */
  static long millis(Map<String, Object> attributes, Duration limit) {
    long most = limit.toMillis();
    if (!(attributes.get(Rules.RETAINED_TTL) instanceof Long seconds) || seconds <= 0) {
      return most;
    }
    long wanted = Math.min(seconds, Duration.ofDays(36_500).toSeconds()) * 1_000L;
    return most == 0 ? wanted : Math.min(wanted, most);
  }

  /** Caps another node's TTL at this node's limit. */
  static long millis(Retained given, Duration limit) {
    long most = limit.toMillis();
    return given.millis() == 0 ? most : most == 0 ? given.millis() : Math.min(given.millis(), most);
  }
}
