package io.starling.mqtt.packet;

/** A client broke the protocol, and must be disconnected. It has no stack trace. */
public final class PacketException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final ReasonCode reason;
  private final String text;

  /** Creates one with the reason code and reason string for the client. */
  public PacketException(ReasonCode reason, String text) {
    super(text, null, false, false);
    this.reason = reason;
    this.text = text;
  }

  /** Returns the exception for bytes that are not a packet. */
  public static PacketException malformed(String text) {
    return new PacketException(ReasonCode.MALFORMED_PACKET, text);
  }

  /** Returns the exception for a well-formed packet that is not allowed. */
  public static PacketException protocolError(String text) {
    return new PacketException(ReasonCode.PROTOCOL_ERROR, text);
  }

  /** Returns the reason code. */
  public ReasonCode reason() {
    return reason;
  }

  /** Returns the reason string. */
  public String text() {
    return text;
  }
}
