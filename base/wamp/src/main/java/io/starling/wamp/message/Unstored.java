package io.starling.wamp.message;

import java.util.Map;

/**
 * Marks the error of a publication that subscribers have received, but that is not on enough disks
 * yet. The same error URI without the mark means that only Kafka is late.
 */
public final class Unstored {

  /** The keyword argument of the error. Its value is false. */
  public static final String KEYWORD = "stored";

  private Unstored() {}

  /** Returns whether an error's keyword arguments have the mark. */
  public static boolean isMarked(Map<String, ?> kwargs) {
    return Boolean.FALSE.equals(kwargs.get(KEYWORD));
  }
}
