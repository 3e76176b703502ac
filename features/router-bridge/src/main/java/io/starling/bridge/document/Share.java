package io.starling.bridge.document;

import java.util.Optional;

/**
 * Topics or procedures that both sides of a bridge share.
 *
 * @param names as they are called on this side, and on the other one
 * @param delivery of topics
 * @param isLiveByDefault whether a topic is live only because the document does not say
 * @param deadLetter the local topic for durable events that can never cross
 */
public record Share(
    Names names,
    Direction direction,
    Delivery delivery,
    boolean isLiveByDefault,
    Optional<String> deadLetter) {}
