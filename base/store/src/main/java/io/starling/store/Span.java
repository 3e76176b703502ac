package io.starling.store;

import org.jspecify.annotations.Nullable;

/**
 * A range of keys.
 *
 * @param from inclusive
 * @param end exclusive; null for no upper bound
 */
public record Span(Key from, @Nullable Key end) {

  /** All keys. */
  public static final Span ALL = new Span(new Key("", "", ""), null);

  boolean contains(Key key) {
    return key.compareTo(from) >= 0 && (end == null || key.compareTo(end) < 0);
  }
}
