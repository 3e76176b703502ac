package io.starling.wamp.message;

/**
 * RECEIVED, {@code [256, Messages|int]}: an extension of WAMP. In a resumable session, it
 * acknowledges messages ({@code docs/internals/session-resumption.md}). The router also sends it
 * with 0, as a receipt, to any client that has asked for {@code TransferProgress}.
 *
 * @param messages how many messages its sender has received in the session, or 0 in a receipt
 */
public record Received(long messages) implements Message {

  @Override
  public MessageType type() {
    return MessageType.RECEIVED;
  }
}
