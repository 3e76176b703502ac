package io.starling.bridge;

import java.util.Optional;

/**
 * Topics or procedures that both sides of a bridge share.
 *
 * @param names as they are called on this side, and on the other one
 * @param delivery of topics
 * @param deadLetter the local topic for durable events that can never cross
 */
record Share(Names names, Direction direction, Delivery delivery, Optional<String> deadLetter) {}
