package io.starling.security.durable;

import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Dicts;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The number that a realm, user or group gets at creation, and that all of its fields carry. It
 * distinguishes objects of the same name that different nodes have created. The older one wins, so
 * a node that joins with its own configuration does not undo the cluster's changes.
 */
final class Incarnation {

  private static final String KEY = "made";
  private static final int RANDOM_BITS = 20;

  /** Marks a yielding number. Timestamps reach this bit in the year 2109. */
  private static final long YIELDING = 1L << 62;

  /** Provisional numbers start here, above all others. They also have the bit for yielding. */
  private static final long PROVISIONAL = Long.MAX_VALUE - Integer.MAX_VALUE;

  private Incarnation() {}

  /** Returns the number for a new object, greater than those of earlier milliseconds. */
  static long now() {
    long random = ThreadLocalRandom.current().nextLong(1L << RANDOM_BITS);
    return System.currentTimeMillis() << RANDOM_BITS | random;
  }

  /**
   * Returns the number for an object that a configuration creates on an empty disk. It loses to an
   * administrator's object, even one that arrives later.
   */
  static long yielding() {
    return now() | YIELDING;
  }

  /** Returns the number for one of the {@link ProvisionalObjects}. */
  static long provisional() {
    return ThreadLocalRandom.current().nextLong(PROVISIONAL, Long.MAX_VALUE);
  }

  static boolean isProvisional(byte @Nullable [] value) {
    Long number = of(value);
    return number != null && number >= PROVISIONAL;
  }

  /**
   * Returns when the object of a value was created, in milliseconds since 1970. Returns 0 if that
   * is unknown, and for what a configuration created on an empty disk: it had no predecessor.
   */
  static long createdMillis(byte @Nullable [] value) {
    Long number = of(value);
    return number == null || (number & YIELDING) != 0 ? 0 : number >>> RANDOM_BITS;
  }

  /** Returns whether a value has a yielding number. */
  static boolean isYielding(byte @Nullable [] value) {
    Long number = of(value);
    return number != null && (number & YIELDING) != 0;
  }

  /** Returns a value's number, or null. */
  static @Nullable Long of(byte @Nullable [] value) {
    return value == null ? null : of(EntryForms.read(value));
  }

  /** Returns a form's number, or null. */
  static @Nullable Long of(Map<String, Object> form) {
    return form.get(KEY) instanceof Long number ? number : null;
  }

  /** Encodes a form with a number. */
  static byte[] write(Map<String, ?> form, long number) {
    Map<String, Object> whole = new LinkedHashMap<>(form);
    whole.put(KEY, number);
    byte[] value = Dicts.write(SerializerFormat.CBOR, whole);
    Dicts.requireStorable(SerializerFormat.CBOR, value);
    return value;
  }

  /** Takes the number out of a form. */
  static void remove(Map<String, Object> form) {
    form.remove(KEY);
  }
}
