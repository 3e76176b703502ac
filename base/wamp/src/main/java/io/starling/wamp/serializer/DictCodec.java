package io.starling.wamp.serializer;

import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the options or details of one message type. Add a new WAMP option to its record,
 * to {@link Key} and to its codec, and nowhere else.
 */
abstract class DictCodec<T> {

  /** The name of the element for violations: Options or Details. */
  final String section;

  /** The value of an empty dict, or null if the dict must not be empty. */
  final @Nullable T absent;

  DictCodec(String section, @Nullable T absent) {
    this.section = section;
    this.absent = absent;
  }

  /** Reads the entries of the dict that was just entered. */
  abstract T read(DictReader in);

  /** Writes the entries that do not have their default value. */
  abstract void write(T value, DictWriter out);
}
