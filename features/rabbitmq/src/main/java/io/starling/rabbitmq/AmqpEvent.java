package io.starling.rabbitmq;

import org.jspecify.annotations.Nullable;

/** Something that the broker sends without being asked. */
public sealed interface AmqpEvent {

  /** A publisher confirm, for one tag or for all tags up to it. */
  record Confirmed(long tag, boolean isMultiple, boolean isAccepted) implements AmqpEvent {}

  /** A message that no queue has taken. Its confirm follows. */
  record Returned(AmqpMessage message) implements AmqpEvent {}

  /** Precedes a delivery, before its body is read. A body that will be skipped has the size 0. */
  record Announced(long headerSize, long bodySize) implements AmqpEvent {}

  /**
   * A message from a queue.
   *
   * @param size of the body as it was sent; the message's body is empty if it was too large
   */
  record Delivered(long tag, AmqpMessage message, long size) implements AmqpEvent {}

  /** The broker blocks publishers for a reason, or has unblocked them if the reason is null. */
  record Blocked(@Nullable String reason) implements AmqpEvent {}

  /** The channel, the connection or the consumer has ended. */
  record Closed(AmqpException cause) implements AmqpEvent {}
}
