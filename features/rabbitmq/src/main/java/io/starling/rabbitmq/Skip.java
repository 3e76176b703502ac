package io.starling.rabbitmq;

import io.starling.kit.report.LossCause;

/** Why a rule passes over a message or an event on purpose. A skip is not a loss. */
@SuppressWarnings("ImmutableEnumChecker") // A cause is a record of constants.
enum Skip {
  ECHO(
      LossCause.skip(
          "echo",
          "skipped, because the messages would return to where they came from",
          "this prevents loops, and needs no action")),
  DUPLICATE(
      LossCause.skip(
          "duplicate",
          "skipped, because a message with the same id was published recently",
          "if different messages share an id, set the entry's id to null")),
  RECEIVER_LISTS(
      LossCause.receiverLists(
          "if RabbitMQ needs these events, publish them with lists that admit the role rabbitmq"));

  private final LossCause cause;

  Skip(LossCause cause) {
    this.cause = cause;
  }

  LossCause cause() {
    return cause;
  }

  String label() {
    return cause.label();
  }
}
