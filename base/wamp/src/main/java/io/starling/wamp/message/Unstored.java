package io.starling.wamp.message;

import java.util.List;
import java.util.Map;

/**
 * Marks the error of a publication that subscribers have received, but that a durable history has
 * not stored. The same error URI without the mark means that only Kafka is late.
 */
public final class Unstored {

  /** The keyword argument of the error. Its value is false. */
  public static final String KEYWORD = "stored";

  private Unstored() {}

  /** Returns the payload of such an error. */
  public static Payload payload(String reason) {
    return Payload.of(List.of(reason), Map.of(KEYWORD, false));
  }

  /** Returns whether an error's keyword arguments have the mark. */
  public static boolean isMarked(Map<String, ?> kwargs) {
    return Boolean.FALSE.equals(kwargs.get(KEYWORD));
  }
}
