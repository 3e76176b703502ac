package io.starling.store;

import org.jspecify.annotations.Nullable;

/**
 * The keys between two.
 *
 * @param from the first of them
 * @param end the first behind them; null when there is none
 */
public record Span(Key from, @Nullable Key end) {

  /** All keys. */
  public static final Span ALL = new Span(new Key("", "", ""), null);

  /** Returns whether a key is among them. */
  boolean contains(Key key) {
    return key.compareTo(from) >= 0 && (end == null || key.compareTo(end) < 0);
  }
}
