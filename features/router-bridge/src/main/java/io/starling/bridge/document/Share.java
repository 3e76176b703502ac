package io.starling.bridge.document;

import io.starling.kit.history.Durability;
import java.util.Optional;

/**
 * Topics or procedures that both sides of a bridge share.
 *
 * @param names as they are called on this side, and on the other one
 * @param durability of topics. Its default applies only to outgoing events
 * @param retains whether topics mirror their retained events
 * @param deadLetter the local topic for durable events that can never cross
 */
public record Share(
    Names names,
    Direction direction,
    Durability durability,
    boolean retains,
    Optional<String> deadLetter) {

  /** Returns how events cross in the direction {@code OUT} or {@code IN}. */
  public Delivery delivery(Direction way) {
    if (durability.isDurable() && (way.isOut() || !durability.isDefault())) {
      return Delivery.DURABLE;
    }
    return retains ? Delivery.RETAINED : Delivery.LIVE;
  }

  Share withDefault(boolean isDurable) {
    return new Share(names, direction, durability.withDefault(isDurable), retains, deadLetter);
  }
}
