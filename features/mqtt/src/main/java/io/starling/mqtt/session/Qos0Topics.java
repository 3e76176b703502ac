package io.starling.mqtt.session;

import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the topics that have recently had a QoS 0 message on this node. Only their stored
 * messages can overtake one. Topics can share a slot, which costs only a needless wait.
 *
 * <p>Threads: safe for all. A thread sees at least the topics that it has added itself.
 */
final class Qos0Topics {

  /** As long as a fence waits for a backlog. */
  static final Duration MEMORY = Duration.ofMinutes(5);

  private static final int SLOT_BITS = 18;
  private static final int MINUTES = 255;

  /** The minute of each slot's last message, in a cycle that starts at 1. */
  private volatile byte @Nullable [] slots;

  void add(Uri realm, Uri topic, long nowMillis) {
    byte[] all = slots;
    (all == null ? allocate() : all)[slotOf(realm, topic)] = (byte) minuteOf(nowMillis);
  }

  private synchronized byte[] allocate() {
    byte[] all = slots;
    all = all == null ? new byte[1 << SLOT_BITS] : all;
    slots = all;
    return all;
  }

  boolean mayContain(Uri realm, Uri topic, long nowMillis) {
    byte[] all = slots;
    int last = all == null ? 0 : Byte.toUnsignedInt(all[slotOf(realm, topic)]);
    return last != 0 && Math.floorMod(minuteOf(nowMillis) - last, MINUTES) <= MEMORY.toMinutes();
  }

  private static int minuteOf(long millis) {
    return 1 + Math.floorMod(TimeUnit.MILLISECONDS.toMinutes(millis), MINUTES);
  }

  private static int slotOf(Uri realm, Uri topic) {
    int mixed = (31 * realm.hashCode() + topic.hashCode()) * 0x9E37_79B9;
    return mixed >>> (Integer.SIZE - SLOT_BITS);
  }
}
